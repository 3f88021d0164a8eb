/** Where a term's files are dropped or chosen. */
import { useState } from "react";
import { DropZone } from "react-aria-components/DropZone";
import { FileTrigger } from "react-aria-components/FileTrigger";
import { Text } from "react-aria-components/Text";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { chosenFiles, droppedFiles, type PickedFile } from "./picked-files.ts";
import "./folder.css";
import "./messages.ts";

export function FolderDrop({ onFiles }: { readonly onFiles: (files: readonly PickedFile[]) => void }) {
  const [hasFailed, setFailed] = useState(false);
  function take(files: readonly PickedFile[]) {
    setFailed(files.length === 0);
    if (files.length > 0) onFiles(files);
  }
  const choose = (files: FileList | null) => take(chosenFiles(files ?? []));
  return (
    <DropZone
      className="folder-drop"
      onDrop={({ items }) => void droppedFiles(items).then(take, () => take([]))}
    >
      <Icon name="upload" />
      <Text slot="label">{text("folder.drop")}</Text>
      <p className="soft">{text("folder.dropHint")}</p>
      <div className="row">
        <FileTrigger allowsMultiple onSelect={choose}>
          <Button look="primary">{text("folder.chooseFiles")}</Button>
        </FileTrigger>
        <FileTrigger acceptDirectory onSelect={choose}>
          <Button>{text("folder.chooseFolder")}</Button>
        </FileTrigger>
      </div>
      {hasFailed && <Notice tone="warm">{text("folder.unreadable")}</Notice>}
    </DropZone>
  );
}

/** Uploads an image, and asks for its description. */
import { useContext, useEffect, useState } from "react";
import { UploadField } from "../../attachments/upload-field.tsx";
import { command } from "../../client.ts";
import { useUploads } from "../../materials/uploads/upload-queue.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { useText } from "../../ui/text.ts";
import { EditorContext } from "./slot.ts";
import "../bank/messages.ts";

export interface ImageDialogProps {
  readonly pasted?: readonly File[];
  /** Gets the image as Markdown. */
  readonly onAdd: (image: string) => void;
  readonly onClose: () => void;
}

export function ImageDialog({ pasted, onAdd, onClose }: ImageDialogProps) {
  const text = useText();
  const { courseId } = useContext(EditorContext);
  const [imageId, setImageId] = useState<string | null>(null);
  const [alt, setAlt] = useState("");
  const uploads = useUploads(async (uploadId, _file, key) => {
    setImageId((await command("items.addItemImage", { courseId, uploadId }, key)).imageId);
  });
  const { queue } = uploads;
  useEffect(() => {
    if (pasted?.length) queue.add(pasted);
  }, [queue, pasted]);
  function add() {
    onAdd(`![${alt.replaceAll(/[[\]\\]/g, "").trim()}](image:${imageId})`);
    onClose();
  }
  return (
    <Dialog title={text("bank.addImage")} isOpen onClose={onClose}>
      <UploadField
        uploads={uploads}
        room={imageId === null ? 1 - uploads.pending : 0}
        showsDone
        label={text("bank.dropImage")}
        hint={text("bank.imageKinds")}
        accept={["image/png", "image/jpeg", "image/gif", "image/webp"]}
      />
      <TextField
        label={text("description")}
        hint={text("bank.altHint")}
        value={alt}
        onChange={setAlt}
        maxLength={500}
        isKept={false}
        isRequired
      />
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
        <Button look="primary" isDisabled={imageId === null || alt.trim() === ""} onPress={add}>
          {text("bank.addImage")}
        </Button>
      </div>
    </Dialog>
  );
}

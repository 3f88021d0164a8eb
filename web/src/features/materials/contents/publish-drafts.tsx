/** Lists a module's drafts before they are published, because a term's folder often has solutions and exams among them. */
import { useState } from "react";
import type { Material } from "../../../client/contract.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import type { ContentsEditor } from "./contents-editor.ts";
import "../folder/messages.ts";
import "../messages.ts";

interface PublishDraftsProps {
  readonly drafts: readonly Material[];
  readonly editor: ContentsEditor;
  readonly onClose: () => void;
}

export function PublishDraftsDialog({ drafts, editor, onClose }: PublishDraftsProps) {
  const [ids, setIds] = useState<string[]>([]);
  return (
    <ConfirmDialog
      title={text("publishDrafts.title")}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text("publishDrafts.confirm", { count: ids.length })}
      cancelLabel={text("cancel")}
      isDisabled={ids.length === 0}
      onConfirm={() => editor.publish(ids, true)}
    >
      <p>{text("publishDrafts.lead")}</p>
      <div className="stack-tight">
        <Checkbox
          isKept={false}
          isSelected={ids.length >= drafts.length}
          onChange={(isOn) => setIds(isOn ? drafts.map(({ materialId }) => materialId) : [])}
        >
          <strong>{text("selection.all")}</strong>
        </Checkbox>
        {drafts.map(({ materialId, title }) => (
          <Checkbox
            key={materialId}
            isKept={false}
            isSelected={ids.includes(materialId)}
            onChange={(isOn) => setIds(isOn ? [...ids, materialId] : ids.filter((id) => id !== materialId))}
          >
            <bdi>{title}</bdi>
          </Checkbox>
        ))}
      </div>
    </ConfirmDialog>
  );
}

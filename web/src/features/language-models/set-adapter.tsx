/** The LoRA adapter of the downloaded model that the school uses. */
import { useState } from "react";
import { useCommand } from "../../client/data.ts";
import { UploadField } from "../../shared/attachments/upload-field.tsx";
import { useUploads } from "../../shared/files/upload-queue.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog, Dialog } from "../../ui/dialog.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { OpenModel } from "./list-models.tsx";
import "./messages.ts";

export function AdapterButton({ model: { title, adapter } }: { readonly model: OpenModel }) {
  const [dialog, setDialog] = useState<"add" | "remove" | null>(null);
  const remove = useCommand("language-models.removeAdapter");
  const action = adapter === null ? "add" : "remove";
  return (
    <>
      <Button look="quiet" onPress={() => setDialog(action)}>
        {text(`language-models.adapter.${action}`)}
      </Button>
      {dialog === "add" && <AdapterDialog name={title} onClose={() => setDialog(null)} />}
      <ConfirmDialog
        title={text("language-models.removeTitle", { name: adapter?.fileName ?? "" })}
        isOpen={dialog === "remove"}
        onClose={() => setDialog(null)}
        confirmLabel={text("language-models.adapter.remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({}, key);
          toast(text("language-models.adapter.removed"));
        }}
      >
        <p>{text("language-models.adapter.removeText", { name: title })}</p>
      </ConfirmDialog>
    </>
  );
}

function AdapterDialog({ name, onClose }: { readonly name: string; readonly onClose: () => void }) {
  const { run } = useCommand("language-models.setAdapter");
  const uploads = useUploads(async (uploadId, _file, key) => {
    await run({ uploadId }, key);
    toast(text("language-models.adapter.added"));
    onClose();
  });
  return (
    <Dialog title={text("language-models.adapter.title")} isOpen onClose={onClose}>
      <div className="stack">
        <p className="soft">{text("language-models.adapter.lead", { name })}</p>
        <UploadField
          uploads={uploads}
          room={1 - uploads.pending}
          label={text("language-models.adapter.drop")}
          hint={text("language-models.adapter.hint")}
          accept={[".gguf"]}
        />
      </div>
    </Dialog>
  );
}

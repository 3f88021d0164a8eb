/** The files for an assignment that isn't saved yet. They upload right away, and are attached when it's saved. */
import { useRef } from "react";
import { UploadField } from "../../attachments/upload-field.tsx";
import { command } from "../../client.ts";
import { useUploads } from "../../shared/files/upload-queue.ts";
import { IconButton } from "../../ui/button.tsx";
import { textRows, useKeptState } from "../../ui/forms/draft.tsx";
import { useText } from "../../ui/text.ts";
import { attachmentsMax } from "./attachments.tsx";
import "../../attachments/messages.ts";

interface Uploaded {
  readonly uploadId: string;
  readonly fileName: string;
  /** Makes sure that it's attached only once. */
  readonly key: string;
}

export function useNewAttachments(draft: string) {
  const [files, keepFiles] = useKeptState<readonly Uploaded[]>({
    name: draft,
    field: "files",
    initial: [],
    parse: textRows<Uploaded>(["uploadId", "fileName", "key"]),
  });
  // Several files can change before the next render.
  const latest = useRef(files);
  latest.current = files;
  function setFiles(next: readonly Uploaded[]) {
    latest.current = next;
    keepFiles(next);
  }
  const uploads = useUploads(async (uploadId, { name }, key) =>
    setFiles([...latest.current, { uploadId, fileName: name, key }]),
  );
  const remove = (file: Uploaded) => setFiles(latest.current.filter(({ key }) => key !== file.key));
  async function attach(assignmentId: string): Promise<void> {
    for (const { uploadId, key } of latest.current)
      await command("assignments.addAssignmentAttachment", { assignmentId, uploadId }, key);
  }
  return { files, uploads, remove, attach };
}

export function NewAttachments({ files, uploads, remove }: ReturnType<typeof useNewAttachments>) {
  const text = useText();
  return (
    <div className="stack-tight">
      {files.length > 0 && (
        <ul className="list" aria-label={text("attachments.title")}>
          {files.map((file) => (
            <li key={file.key}>
              <span className="grow">{file.fileName}</span>
              <IconButton
                icon="close"
                label={text("attach.remove", { file: file.fileName })}
                onPress={() => remove(file)}
              />
            </li>
          ))}
        </ul>
      )}
      <UploadField
        uploads={uploads}
        label={text("attachments.drop")}
        hint={text("attachments.hint")}
        room={attachmentsMax - files.length}
      />
    </div>
  );
}

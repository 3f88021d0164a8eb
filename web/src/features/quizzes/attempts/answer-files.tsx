/** The files of an answer. */
import { useEffect, useState } from "react";
import { removedFilesMax } from "../../../../../src/shared/questions/removed-files.ts";
import { command, read } from "../../../client/client.ts";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { text } from "../../../ui/text.ts";
import { blankResponse } from "../../question-bank/inputs/control.tsx";
import type { AnsweredQuestion } from "./answer-queue.ts";
import type { OpenQuestionProps } from "./sitting.ts";
import { tab } from "./this-tab.ts";

interface FileListProps extends Pick<AnsweredQuestion, "files" | "response"> {
  readonly onRemove?: (file: { readonly fileId: string }) => Promise<void>;
}

/** Only files that the response names count. */
export function AnswerFileList({ files, response, onRemove }: FileListProps) {
  const named = (response?.fileIds ?? []).flatMap((id) => files.find(({ fileId }) => fileId === id) ?? []);
  return (
    <AttachmentList
      items={named}
      keyOf={({ fileId }) => fileId}
      linkOf={({ fileId }) => read("quizzes.getAnswerFile", { fileId })}
      onRemove={onRemove}
    />
  );
}

export function FilesField({
  sitting: { attemptId, queue, clock, setUploading },
  question,
  entry,
}: OpenQuestionProps) {
  const { position, item } = question;
  const [files, setFiles] = useState(question.files);
  // Several files can arrive before the next render.
  const current = () => queue.entries()[position]?.answer.response?.fileIds ?? [];
  const removed = () => queue.entries()[position]?.answer.removedFileIds ?? [];
  const save = (fileIds: string[], removedFileIds = removed()) =>
    queue.change(
      position,
      { response: fileIds.length === 0 ? null : { ...blankResponse, fileIds }, removedFileIds },
      { at: clock.now() },
    );
  const uploads = useUploads(async (uploadId, _file, key) => {
    const added = await command("quizzes.addAnswerFile", { attemptId, tab, position, uploadId }, key);
    setFiles((before) => [...before, added]);
    save([...current(), added.fileId]);
  });
  const { pending } = uploads;
  useEffect(() => {
    setUploading((count) => count + pending);
    return () => setUploading((count) => count - pending);
  }, [pending, setUploading]);
  return (
    <>
      <UploadField
        uploads={uploads}
        label={text("attach.drop")}
        hint={text("take.fileHint")}
        room={item.filesMax - current().length - pending}
      />
      <AnswerFileList
        files={files}
        response={entry.answer.response}
        onRemove={async ({ fileId }) =>
          save(
            current().filter((id) => id !== fileId),
            [...removed(), fileId].slice(-removedFilesMax),
          )
        }
      />
    </>
  );
}

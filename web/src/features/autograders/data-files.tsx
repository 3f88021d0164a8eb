/** The files that students' programs can read during the tests. */
import { runCommand } from "../../client/data.ts";
import { AttachmentList } from "../../shared/attachments/attachment-list.tsx";
import { UploadField } from "../../shared/attachments/upload-field.tsx";
import { useUploads } from "../../shared/files/upload-queue.ts";
import { text } from "../../ui/text.ts";
import type { TestsProps } from "./tests-frame.tsx";

export function DataFiles({ assignment: { assignmentId }, tests: { dataFiles } }: TestsProps) {
  const uploads = useUploads(
    async (uploadId, _file, key) =>
      void (await runCommand("autograders.addTestDataFile", { assignmentId, uploadId }, key)),
  );
  return (
    <details open={dataFiles.length > 0 || undefined}>
      <summary>{text("tests.dataFiles")}</summary>
      <div className="stack-tight">
        {dataFiles.length > 0 && (
          <AttachmentList
            items={dataFiles.map((file) => ({ file }))}
            keyOf={({ file }) => file.fileName}
            onRemove={({ file: { fileName } }) =>
              runCommand("autograders.removeTestDataFile", { assignmentId, fileName })
            }
          />
        )}
        <UploadField uploads={uploads} label={text("tests.dropData")} hint={text("tests.dropDataHint")} />
      </div>
    </details>
  );
}

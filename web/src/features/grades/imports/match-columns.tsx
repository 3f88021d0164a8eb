/** Matches the columns of a file by hand. The school keeps no file once it's read, so the browser sends it again. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../../client/client.ts";
import type { CommandInput, ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { csvTypes } from "../../../shared/imports/start-import.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { GradeColumnDialog } from "../update-grade-column.tsx";
import "../settings-messages.ts";

/** The file of the latest import in this tab. */
let latest: { readonly importId: string; readonly file: File } | undefined;

/** Returns the function that starts an import of an upload, and opens its page. */
export function useStartImport(courseId: string) {
  const navigate = useNavigate();
  return async (
    input: Omit<CommandInput<"grades.uploadGradeImport">, "courseId">,
    key: string,
    file: File,
  ) => {
    const { importId } = await command("grades.uploadGradeImport", { courseId, ...input }, key);
    latest = { importId, file };
    await navigate({ to: "/courses/$courseId/grades/imports/$importId", params: { courseId, importId } });
  };
}

const unused = "none";
const aboutStudent = ["studentId", "email"] as const;

/** Whether the import stopped because no column names the student, or none has grades. */
export function needsMatching({ state, fileColumns }: ReadOutput<"grades.getGradeImport">): boolean {
  const kinds = new Set(
    fileColumns.flatMap(({ target }) =>
      target === null ? [] : aboutStudent.some((each) => each === target),
    ),
  );
  return state === "failed" && fileColumns.length > 0 && kinds.size < 2;
}

export function MatchColumns({ one }: { readonly one: ReadOutput<"grades.getGradeImport"> }) {
  const { courseId, importId } = one;
  const columns = useRead("grades.getGradebook", { courseId }).data?.columns ?? [];
  const [isOpen, setOpen] = useState(one.state === "failed");
  const [isAdding, setAdding] = useState(false);
  const [fileColumns, setFileColumns] = useState(one.fileColumns);
  const start = useStartImport(courseId);
  const uploads = useUploads(async (uploadId, file, key) => {
    if (one.state === "ready") await command("grades.cancelGradeImport", { importId }, `${key}-cancel`);
    await start({ uploadId, fileColumns }, key, file);
  });
  const file = latest?.importId === importId ? latest.file : undefined;
  const options = [
    { value: unused, label: text("match.none") },
    ...aboutStudent.map((value) => ({ value, label: text(`match.${value}`) })),
    ...columns.flatMap(({ columnId, title, hidesNames }) =>
      hidesNames ? [] : { value: columnId, label: title },
    ),
  ];
  // A target belongs to one column of the file, so choosing it takes it from another.
  const match = (title: string, value: string) =>
    setFileColumns(
      fileColumns.map((each) =>
        each.title === title
          ? { title, target: value === unused ? null : value }
          : each.target === value
            ? { ...each, target: null }
            : each,
      ),
    );
  if (!isOpen)
    return (
      <div>
        <Button onPress={() => setOpen(true)}>{text("match.title")}</Button>
      </div>
    );
  return (
    <section className="card stack" aria-labelledby="match">
      <h3 id="match">{text("match.title")}</h3>
      <p className="soft prose">{text("match.hint")}</p>
      <div className="match-columns">
        {[...new Map(fileColumns.toReversed().map((each) => [each.title, each])).values()]
          .toReversed()
          .map(({ title, target }) => (
            <Select
              key={title}
              label={title}
              options={options}
              value={target ?? unused}
              onChange={(value) => match(title, value)}
            />
          ))}
      </div>
      <UploadField
        uploads={uploads}
        label={text("match.again")}
        hint={one.fileName}
        accept={csvTypes}
        room={file === undefined ? 1 - uploads.pending : 0}
      />
      <div className="row">
        {file !== undefined && (
          <Button
            look={one.state === "failed" ? "primary" : "plain"}
            isPending={uploads.pending > 0}
            onPress={() => uploads.queue.add([file])}
          >
            {text("match.preview")}
          </Button>
        )}
        <Button icon="plus" onPress={() => setAdding(true)}>
          {text("gradebook.addColumn")}
        </Button>
      </div>
      {isAdding && <GradeColumnDialog courseId={courseId} onClose={() => setAdding(false)} />}
    </section>
  );
}

/** Which files an assignment accepts. Refusals say what it does accept. */
import { type Problem, Refusal } from "#kernel/declare/errors.ts";
import { fileKinds, kindOf, requireFile } from "#kernel/files/file-kinds.ts";
import type { UploadedBlob } from "#kernel/files/held-blobs.ts";
import type { AssignmentsTable } from "../tables.ts";

type Taken = Pick<AssignmentsTable, "accepted_kinds" | "accepted_endings" | "file_bytes_max">;

/** Refuses a file that is too large, or of a type that the assignment doesn't accept. */
export function requireAccepted(
  file: Pick<UploadedBlob, "fileName" | "mediaType" | "bytes">,
  assignment: Taken,
): void {
  requireFile(file);
  const kinds = assignment.accepted_kinds;
  const endings = assignment.accepted_endings;
  const kind = kindOf(file.mediaType);
  const ending = /\.([^.]+)$/.exec(file.fileName)?.[1]?.toLowerCase();
  const isTaken =
    (kinds.length === 0 && endings.length === 0) ||
    (kind !== null && kinds.includes(kind)) ||
    (ending !== undefined && endings.includes(ending));
  if (!isTaken) {
    const taken = [
      ...kinds.map((name) => fileKinds[name].label),
      ...endings.map((each) => `.${each} files`),
    ].join(", ");
    throw refused("unsupported_type", `You can't submit ${file.fileName} here. Accepted files: ${taken}.`);
  }
  if (file.bytes > assignment.file_bytes_max)
    throw refused(
      "too_large",
      `${file.fileName} is too large (${file.bytes} bytes). The limit is ${assignment.file_bytes_max} bytes.`,
    );
}

function refused(code: "unsupported_type" | "too_large", message: string): Refusal {
  const problems: Problem[] = [{ field: "uploadId", message }];
  return new Refusal(code, message, { problems });
}

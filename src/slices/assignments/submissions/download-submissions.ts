import type { Kysely } from "kysely";
import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { exactTime } from "#base/time.ts";
import { csvText } from "#kernel/csv/csv-text.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { Archive, type ArchiveEntry, archiveEntriesMax, textEntry } from "#kernel/files/archive.ts";
import { safeName, uniqueNames } from "#kernel/files/archive-names.ts";
import { openNames } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { attachmentsOf } from "../attachments/attachments.ts";
import { loadPseudonyms } from "../grading/pseudonyms.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";
import { attemptKey, filesOfAttempts } from "./attempts.ts";
import { submissionListFields } from "./list-submissions.ts";
import { listedStudents, submissionListPage } from "./submission-list.ts";
import { attemptsForGraders } from "./work.ts";

const columns = [
  "folder",
  "student",
  "student id",
  "attempt",
  "received (UTC)",
  "late",
  "state",
  "points",
  "file",
  "bytes",
  "sha256",
];

/** Returns all files of the attempts that graders get as an archive, with a folder for each student and a list. */
export const downloadSubmissions = operation({
  name: "assignments.downloadSubmissions",
  summary:
    "Downloads the submissions for an assignment as a ZIP archive, with a folder for each student and a list of all files.",
  kind: "read",
  returns: "archive",
  input: z.strictObject({ assignmentId: assignmentIdField, ...submissionListFields }),
  output: Archive,
  policy: isStaffOfAssignment,
  refusals: { archive_too_long: "failed_precondition" },
  async handle({ input, found: { row: assignment, courseId, access }, db, slices, now }) {
    const names = (await loadPseudonyms(db, assignment.id)) ?? openNames(new Map());
    const { filter, sort, search } = input;
    const looking = { database: db, slices, now };
    const entries = await submissionListPage(looking, assignment, {
      filter,
      sort,
      search,
      among: await listedStudents(db, { courseId, access }, assignment, input.sectionId),
      after: null,
      limit: null,
      onlyWork: true,
    });
    const works = await db
      .selectFrom("submissions")
      .selectAll()
      .where("assignment_id", "=", assignment.id)
      .execute();
    const listed = new Set(entries.map(({ line }) => line.submissionId));
    const attempts = await attemptsForGraders(
      looking,
      assignment,
      works.filter(({ id }) => listed.has(id)),
    );
    const files = await filesOfAttempts(db, [...attempts.values()]);
    const people = await peopleByIds(
      db,
      entries.map(({ studentId }) => studentId),
    );
    const folderName = uniqueNames();
    const manifestPath = folderName("manifest.csv");
    const found = await descriptionEntries(db, assignment, folderName(descriptionFolder));
    const list: string[][] = [columns];
    for (const { line, studentId } of entries) {
      const attempt = lookUp(attempts, line.submissionId);
      if (attempt === undefined) continue;
      const folder = folderName(line.studentName === "" ? line.studentId : line.studentName);
      const fileName = uniqueNames();
      // The time of submission would reveal the student.
      const modifiedAt = names.hidesNames ? exactTime(now) : attempt.received_at;
      const inFolder = (files.get(attemptKey(attempt)) ?? []).map((stored, at): ArchiveEntry => {
        const {
          fileName: name,
          mediaType: _,
          ...file
        } = names.fileOf(studentId, stored, at + 1, line.submissionId);
        return { ...file, path: `${folder}/${fileName(name)}`, text: null, modifiedAt };
      });
      if (attempt.text_answer !== null && attempt.text_answer !== "")
        inFolder.push(textEntry(`${folder}/${fileName("answer.md")}`, attempt.text_answer, modifiedAt));
      for (const entry of inFolder)
        list.push([
          folder,
          line.studentName,
          // Without a student ID, our own id still tells namesakes apart.
          names.hidesNames ? line.studentId : (people.get(studentId)?.studentNumber ?? line.studentId),
          String(line.attempt),
          names.hidesNames ? "" : new Date(modifiedAt).toISOString(),
          line.isLate ? "late" : "",
          line.state,
          line.points === null ? "" : String(line.points),
          entry.path.slice(folder.length + 1),
          String(entry.bytes),
          entry.sha256 ?? "",
        ]);
      found.push(...inFolder);
    }
    if (found.length >= archiveEntriesMax)
      throw new Refusal(
        "archive_too_long",
        `A ZIP archive can have ${archiveEntriesMax - 1} files, and these are ${found.length}. Filter the list and download it in parts.`,
      );
    return {
      fileName: `${safeName(assignment.title)}.zip`,
      entries: [textEntry(manifestPath, csvText(list, { bom: true }), exactTime(now)), ...found],
    };
  },
});

/** The folder of the assignment itself. */
const descriptionFolder = "assignment";

/** The instructions and their files, so that the archive still makes sense years later. */
async function descriptionEntries(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  folder: string,
): Promise<ArchiveEntry[]> {
  const attachments = await attachmentsOf(db, assignment.id);
  if (attachments.length === 0) return [];
  const fileName = uniqueNames();
  const { instructions, updated_at: modifiedAt } = assignment;
  const text = instructions.trim() === "" ? [] : [`${folder}/${fileName("instructions.md")}`];
  return [
    ...text.map((path) => textEntry(path, instructions, modifiedAt)),
    ...attachments.map(({ file: { fileName: name, bytes, sha256 }, addedAt }) => ({
      path: `${folder}/${fileName(name)}`,
      bytes,
      sha256,
      text: null,
      modifiedAt: addedAt,
    })),
  ];
}

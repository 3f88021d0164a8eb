import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { Archive, archiveEntriesMax } from "#kernel/files/archive.ts";
import { courseIdField, courseName, isCourseStaff, loadCourseAccess, manages } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { listItems } from "./list-items.ts";

/** Characters of text in one export. They are in memory while it's sent. Files don't count. */
const textLengthMax = 64 * 1024 ** 2;

/** With drafts and the keys of quizzes, and without people or their work. */
export const exportCourse = operation({
  name: "course-import.exportCourse",
  summary: "Exports the content of a course as Common Cartridge 1.3, for another school, Canvas or Moodle.",
  kind: "read",
  cost: "heavy",
  returns: "archive",
  input: z.strictObject({ courseId: courseIdField }),
  output: Archive,
  policy: isCourseStaff,
  refusals: { export_too_large: "failed_precondition" },
  async handle({ input: { courseId }, db, slices, now, actor }) {
    const isInstructor = manages(await loadCourseAccess(db, actor, courseId));
    const items = await listItems(db, slices, { courseId, isInstructor });
    const course = await courseName(db, courseId);
    const { writeCartridge } = await import("./write-cartridge.ts");
    const entries = writeCartridge({ courseId, title: course.title }, items, exactTime(now));
    if (
      entries.length > archiveEntriesMax ||
      entries.reduce((sum, { text }) => sum + (text?.length ?? 0), 0) > textLengthMax
    )
      throw new Refusal(
        "export_too_large",
        "This course has too much text for one package. Archive the questions that you no longer use.",
      );
    return { fileName: `${course.code}.imscc`, entries };
  },
});

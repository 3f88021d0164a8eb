/** Tests are copied with their assignment, and so is the instructor's solution. Results never are. */
import { z } from "zod";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { activitiesIn } from "#slices/activities/api.ts";
import { assignmentSubject } from "#slices/assignments/api.ts";
import { dataFilesMax } from "./data-files.ts";
import { mebibytesField, programSecondsMax, runsPerDayField, secondsField } from "./edit-tests.ts";
import { autograderFiles } from "./rows.ts";
import type { AutogradersTables } from "./tables.ts";
import { autogradersTables } from "./tables.ts";

const tests = coursePartFor<AutogradersTables>()({
  choice: "assignments",
  rowsEach: 7 + 3 * dataFilesMax,
  withActivity: "always",
  async read({ db, courseId, only }) {
    const ids = (await activitiesIn(db, [courseId], assignmentSubject.kind))
      .map(({ id }) => id)
      .filter((id) => only?.activityIds.includes(id) ?? true);
    const rows = await db
      .selectFrom("autograders")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("assignment_id")
      .execute();
    const files = await autograderFiles.list(db, { course_id: courseId });
    return rows
      .filter((row) => ids.includes(row.assignment_id))
      .map((row) => ({ row, files: files.filter((file) => file.assignment_id === row.assignment_id) }));
  },
  idOf: () => null,
  portable: {
    name: "autograder",
    schema: z
      .object({
        row: rowSchema(autogradersTables.autograders, {
          seconds: secondsField,
          mebibytes: mebibytesField,
          runs_per_day: runsPerDayField.nullable(),
        }).refine(
          ({ program, seconds }) => program === null || seconds <= programSecondsMax,
          "Its tests take too long.",
        ),
        files: z.array(
          rowSchema(autogradersTables.autograder_files, {
            name: z.union([
              z.enum(["autograder", "solution"]),
              z.templateLiteral(["data:", z.string().max(300)]),
            ]),
          }),
        ),
      })
      .refine(({ row, files }) => {
        const names = new Set(files.map(({ name }) => name));
        return names.size === files.length && names.has("autograder") === (row.program === null);
      }, "It needs either tests or an autograder."),
    // A test may expect a UUID as its output.
    literalFields: ["program"],
    max: 1,
    owners: [assignmentSubject.kind],
    ownerOf: ({ row }) => row.assignment_id,
    async remove(step, assignment_id) {
      await autograderFiles.drop(step, { assignment_id });
      await step.tx.deleteFrom("autograders").where("assignment_id", "=", assignment_id).execute();
    },
  },
  async write(step, copied) {
    for (const { row, files } of copied) {
      const ids = { course_id: step.courseId, assignment_id: step.newIdOf(row.assignment_id) };
      await step.tx
        .insertInto("autograders")
        .values({ ...row, ...ids, version: 1, edition: 1 })
        .execute();
      for (const file of files) await autograderFiles.insert(step, { ...file, ...ids });
    }
  },
});

export const autogradersLife = courseLifeFor<AutogradersTables>()({
  parts: [tests],
  purge: async (step, courseId) => (await autograderFiles.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const files = Map.groupBy(
      await autograderFiles.list(db, { course_id: courseIds }),
      (file) => file.course_id,
    );
    return new Map(
      [...files].map(([courseId, own]) => [
        courseId,
        { taught: own.reduce((sum, { bytes }) => sum + bytes, 0), submitted: 0 },
      ]),
    );
  },
});

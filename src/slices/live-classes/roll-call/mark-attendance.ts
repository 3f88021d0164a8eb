import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { hostsClass } from "../policy.ts";
import { AttendanceStatus, classIdField, marksMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { dropMarks, saveMarks } from "./marks.ts";
import { loadRoll } from "./records.ts";

/** Works at any time, so a host can excuse a student in advance, or correct an online class. */
export const markAttendance = operation({
  name: "live-classes.markAttendance",
  summary: "Marks students as present, late, absent or excused at a class.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({
    classId: classIdField,
    personIds: z.array(personField("a student")).min(1).max(marksMax),
    status: AttendanceStatus.nullable().meta({ description: "Null removes their marks." }),
    onlyUnmarked: z
      .boolean()
      .default(false)
      .meta({ description: "Skips students with a record, such as one who has just checked in." }),
  }),
  output: z.object({
    personIds: z.array(z.string()).meta({ description: "The students who weren't skipped." }),
  }),
  policy: hostsClass,
  async handle({ input, found: { row, access }, actor, tx }) {
    const { status, onlyUnmarked } = input;
    const { statuses } = await loadRoll(tx, row, access);
    if (!input.personIds.every((id) => statuses.has(id)))
      throw invalidField("personIds", "There is no such student in this class.");
    const personIds = [...new Set(input.personIds)].filter(
      (id) => !onlyUnmarked || statuses.get(id) === null,
    );
    if (status !== null)
      await saveMarks(
        tx,
        personIds.map((person_id) => ({ class_id: row.id, person_id, status, marked_by: changedBy(actor) })),
      );
    else await dropMarks(tx, row.id, personIds);
    return { personIds };
  },
});

import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { courseIdField, teachesCourse } from "#slices/courses/api.ts";
import { dayOf, obstacleTo, smallCall } from "../calls/usage.ts";
import { noModelReasonField } from "../schema.ts";
import { costOf, savedServer, shownServer } from "../servers/servers.ts";
import { operation } from "../tables.ts";
import { requireTables } from "./rules.ts";

/** Instructors learn what will happen before they start a job. Only the job finds out whether the server is up. */
export const getCourseModel = operation({
  name: "models.getCourseModel",
  summary: "Shows which chat model would write or grade for you in a course, or why there is none.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    name: z.string().nullable().meta({ description: "Null if the school has no chat model." }),
    host: z.string().nullable().meta({ description: "Where text is sent. Null if it stays in the school." }),
    reason: noModelReasonField.nullable().meta({ description: "Null if you can use the model." }),
  }),
  policy: teachesCourse,
  prepare: async ({ defaultModel }) => defaultModel,
  async handle({ db, input, actor, now, facts: defaultModel }) {
    await requireTables(db);
    const row = await savedServer(db, "chat");
    const name = row?.name ?? defaultModel;
    if (name === null) return { name, host: null, reason: "not_set_up" as const };
    const host = row?.is_hosted ? new URL(row.url).hostname : null;
    const charge = {
      person: changedBy(actor),
      course: input.courseId,
      day: await dayOf(db, now),
      answers: 1,
      cost: row === undefined ? 0 : costOf(shownServer(row), smallCall),
      isBatch: true,
    };
    return { name, host, reason: await obstacleTo(db, charge, host !== null) };
  },
});

import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { courseNames, idField } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { operation } from "../tables.ts";

const Launch = z
  .object({
    launchId: z.string(),
    at: z.int(),
    direction: z.enum(["outgoing", "incoming"]).meta({ description: "Outgoing: Lyceum launched a tool." }),
    registrationName: z.string().meta({ description: "The tool or platform. Empty if it was removed." }),
    messageType: z.string(),
    state: z.enum(["started", "sent", "verified", "opened", "returned", "failed"]),
    problem: serverText.nullable().meta({ description: "The check that failed." }),
    personName: z.string().nullable(),
    courseTitle: z.string().nullable(),
  })
  .meta({ id: "LtiLaunch" });

/** The debugger's list. */
export const listLaunches = operation({
  name: "lti.listLaunches",
  summary: "Lists the LTI launches of the last 7 days, newest first.",
  kind: "read",
  input: z.strictObject({ onlyProblems: z.boolean().default(false), ...pageFields }),
  output: pageOf(Launch),
  policy: hasRole("admin"),
  priority: "low",
  async handle({ input, db }) {
    const select = db
      .selectFrom("lti_launches")
      .select(["id", "created_at", "direction", "registration_id", "message_type", "state", "problem"])
      .select(["person_id", "course_id"])
      .$if(input.onlyProblems, (query) => query.where("problem", "is not", null));
    const { items, nextCursor } = await pageById(select, input, "newest first");
    const registrations = [
      ...(await db.selectFrom("lti_tools").select(["id", "name"]).execute()),
      ...(await db.selectFrom("lti_platforms").select(["id", "name"]).execute()),
    ];
    const nameOf = await namesOf(
      db,
      items.flatMap((row) => row.person_id ?? []),
    );
    const courses = await courseNames(
      db,
      items.flatMap((row) => row.course_id ?? []),
    );
    return {
      nextCursor,
      items: items.map((row) => ({
        launchId: row.id,
        at: row.created_at,
        direction: row.direction,
        registrationName: registrations.find(({ id }) => id === row.registration_id)?.name ?? "",
        messageType: row.message_type,
        state: row.state,
        problem: row.problem,
        personName: row.person_id === null ? null : nameOf(row.person_id),
        courseTitle: lookUp(courses, row.course_id)?.title ?? null,
      })),
    };
  },
});

/** Only the claims are kept, without their signatures, so nothing here can be replayed. */
export const getLaunchClaims = operation({
  name: "lti.getLaunchClaims",
  summary: "Returns the decoded messages of a launch.",
  kind: "read",
  input: z.strictObject({ launchId: idField("the launch") }),
  output: z.object({
    request: z.string().nullable().meta({ description: "The claims of the ID token, as JSON." }),
    response: z
      .string()
      .nullable()
      .meta({ description: "The claims of the deep linking response, as JSON." }),
  }),
  policy: hasRole("admin"),
  async handle({ input, db }) {
    const row = await db
      .selectFrom("lti_launches")
      .select(["claims as request", "response"])
      .where("id", "=", input.launchId)
      .executeTakeFirst();
    if (row === undefined) throw refusalOfDecision(denyNotFound("launch"));
    return {
      request: row.request && JSON.stringify(row.request),
      response: row.response && JSON.stringify(row.response),
    };
  },
});

import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { hasCome } from "#base/time.ts";
import { isView } from "#kernel/access/view.ts";
import { allowsSignUp, displayNameOf, peopleByIds } from "#slices/identity/api.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";

const JoinRequest = z
  .object({
    requestId: z.string(),
    name: z.string().meta({ description: "What they typed. No one has checked it." }),
    username: z.string().meta({ description: "Their own screen shows it too." }),
    hasNamesake: z
      .boolean()
      .meta({ description: "Whether someone in the course or in this list has the same name." }),
  })
  .meta({ id: "JoinRequest" });

/** Only letters and digits count, so that a period or an invisible sign doesn't hide a namesake. */
const keyOf = (name: string) => foldText(displayNameOf(name)).replaceAll(/[^\p{L}\p{N}]/gu, "");

/** Lists everyone who is waiting, in the order in which they came. */
export const listJoinRequests = operation({
  name: "courses.listJoinRequests",
  summary: "Lists the people who are waiting to be admitted to a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    allowsSignUp: z.boolean().nullable().meta({
      description: "Whether the school lets students ask for an account. Null in a view as someone else.",
    }),
    items: z.array(JoinRequest),
  }),
  policy: managesCourse,
  async handle({ input: { courseId }, actor, db, slices, now }) {
    const rows = await db
      .selectFrom("join_requests")
      .select(["id", "name", "username", "expires_at"])
      .where("course_id", "=", courseId)
      .orderBy("id")
      .execute();
    const waiting = rows.filter((row) => !hasCome(row.expires_at, now));
    const enrolled = db.selectFrom("enrollments").select("person_id").where("course_id", "=", courseId);
    const ids = waiting.length === 0 ? [] : (await enrolled.execute()).map((row) => row.person_id);
    const members = [...(await peopleByIds(db, ids)).values()].map(({ sortName }) => sortName);
    const byName = Map.groupBy([...members, ...waiting.map(({ name }) => name)], keyOf);
    return {
      // The setting can depend on rosters, which can't be read while viewing as someone else.
      allowsSignUp: isView(actor) ? null : await allowsSignUp(db, slices),
      items: waiting.map(({ id, name, username }) => ({
        requestId: id,
        name,
        username,
        hasNamesake: byName.get(keyOf(name))?.length !== 1,
      })),
    };
  },
});

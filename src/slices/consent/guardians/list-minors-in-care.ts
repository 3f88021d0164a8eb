import { z } from "zod";
import { isForWholePerson } from "#kernel/declare/actor.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { PersonName } from "#slices/courses/api.ts";
import { inOrderOfName, peopleByIds } from "#slices/identity/api.ts";
import { operation } from "../tables.ts";

/** The list is short, because a guardian is also an observer, and an observer can only follow a limited number of students. */
export const listMinorsInCare = operation({
  name: "consent.listMinorsInCare",
  summary: "Lists the minors for whom you decide as a guardian.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ minors: z.array(PersonName) }),
  policy: signedIn,
  underView: "closed",
  async handle({ db, actor }) {
    const { personId } = personOf(actor);
    if (!isForWholePerson(personOf(actor))) return { minors: [] };
    const rows = await db
      .selectFrom("guardians")
      .select("student_id")
      .where("guardian_id", "=", personId)
      .execute();
    const ids = rows.map((row) => row.student_id);
    return { minors: inOrderOfName((await peopleByIds(db, ids)).values()) };
  },
});

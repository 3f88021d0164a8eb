import { z } from "zod";
import { denyNotFound, hasRole, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { findPerson } from "../people/people.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { BegunView, beginView, viewRefusals } from "./views.ts";

/**
 * Views the school as someone else: reads answer as they would for that person, and commands are refused. Lasts 30
 * minutes or until `endView`.
 */
export const viewAs = operation({
  name: "identity.viewAs",
  summary:
    "Lets an admin view the school as someone else. Nothing can be changed, and it's recorded in the audit trail.",
  kind: "command",
  input: z.strictObject({ personId: idField }),
  output: BegunView,
  policy: hasRole("admin"),
  refusals: viewRefusals,
  async handle({ input, actor, tx, now }) {
    if ((await findPerson(tx, input.personId)) === null) throw refusalOfDecision(denyNotFound("person"));
    const until = await beginView(tx, personOf(actor), { personId: input.personId, courseId: null, now });
    return { until };
  },
});

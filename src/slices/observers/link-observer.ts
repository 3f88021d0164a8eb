import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { type Person, personById } from "#slices/identity/api.ts";
import { linkRefusals, makeLink } from "./links.ts";
import { linksOthers } from "./policy.ts";
import { ObserverLink, personIdField, studentIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Links an observer to a student and notifies both. For admins. It's safe to repeat. */
export const linkObserver = operation({
  name: "observers.linkObserver",
  summary: "Lets someone, such as a parent, tutor or adviser, see how a student is doing.",
  kind: "command",
  input: z.strictObject({
    observerId: personIdField.meta({ description: "The id of the observer." }),
    studentId: studentIdField,
  }),
  output: ObserverLink,
  policy: linksOthers,
  refusals: { ...linkRefusals, account_closed: "failed_precondition" },
  examples: [
    {
      summary: "A father and his son",
      input: {
        observerId: "01890a5d-ac96-774b-bcce-b302099a8057",
        studentId: "01a1fc9d-feda-7000-ab33-c7ffadd4fa47",
      },
    },
  ],
  async handle(context) {
    const { input, actor, tx } = context;
    for (const field of ["observerId", "studentId"] as const) {
      const person = await personById(tx, input[field]);
      if (person === null) throw refusalOfDecision(denyNotFound("person"));
      requireOpen(person, field);
    }
    const by = actor.kind === "person" ? personOf(actor).personId : "system";
    return makeLink(context, { ...input, origin: "admin", by });
  },
});

/** Both accounts must be in use. */
function requireOpen({ name, active, mergedIntoId }: Person, field: string): void {
  if (active && mergedIntoId === null) return;
  const why =
    mergedIntoId === null
      ? "is deactivated. Reactivate it first."
      : "was merged into another. Choose that one.";
  throw new Refusal("account_closed", `${name}'s account ${why}`, {
    problems: [{ field, message: `This account ${why}` }],
  });
}

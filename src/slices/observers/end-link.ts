import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { isPerson } from "#kernel/declare/policy.ts";
import { changedBy } from "#slices/courses/api.ts";
import { endLinkOf } from "./links.ts";
import { endsLink } from "./policy.ts";
import { ObserverLink, observerLinkIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** The ids of observers whom a student can't remove, such as the guardians of a minor. */
export const requiredObservers =
  contributionPoint<(database: Database, studentId: string) => Promise<readonly string[]>>();

/** Ends a link. The observer loses access immediately. */
export const endLink = operation({
  name: "observers.endLink",
  summary:
    "Ends the link between an observer and a student. The observer can no longer see how the student is doing.",
  kind: "command",
  input: z.strictObject({ linkId: observerLinkIdField }),
  output: ObserverLink,
  policy: endsLink,
  refusals: { observer_required: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, slices } = context;
    const row = await tx
      .selectFrom("observer_links")
      .selectAll()
      .where("id", "=", input.linkId)
      .executeTakeFirstOrThrow();
    const required = await gather(requiredObservers.of(slices), (ask) => ask(tx, row.student_id));
    if (isPerson(actor, row.student_id) && required.includes(row.observer_id))
      throw new Refusal(
        "observer_required",
        "You can't remove your guardian. Ask the school if this is wrong.",
      );
    return endLinkOf(context, row, changedBy(actor));
  },
});

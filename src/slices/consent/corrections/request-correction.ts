import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { actsForPerson } from "../policy.ts";
import { openCorrectionsMax, paragraphField, personOrSelfField } from "../schema.ts";
import { operation } from "../tables.ts";
import { countWaiting, tellAdmins } from "./corrections.ts";

/** Admins can enter a request that came on paper. Disagreeing with a grade is a regrade request instead. */
export const requestCorrection = operation({
  name: "consent.requestCorrection",
  summary: "Asks the school to correct a record that is inaccurate or misleading.",
  kind: "command",
  input: z.strictObject({
    personId: personOrSelfField,
    record: lineField(200, "Which record is wrong."),
    reason: paragraphField("What is wrong with it, and what it should say."),
  }),
  output: z.object({ correctionId: z.string() }),
  policy: actsForPerson,
  refusals: { too_many_requests: "failed_precondition" },
  async handle(context) {
    const { input, found, actor, tx, now, newId } = context;
    const waitingCount = await countWaiting(tx, found.personId);
    if (waitingCount >= openCorrectionsMax)
      throw new Refusal(
        "too_many_requests",
        `${openCorrectionsMax} requests are already waiting. Try again when the school has answered one.`,
      );
    const correctionId = newId();
    await tx
      .insertInto("corrections")
      .values({
        id: correctionId,
        person_id: found.personId,
        requested_by: changedBy(actor),
        requested_at: now,
        record: input.record,
        reason: input.reason,
        state: "open",
        changed_at: now,
      })
      .execute();
    if (waitingCount === 0) await tellAdmins(context);
    return { correctionId };
  },
});

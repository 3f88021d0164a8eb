import { z } from "zod";
import { systemOnly } from "#kernel/declare/policy.ts";
import { logDisclosure } from "#slices/consent/api.ts";
import { sentFields } from "../schema.ts";
import { operation } from "../tables.ts";
import { blurredTime, isPrivateRequest } from "./private-requests.ts";
import { addUsage, Charge, obstacleTo } from "./usage.ts";

/** Checks and charges in one transaction, before anything is sent, so that parallel and canceled calls count too. */
export const beginCall = operation({
  name: "language-models.beginCall",
  summary:
    "Reserves the cost of a call to a model, and records what leaves the school. Only for Lyceum itself.",
  kind: "command",
  input: Charge.extend({
    sent: z
      .strictObject(sentFields)
      .optional()
      .meta({ description: "Only for calls that leave the school." }),
  }),
  output: z.object({ isAllowed: z.boolean(), isOwnBudgetSpent: z.boolean().optional() }),
  policy: systemOnly,
  async handle({ tx, now, newId, random, input: { sent, ...charge } }) {
    const obstacle = await obstacleTo(tx, charge, sent !== undefined);
    if (obstacle === "own_budget") return { isAllowed: false, isOwnBudgetSpent: true };
    if (obstacle !== null) return { isAllowed: false };
    await addUsage(tx, charge);
    if (sent !== undefined) {
      const when = isPrivateRequest(sent)
        ? blurredTime(now, { bytes: random })
        : { id: newId(), sent_at: now };
      await tx
        .insertInto("language_model_requests")
        .values({ ...sent, ...when, person_id: charge.person, course_id: charge.course })
        .execute();
      // Only tutor requests are logged here. In other requests, the person is an instructor, and `quoting` logs the disclosure
      // for the students.
      if (isPrivateRequest(sent)) {
        const kind = sent.kind === "search" ? "web_search" : "tutor_model";
        await logDisclosure({ tx, now }, { kind, personIds: [charge.person], recipient: sent.host });
      }
    }
    return { isAllowed: true };
  },
});

import { z } from "zod";
import { signedIn } from "#kernel/declare/policy.ts";
import { placeOfAttempt } from "../personal-data/merge-work.ts";
import { receiptTextField } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { readReceipt } from "./receipt.ts";
import { signerOf } from "./signing.ts";

/**
 * Checks whether the school issued exactly this receipt. The answer contains nothing that isn't in the receipt, so
 * anyone may ask. It is a command because only commands can use the school's key. The audit trail records it.
 */
export const verifyReceipt = operation({
  name: "assignments.verifyReceipt",
  summary: "Checks whether a receipt is genuine and unchanged.",
  kind: "command",
  input: z.strictObject({ receipt: receiptTextField }),
  output: z
    .object({
      isGenuine: z.boolean(),
      submissionId: z.string().nullable().meta({ description: "Null unless the receipt is genuine." }),
      attempt: z.int().nullable(),
      receivedAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
      isKept: z.boolean().meta({ description: "Whether the school still has this attempt." }),
    })
    .meta({ id: "VerifiedReceipt" }),
  policy: signedIn,
  prepare: async ({ input, services }) => readReceipt(input.receipt, signerOf(services)),
  async handle({ facts, tx }) {
    if (facts === null)
      return { isGenuine: false, submissionId: null, attempt: null, receivedAt: null, isKept: false };
    const place = await placeOfAttempt(tx, facts.submissionId, facts.attempt);
    const kept = await tx
      .selectFrom("submission_attempts")
      .select("attempt")
      .where("submission_id", "=", place.submissionId)
      .where("attempt", "=", place.attempt)
      .executeTakeFirst();
    return { isGenuine: true, ...facts, isKept: kept !== undefined };
  },
});

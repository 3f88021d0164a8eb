import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { foldEmail } from "../people/names.ts";
import { emailField } from "../schema.ts";
import { placeOf } from "../sessions/guessing.ts";
import { operation } from "../tables.ts";
import { answerResetType } from "./answer-reset-type.ts";
import { countRequest } from "./password-resets.ts";

/**
 * Requests a password reset link. Only records the request. A job looks up the account later, so that neither the
 * answer nor its timing reveals whether there is one.
 */
export const requestPasswordReset = operation({
  name: "identity.requestPasswordReset",
  summary: "Emails a link for choosing a new password. The response is the same for every address.",
  kind: "command",
  input: z.strictObject({ email: emailField }),
  output: z.object({
    sendsMail: z.boolean().meta({
      description: "Whether the school sends email. If not, people get their links from an admin.",
    }),
  }),
  policy: anyone,
  refusals: { rate_limited: "rate_limited" },
  examples: [{ summary: "A forgotten password", input: { email: "ada@school.example" } }],
  async prepare({ input, services, origin, now }) {
    countRequest(services.limiter, { email: foldEmail(input.email), place: placeOf(origin.address) }, now);
    return { sendsMail: services.mailer.kind === "smtp" };
  },
  async handle({ input, tx, facts, now, newId, enqueue }) {
    const id = newId();
    await tx
      .insertInto("password_reset_requests")
      .values({ id, email: foldEmail(input.email), made_at: now })
      .execute();
    await enqueue(answerResetType, { requestId: id });
    return facts;
  },
});

import { z } from "zod";
import { asProviderFailure } from "#engines/sign-in/port.ts";
import { Unavailable } from "#kernel/declare/errors.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { withSigner } from "../providers/providers.ts";
import { providerIdField, responseLengthMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { type Answer, keepAnswer } from "./answers.ts";
import { attemptEnded, attemptRefusals, isAnswered, openAttempt, sealFor } from "./attempts.ts";
import { verifyResponse } from "./protocols.ts";

/** Verifies a provider's response and stores the result. It signs no one in, because any site can send a browser here. */
export const acceptResponse = operation({
  name: "sso.acceptResponse",
  summary: "Verifies the response of an identity provider. Only for Lyceum itself.",
  kind: "command",
  input: z.strictObject({
    providerId: providerIdField,
    state: z.string().regex(/^[0-9a-f]{1,64}$/),
    response: z.string().max(responseLengthMax),
  }),
  output: z.object({ state: z.string(), isTest: z.boolean(), resultToken: z.string() }),
  policy: systemOnly,
  refusals: attemptRefusals,
  async prepare({ input, read, now, services }): Promise<Answer> {
    const { attempt, provider } = await read((db) => openAttempt(db, input.state, now));
    // A response at another provider's address is a mix-up attack. Its code must not be sent anywhere.
    if (provider.id !== input.providerId || isAnswered(attempt)) throw attemptEnded();
    try {
      return { profile: withSigner(provider, await verifyResponse(services, provider, input)) };
    } catch (error) {
      if (error instanceof Unavailable) throw error;
      return { failure: asProviderFailure(error) };
    }
  },
  async handle(context) {
    const { tx, now, facts, skipAudit } = context;
    const { state } = context.input;
    skipAudit();
    const open = await openAttempt(tx, state, now);
    await keepAnswer(context, open, facts);
    return { state, isTest: open.attempt.purpose === "test" };
  },
  secrets: { resultToken: sealFor("result") },
});

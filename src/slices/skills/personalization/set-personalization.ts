import { z } from "zod";
import { notByToken, personOf, signedIn } from "#kernel/declare/policy.ts";
import { changeOwnConsent, choiceRefusals } from "#slices/consent/api.ts";
import { operation } from "../tables.ts";
import { personalization } from "./opt-outs.ts";

/** The same as `consent.setChoice` for this purpose. `opt-outs.ts` says what it means. */
export const setPersonalization = operation({
  name: "skills.setPersonalization",
  summary: "Turns personalization on or off for you, in all courses.",
  kind: "command",
  input: z.strictObject({ isOn: z.boolean() }),
  output: z.object({ isOn: z.boolean() }),
  policy: notByToken(signedIn),
  refusals: choiceRefusals,
  async handle(context) {
    const { isOn } = context.input;
    await changeOwnConsent(context, personalization, personOf(context.actor).personId, isOn);
    return { isOn };
  },
});

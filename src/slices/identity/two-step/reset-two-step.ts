import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { twoStepTurnedOff } from "../events.ts";
import { findPerson } from "../people/people.ts";
import { idField } from "../schema.ts";
import { revokeSessionsOf } from "../sessions/sessions.ts";
import { operation } from "../tables.ts";
import { clearSecondSteps } from "./two-step.ts";

/**
 * Removes the app, passkeys and recovery codes of someone who has lost them, and ends their sessions. Not for your own
 * account, where you need your password instead.
 */
export const resetTwoStep = operation({
  name: "identity.resetTwoStep",
  summary: "Turns off two-step sign-in for someone who can no longer use it, and signs them out everywhere.",
  kind: "command",
  input: z.strictObject({ personId: idField }),
  output: z.object({ sessionsEnded: z.int() }),
  policy: hasRole("admin"),
  refusals: { own_account: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, emit } = context;
    const { personId } = input;
    const person = await findPerson(tx, personId);
    if (person === null) throw refusalOfDecision(denyNotFound("person"));
    demandSignInForAdmins(context.actor, person.roles);
    if (actor.kind === "person" && personOf(actor).personId === personId)
      throw new Refusal(
        "own_account",
        "This is your own account. Turn off two-step sign-in in your account settings.",
      );
    await clearSecondSteps(tx, personId);
    const sessionsEnded = await revokeSessionsOf(context, personId, null);
    emit(twoStepTurnedOff, { personId });
    return { sessionsEnded };
  },
});

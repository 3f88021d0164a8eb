import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { revokeAccessTokensOf } from "../access-tokens/access-tokens.ts";
import { passwordChanged } from "../events.ts";
import { postMail } from "../mail/mails.ts";
import { closeLinks } from "../personal-data/close-account.ts";
import { newPasswordField, tokenField } from "../schema.ts";
import { revokeSessionsOf } from "../sessions/sessions.ts";
import { endEarlierAccess } from "../sign-up/end-earlier-access.ts";
import { forgetInstructorResets } from "../sign-up/instructor-resets.ts";
import { operation } from "../tables.ts";
import { credentialOf } from "../trust/trusted-credentials.ts";
import { openReset, resetRefusals, usableReset } from "./password-resets.ts";
import { hashPassword, requireStrong } from "./passwords.ts";
import { setPassword } from "./set-password.ts";

/**
 * Sets a new password with a link, and ends all sessions. Also ends access tokens, unless the admin who created the
 * link decided otherwise, because someone else may have known the old password. It doesn't sign you in, so a second
 * step is still required.
 */
export const resetPassword = operation({
  name: "identity.resetPassword",
  summary:
    "Sets a new password with a link. This ends all sessions and other links, and revokes access tokens unless the link keeps them.",
  kind: "command",
  input: z.strictObject({
    resetToken: tokenField.meta({ description: "The token from the link, or the whole link." }),
    password: newPasswordField,
  }),
  output: z
    .object({ email: z.string(), sessionsEnded: z.int(), accessTokensEnded: z.int() })
    .meta({ id: "PasswordWasReset" }),
  policy: anyone,
  refusals: { ...resetRefusals, weak_password: "invalid_input" },
  async prepare(context) {
    const { input, services, read, now, random } = context;
    const resetId = await openReset(services.tokens, input.resetToken, now);
    // Checked before the slow hash. `handle` checks again.
    const { email } = await read((db) => usableReset(db, services.slices, resetId, now));
    requireStrong(input.password, email);
    const passwordHash = await hashPassword(input.password, random);
    return { resetId, passwordHash };
  },
  async handle(context) {
    const { tx, facts, now, emit } = context;
    const { personId, email, madeBy, keepsAccessTokens, isFromInstructor } = await usableReset(
      tx,
      context.slices,
      facts.resetId,
      now,
    );
    if (isFromInstructor) await endEarlierAccess(context, personId);
    else await forgetInstructorResets(tx, personId);
    const used = { used_at: now, by_instructor: isFromInstructor };
    await tx.updateTable("password_resets").set(used).where("id", "=", facts.resetId).execute();
    await closeLinks(tx, personId);
    const mailbox = madeBy === null ? [credentialOf.address(email)] : [];
    await setPassword(tx, personId, facts.passwordHash, [context.actor, ...mailbox]);
    const sessionsEnded = await revokeSessionsOf(context, personId, null);
    const accessTokensEnded = keepsAccessTokens ? 0 : await revokeAccessTokensOf(context, personId);
    await postMail(context, { personId, key: `password changed ${facts.resetId}`, kind: "password_changed" });
    emit(passwordChanged, { personId });
    return { email, sessionsEnded, accessTokensEnded };
  },
});

import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  confirmPassword,
  confirmPasswordRefusals,
  currentPasswordField,
} from "../passwords/confirm-password.ts";
import { noPassword } from "../passwords/passwords.ts";
import { eraseAllPrivateData } from "../personal-data/erase-private-data.ts";
import { signedInThemselves } from "../policy.ts";
import { operation } from "../tables.ts";
import { endOtherAccess } from "./end-other-access.ts";
import { credentialOf, includes, loadTrust, trustOnly } from "./trusted-credentials.ts";

/** Trusts the way that this session was opened. It changes nothing if the session isn't locked. */
export const unlockPrivateData = operation({
  name: "identity.unlockPrivateData",
  summary:
    "Unlocks your private data for the way that you signed in, with your own password or by starting over.",
  kind: "command",
  input: z.strictObject({
    currentPassword: currentPasswordField
      .optional()
      .meta({ description: "A password that you chose without a link from an admin." }),
    startsOver: z.boolean().default(false).meta({
      description:
        "Instead of the password: deletes your private data, such as conversations and flashcard reviews, and signs you out elsewhere. If you require your own sign-in, also send your current password, even a new one.",
    }),
  }),
  output: z.object({}),
  // Allowed in a locked session, because starting over must be able to find the private rows that it erases.
  whileLocked: "open",
  policy: signedInThemselves,
  refusals: { ...confirmPasswordRefusals, password_untrusted: "forbidden" },
  async prepare(context) {
    const { currentPassword, startsOver } = context.input;
    const { personId, isLocked } = personOf(context.actor);
    if (!isLocked) return null;
    const { row } = await context.read((db) => loadTrust(db, personId));
    const needsPassword = !startsOver || row.requires_own_sign_in;
    if (needsPassword !== (currentPassword !== undefined))
      throw invalidField(
        "currentPassword",
        row.requires_own_sign_in ? "Enter your password." : "Either enter your password or start over.",
      );
    if (startsOver && needsPassword && row.password_hash === noPassword)
      throw invalidField("currentPassword", "Sign in with your passkey, or set a password first.");
    const confirmed = currentPassword === undefined ? null : await confirmPassword(context, currentPassword);
    if (startsOver) await eraseAllPrivateData(context, personId);
    return confirmed && credentialOf.password(confirmed.passwordVersion);
  },
  async handle(context) {
    const { tx, actor, input, facts: password } = context;
    const { personId, sessionId } = personOf(actor);
    const session = tx.selectFrom("sessions").select("untrusted_credential").where("id", "=", sessionId);
    const { untrusted_credential: added } = await session.executeTakeFirstOrThrow();
    if (added === null) return {};
    const { trusted } = await loadTrust(tx, personId);
    if (input.startsOver) {
      // Nothing proves who the owner is, so the earlier credentials must not unlock data that is written from now on.
      await trustOnly(tx, personId, password === null ? added : [...added, password]);
      await endOtherAccess(context, personId, sessionId);
    } else if (password !== null && includes(trusted, password))
      await trustOnly(tx, personId, [...trusted, ...added, password]);
    else
      throw new Refusal(
        "password_untrusted",
        "Someone else could have set this password, so it can't unlock your data.",
      );
    await tx
      .updateTable("sessions")
      .set({ untrusted_credential: null })
      .where("id", "=", sessionId)
      .execute();
    return {};
  },
});

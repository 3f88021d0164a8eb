/** Checks the answer to a challenge before the transaction and uses it up inside, so that nothing works twice. */
import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import {
  checkPasskeyAnswer,
  type PasskeyAnswer,
  passkeyByCredential,
  passkeyInvalid,
} from "../passkeys/passkeys.ts";
import { requireRelyingParty } from "../passkeys/relying-party.ts";
import { openChallenge } from "../sessions/challenges.ts";
import { beginSecondStep, placeOf } from "../sessions/guessing.ts";
import type { IdentityTables, SignInChallengesTable } from "../tables.ts";
import { findRecoveryCode } from "./recovery-codes.ts";
import { looksLikeTotp, totpStep } from "./totp.ts";
import { confirmTotpEnrollment } from "./totp-enrollments.ts";
import { isTwoStep, secondStepsOf, twoStepIsOn } from "./two-step.ts";

/** What was proved. `enrollment`: with the first code of an app, if the school requires one. */
export type Proof = { readonly personId: string } & (
  | { readonly kind: "totp" | "enrollment"; readonly enrollmentId: string; readonly step: number }
  | { readonly kind: "recovery_code"; readonly setId: string; readonly position: number }
  | { readonly kind: "passkey"; readonly passkeyId: string; readonly counter: number }
);

export const codeRefusals = { wrong_code: "unauthenticated", code_used: "unauthenticated" } as const;

interface Answer {
  readonly code?: string | undefined;
  readonly passkey?: PasskeyAnswer | undefined;
}

type Context = Pick<PrepareContext<IdentityTables, Answer>, "input" | "read" | "now" | "services" | "origin">;

/** What the answer proves. Refuses wrong answers, with limits against guessing. */
export async function checkSecondStep(
  context: Context,
  challengeId: string,
): Promise<{ readonly challenge: SignInChallengesTable; readonly proof: Proof }> {
  const { input, read, now } = context;
  const { code, passkey } = input;
  if ((code === undefined) === (passkey === undefined))
    throw invalidField("code", "Send either a code or a passkey's response.");
  const challenge = await read((db) => openChallenge(db, challengeId, now));
  if (challenge.purpose === "add_passkey") throw passkeyInvalid(null);
  const succeeded = await countAttempt(context, challenge);
  const proof =
    passkey !== undefined
      ? await checkPasskey(context, challenge, passkey)
      : await checkCode(context, challenge, code ?? "");
  succeeded();
  return { challenge, proof };
}

/** Uses up the proof. Refuses if someone was faster. */
export async function spendProof(tx: Kysely<IdentityTables>, proof: Proof, now: number): Promise<void> {
  switch (proof.kind) {
    case "enrollment": {
      // Someone else with the password may have started a setup too. If the owner finished first, the owner's second step stays.
      if (isTwoStep(await secondStepsOf(tx, proof.personId))) throw twoStepIsOn();
      await confirmTotpEnrollment(tx, proof, now);
      return;
    }
    case "totp": {
      const used = await tx
        .updateTable("totp_enrollments")
        .set({ last_step: proof.step })
        .where("id", "=", proof.enrollmentId)
        .where("last_step", "<", proof.step)
        .returning("id")
        .execute();
      if (used.length === 0) throw codeUsed();
      return;
    }
    case "recovery_code": {
      const used = await tx
        .updateTable("recovery_codes")
        .set({ used_at: now })
        .where("set_id", "=", proof.setId)
        .where("position", "=", proof.position)
        .where("used_at", "is", null)
        .returning("position")
        .execute();
      if (used.length === 0) throw codeUsed();
      return;
    }
    case "passkey": {
      const { counter } = proof;
      // Counters never go back, except on a copied passkey. Passkeys that don't count stay at 0.
      const used = await tx
        .updateTable("passkeys")
        .set({ counter, used_at: now })
        .where("id", "=", proof.passkeyId)
        .where((each) => each.or([each("counter", "<", counter), each("counter", "=", 0)]))
        .returning("id")
        .execute();
      if (used.length === 0) throw passkeyInvalid(null);
    }
  }
}

/** Checks that a code of this app is valid now. Refuses wrong and used ones. */
export function requireTotp(
  { services, now }: Pick<Context, "services" | "now">,
  app: { readonly enrollmentId: string; readonly lastStep: number },
  code: string,
): number {
  const step = totpStep(services.tokens, { enrollmentId: app.enrollmentId, code, now });
  if (step === null) throw wrongCode();
  if (step <= app.lastStep) throw codeUsed();
  return step;
}

async function checkCode(context: Context, challenge: SignInChallengesTable, code: string): Promise<Proof> {
  const { read, services } = context;
  const { person_id: personId, enrollment_id: enrollmentId } = challenge;
  if (personId === null) throw wrongCode();
  if (enrollmentId !== null)
    return {
      kind: "enrollment",
      personId,
      enrollmentId,
      step: requireTotp(context, { enrollmentId, lastStep: 0 }, code),
    };
  if (looksLikeTotp(code)) {
    const { totp } = await read((db) => secondStepsOf(db, personId));
    if (totp === null) throw wrongCode();
    return {
      kind: "totp",
      personId,
      enrollmentId: totp.enrollmentId,
      step: requireTotp(context, totp, code),
    };
  }
  const found = await read((db) => findRecoveryCode(db, services.tokens, { personId, code }));
  if (found === null) throw wrongCode();
  if (found.isUsed) throw codeUsed();
  return { kind: "recovery_code", personId, setId: found.setId, position: found.position };
}

async function checkPasskey(
  { read, services }: Context,
  challenge: SignInChallengesTable,
  answer: PasskeyAnswer,
): Promise<Proof> {
  const party = requireRelyingParty(services.publicUrl());
  const passkey = await read((db) => passkeyByCredential(db, answer.credentialId));
  const { person_id: asked, nonce } = challenge;
  if (passkey === null || (asked !== null && asked !== passkey.person_id)) throw passkeyInvalid(null);
  const counter = await checkPasskeyAnswer(answer, passkey, { nonce, party, alone: asked === null });
  return { kind: "passkey", personId: passkey.person_id, passkeyId: passkey.id, counter };
}

/** Counts an attempt for the account of the challenge. */
async function countAttempt(
  { read, services, now, origin }: Context,
  { person_id: personId, device_id: deviceId }: SignInChallengesTable,
): Promise<() => void> {
  const place = placeOf(origin.address);
  // A sign-in with only a passkey needs no count: signatures can't be guessed, and starting the sign-in was already counted.
  if (personId === null) return () => {};
  const account = await read(async (db) => {
    const session = await db
      .selectFrom("sessions")
      .select("id")
      .where("person_id", "=", personId)
      .where("place", "=", place)
      .limit(1)
      .executeTakeFirst();
    return { placeIsKnown: session !== undefined };
  });
  return beginSecondStep(services.limiter, { account: personId, place, deviceId, ...account }, now);
}

function wrongCode(): Refusal {
  return new Refusal("wrong_code", "Wrong code. The app shows a new code every 30 seconds.", {
    kind: "unauthenticated",
    problems: [{ field: "code", message: "Wrong code." }],
  });
}

function codeUsed(): Refusal {
  return new Refusal(
    "code_used",
    "This code was already used. Wait for the next one in your app, or use a different code.",
    {
      kind: "unauthenticated",
      problems: [{ field: "code", message: "This code was already used." }],
    },
  );
}

/**
 * People without a password, such as those from a roster, prove their account with a code that is sent to its address.
 * It isn't a link, because the owner could open one without thinking, and so let in a stranger who began the attempt.
 */
import { timingSafeEqual } from "node:crypto";
import type { Kysely } from "kysely";
import { hourMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Services, TokenSealer } from "#kernel/declare/services.ts";
import { type Person, personHasPassword, tooManyAttempts } from "#slices/identity/api.ts";
import type { SsoTables } from "../tables.ts";
import { attemptEnded, decisionFor, openAttempt } from "./attempts.ts";
import type { Decision } from "./decision.ts";

type Db = Kysely<SsoTables>;

const codeDigits = 8;
/** These limits count per account and not per attempt, because anyone can start a new attempt. */
const limits = {
  send: { attemptsMax: 5, windowMs: hourMs },
  guess: { attemptsMax: 10, windowMs: hourMs },
};

export const linkCodeRefusals = {
  code_not_offered: "failed_precondition",
  rate_limited: "rate_limited",
} as const;

/** How someone proves an existing account. Without email, an admin has to give them a link for choosing a password. */
export async function proofFor(
  db: Db,
  { person, isDoubtful }: Extract<Decision, { person: Person }>,
  sendsMail: boolean,
): Promise<"sign_in" | "email_code" | "ask_admin"> {
  if (await personHasPassword(db, person.id)) return "sign_in";
  if (sendsMail && !isDoubtful) return "email_code";
  // People who have joined may have a passkey.
  return person.hasJoined ? "sign_in" : "ask_admin";
}

/** The account that this attempt may prove with a code. Refuses if there is none. */
export async function accountForCode(
  db: Db,
  attemptId: string,
  { now, sendsMail }: { readonly now: number; readonly sendsMail: boolean },
): Promise<{ person: Person; providerName: string }> {
  const open = await openAttempt(db, attemptId, now);
  if (open.attempt.purpose !== "sign_in") throw attemptEnded();
  const decision = await decisionFor(db, open);
  if (decision.outcome !== "prove" || (await proofFor(db, decision, sendsMail)) !== "email_code")
    throw new Refusal("code_not_offered", "You can't use a code for this account. Start again.");
  return { person: decision.person, providerName: open.provider.name };
}

/** Derived from the master key, so no row has it. It only fits this attempt, account and address. */
export function linkCode(tokens: TokenSealer, attemptId: string, { id, email }: Person): string {
  const secret = Buffer.from(tokens.secretFor("sso-link-code", `${attemptId} ${id} ${email}`));
  return String(secret.readUIntBE(0, 6) % 10 ** codeDigits).padStart(codeDigits, "0");
}

/** Refuses with `rate_limited` if this account has had too many. */
export function countCodeUse(
  { limiter }: Pick<Services, "limiter">,
  use: keyof typeof limits,
  personId: string,
  now: number,
): void {
  const key = `link code ${use} ${personId}`;
  const waitMs = limiter.wait(key, limits[use], now);
  if (waitMs !== null) throw tooManyAttempts("Too many codes for this account.", waitMs);
  limiter.count(key, now);
}

/** Ignores the spaces that people copy with it. */
export function requireCode(typed: string, code: string): void {
  const [given, expected] = [Buffer.from(typed.replaceAll(/\s/g, "")), Buffer.from(code)];
  if (given.length !== expected.length || !timingSafeEqual(given, expected))
    throw invalidField("emailCode", "This isn't the code that we sent. Check the latest email.");
}

/**
 * Codes from an authenticator app (TOTP, RFC 6238): six digits that change every 30 seconds. The secret is derived from
 * the id of the setup and the school's master key, so it isn't in any row, idempotency record or backup. It is shown once, to set
 * up the app.
 */
import { Secret, TOTP } from "otpauth";
import type { TokenSealer } from "#kernel/declare/services.ts";

const periodMs = 30_000;
/** Clocks can be off by one step in either direction. */
const driftSteps = 1;
/** What authenticator apps expect (RFC 4226 §4 requires 16 bytes and recommends 20). */
const secretBytes = 20;

/** Whether someone typed what could be an app's code: six digits, with or without a space. */
export function looksLikeTotp(text: string): boolean {
  return /^\d{3}\s?\d{3}$/.test(text.trim());
}

/** The secret in base32, to type if there is no camera. */
export function totpSecret(tokens: Pick<TokenSealer, "secretFor">, enrollmentId: string): string {
  return secretOf(tokens, enrollmentId).base32;
}

/** The address for authenticator apps, shown as a QR code. */
export function totpUri(
  tokens: Pick<TokenSealer, "secretFor">,
  enrollment: { readonly id: string; readonly school: string; readonly email: string },
): string {
  return new TOTP({
    issuer: enrollment.school.replaceAll(":", " "),
    label: enrollment.email,
    secret: secretOf(tokens, enrollment.id),
  }).toString();
}

/** The time step of `code`, or null if it isn't valid now. The row says whether it was used before. */
export function totpStep(
  tokens: Pick<TokenSealer, "secretFor">,
  { enrollmentId, code, now }: { readonly enrollmentId: string; readonly code: string; readonly now: number },
): number | null {
  const token = code.replaceAll(/\s/g, "");
  const secret = secretOf(tokens, enrollmentId);
  const drift = new TOTP({ secret }).validate({ token, timestamp: now, window: driftSteps });
  return drift === null ? null : Math.floor(now / periodMs) + drift;
}

function secretOf(tokens: Pick<TokenSealer, "secretFor">, enrollmentId: string): Secret {
  const bytes = tokens.secretFor("totp", enrollmentId).slice(0, secretBytes);
  return new Secret({ buffer: bytes.buffer });
}

/** Sets up authenticator apps: a row that waits for the first correct code, and the secret to show. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { IdentityTables } from "../tables.ts";
import { totpSecret, totpUri } from "./totp.ts";

export const TotpEnrollment = z
  .object({
    enrollmentId: z.string(),
    school: z.string(),
    email: z.string(),
    secret: z.string().meta({ description: "The secret to enter in the app, in base32. Shown only once." }),
    uri: z.string().meta({ description: "The same secret for a QR code: otpauth://totp/…" }),
  })
  .meta({ id: "TotpEnrollment" });

/** Starts a new setup and deletes an unconfirmed one. */
export async function insertTotpEnrollment(
  { tx, now, newId }: Pick<Step<IdentityTables>, "tx" | "now" | "newId">,
  person: { readonly id: string; readonly email: string },
  school: string,
) {
  await tx
    .deleteFrom("totp_enrollments")
    .where("person_id", "=", person.id)
    .where("confirmed_at", "is", null)
    .execute();
  const id = newId();
  await tx
    .insertInto("totp_enrollments")
    .values({ id, person_id: person.id, made_at: now, confirmed_at: null, last_step: 0 })
    .execute();
  return { enrollmentId: id, school, email: person.email };
}

/** Turns on the codes of an app and replaces an earlier one. Refuses if the setup is gone or was started over. */
export async function confirmTotpEnrollment(
  tx: Kysely<IdentityTables>,
  { enrollmentId, personId, step }: { enrollmentId: string; personId: string; step: number },
  now: number,
): Promise<void> {
  const confirmed = await tx
    .updateTable("totp_enrollments")
    .set({ confirmed_at: now, last_step: step })
    .where("id", "=", enrollmentId)
    .where("person_id", "=", personId)
    .where("confirmed_at", "is", null)
    .returning("id")
    .execute();
  if (confirmed.length === 0) throw enrollmentEnded();
  await tx
    .deleteFrom("totp_enrollments")
    .where("person_id", "=", personId)
    .where("id", "!=", enrollmentId)
    .execute();
}

export const enrollmentRefusals = { enrollment_ended: "failed_precondition" } as const;

export function enrollmentEnded(): Refusal {
  return new Refusal(
    "enrollment_ended",
    "This setup was already completed, or started again somewhere else. Start again.",
  );
}

interface Mint {
  readonly output: { readonly enrollmentId: string; readonly school: string; readonly email: string };
  readonly services: Pick<Services, "tokens">;
}

export const totpSecrets = {
  secret: async ({ output, services }: Mint) => totpSecret(services.tokens, output.enrollmentId),
  uri: async ({ output, services }: Mint) =>
    totpUri(services.tokens, { id: output.enrollmentId, school: output.school, email: output.email }),
};

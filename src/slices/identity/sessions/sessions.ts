/** Sessions: a row that can be revoked immediately, and a sealed token that names it. */

import type { Kysely } from "kysely";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { SessionScope } from "#kernel/declare/actor.ts";
import type { Identified, Origin } from "#kernel/declare/operation.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import { sessionRevoked } from "../events.ts";
import { newDeviceMail } from "../mail/mail-texts.ts";
import { type MailStep, postMail } from "../mail/mails.ts";
import { languageOf } from "../people/language.ts";
import { deviceLengthMax, type Session, sessionsPerPersonMax } from "../schema.ts";
import { schoolId } from "../school/school.ts";
import { allowedScope } from "../sign-up/instructor-resets.ts";
import type { Credential } from "../stored-values.ts";
import type { IdentityTables, SessionsTable } from "../tables.ts";
import { placeOf } from "./guessing.ts";
import type { SignedInBy } from "./tables.ts";

/** How long a token is valid. Renewing adds the same time again. */
export const sessionTokenMs = 12 * hourMs;
/** How long a session can be renewed. After that, people have to sign in again. */
const sessionMs = 30 * dayMs;
/** How long an ended session is kept, so that its network stays known. */
const endedSessionKeptMs = 90 * dayMs;
const deviceTokenMs = 365 * dayMs;

type SessionContext = Pick<Step<IdentityTables>, "tx" | "now" | "newId" | "enqueue"> & {
  readonly origin: Origin;
  readonly identified: (who: Identified) => void;
};

interface Opening {
  /** From `lockFor`. */
  readonly lock: readonly Credential[] | null | undefined;
  readonly by?: SignedInBy;
  readonly deviceId?: string | null;
}

/** Opens a session for `personId` and cleans up old ones. */
export async function openSession(
  { tx, now, newId, enqueue, origin, identified }: SessionContext,
  personId: string,
  scope: SessionScope,
  { lock, by = "password", deviceId = null }: Opening,
): Promise<Session> {
  await clearOldSessions(tx, personId, now);
  const seen = {
    place: placeOf(origin.address),
    device: (origin.agent ?? "unknown").slice(0, deviceLengthMax),
  };
  const isNewDevice = deviceId === null && (await isUnseen(tx, personId, seen));
  const row: SessionsTable = {
    id: newId(),
    person_id: personId,
    scope: await allowedScope(tx, personId, scope),
    opened_at: now,
    renewed_at: now,
    expires_at: now + sessionTokenMs,
    ends_at: now + sessionMs,
    revoked_at: null,
    ...seen,
    signed_in_by: by,
    untrusted_credential: lock ?? null,
    is_new_device: isNewDevice,
    seen_at: null,
    view_person_id: null,
    view_course_id: null,
    view_until: null,
  };
  await tx.insertInto("sessions").values(row).execute();
  identified({ personId, isSignedIn: true });
  if (isNewDevice) await tellOfNewDevice({ tx, now, newId, enqueue }, row);
  return sessionOfRow(row);
}

/** Notifies the owner, who would know if it wasn't them. */
async function tellOfNewDevice(step: MailStep, session: SessionsTable): Promise<void> {
  const reader = await step.tx
    .selectFrom("people")
    .innerJoin("school", (join) => join.on("school.id", "=", schoolId))
    .select(["people.name as name", "school.name as schoolName"])
    .where("people.id", "=", session.person_id)
    .executeTakeFirst();
  if (reader === undefined) return;
  const { device, place, opened_at: at } = session;
  const language = await languageOf(step.tx, session.person_id);
  const { subject, text: body } = newDeviceMail({ ...reader, language }, { device, place, at });
  const key = `new device ${session.id}`;
  await postMail(step, { personId: session.person_id, key, kind: "message", subject, body });
}

/**
 * Whether the account has been used before, but never with this client on this network. Browsers have a device token,
 * so this is for others, such as the command line.
 */
async function isUnseen(
  tx: Kysely<IdentityTables>,
  personId: string,
  { place, device }: { readonly place: string; readonly device: string },
): Promise<boolean> {
  const before = await tx
    .selectFrom("sessions")
    .select(["place", "device"])
    .where("person_id", "=", personId)
    .execute();
  return before.length > 0 && !before.some((each) => each.place === place && each.device === device);
}

/** Ends the sessions of `personId` except `except`. Returns how many. */
export async function revokeSessionsOf(
  { tx, now, emit }: Pick<Step<IdentityTables>, "tx" | "now" | "emit">,
  personId: string,
  except: string | null,
): Promise<number> {
  let update = tx
    .updateTable("sessions")
    .set({ revoked_at: now })
    .where("person_id", "=", personId)
    .where("revoked_at", "is", null)
    .where("ends_at", ">", now);
  if (except !== null) update = update.where("id", "!=", except);
  const revoked = await update.returning("id").execute();
  for (const { id } of revoked) emit(sessionRevoked, { sessionId: id, personId });
  return revoked.length;
}

/** The row as people see it. */
export function sessionOfRow(row: SessionsTable): Session {
  return {
    id: row.id,
    scope: row.scope,
    device: row.device,
    place: row.place,
    openedAt: row.opened_at,
    renewedAt: row.renewed_at,
    expiresAt: row.expires_at,
    endsAt: row.ends_at,
    seenAt: row.seen_at,
    isNewDevice: row.is_new_device,
    signedInBy: row.signed_in_by,
  };
}

/** The bearer token of a session. */
export function sealSession(tokens: TokenSealer, session: Session): Promise<string> {
  return tokens.seal("session", { sid: session.id, until: session.expiresAt }, session.expiresAt);
}

/**
 * The token by which an account recognizes a device (`guessing.ts`). It doesn't give access. The session's id is used
 * for the device, so that a repeated sign-in returns the same one.
 */
export function sealDevice(tokens: TokenSealer, session: Session, personId: string): Promise<string> {
  return tokens.seal("device", { did: session.id, pid: personId }, session.openedAt + deviceTokenMs);
}

/**
 * Deletes old sessions, and the oldest ones if there are too many, so that the table only grows with the number of
 * people.
 */
async function clearOldSessions(tx: Kysely<IdentityTables>, personId: string, now: number): Promise<void> {
  await tx
    .deleteFrom("sessions")
    .where("person_id", "=", personId)
    .where((each) =>
      each.or([
        each("ends_at", "<", now - endedSessionKeptMs),
        each("revoked_at", "<", now - endedSessionKeptMs),
      ]),
    )
    .execute();
  const surplus = await tx
    .selectFrom("sessions")
    .select("id")
    .where("person_id", "=", personId)
    .orderBy("id", "desc")
    .offset(sessionsPerPersonMax - 1)
    .limit(sessionsPerPersonMax)
    .execute();
  for (const { id } of surplus) await tx.deleteFrom("sessions").where("id", "=", id).execute();
}

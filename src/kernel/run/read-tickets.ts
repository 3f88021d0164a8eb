/**
 * Tickets let people repeat a read without their token, for example by following a link to a file. A ticket has the
 * read and the session. Each time, Lyceum checks again whether the session is valid and the person may still do this.
 */
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Store } from "#engines/store/port.ts";
import type { SessionClaims } from "../access/authenticator.ts";
import type { Actor } from "../declare/actor.ts";
import { Refusal } from "../declare/errors.ts";
import type { Origin } from "../declare/operation.ts";
import type { TokenSealer } from "../declare/services.ts";
import { positionOf, positionText } from "./position.ts";

const purpose = "read";
/** How long links to files and archives work, at most. Documented in `docs/operate/security.md`. */
const linkMinutes = 15;
export const linkMs = linkMinutes * minuteMs;

export interface TicketedRead {
  readonly operation: string;
  readonly input: JsonObject;
  /** Null for reads that anyone can do. */
  readonly claims: SessionClaims | null;
  /** The answer is at least as recent as the one with the ticket. Null after a restore. */
  readonly atLeast: number | null;
}

/** A file that a read returned. */
export interface GivenFile {
  readonly read: TicketedRead;
  readonly sha256: string;
  /** Where the download comes from. */
  readonly origin: Origin;
  /** The position at which the read last returned it, if known. */
  readonly knownAt: number | null;
}

/** Who may still get a file, and the position of that check. */
export interface StillGiven {
  readonly actor: Actor;
  readonly position: number;
}

export interface TicketDependencies {
  readonly tokens: TokenSealer;
  readonly store: Pick<Store, "history">;
}

/** Creates a ticket for this read. */
export function sealTicket(
  dependencies: TicketDependencies,
  read: TicketedRead,
  now: number,
): Promise<string> {
  return dependencies.tokens.seal(purpose, sealedRead(dependencies, read), now + linkMs);
}

/** The read as sealed in a token. */
export function sealedRead({ store }: Pick<TicketDependencies, "store">, read: TicketedRead): JsonObject {
  const { operation, input, claims } = read;
  const atLeast = positionText(read.atLeast ?? 0, store);
  const session = claims === null ? null : { sessionId: claims.sessionId, expiresAt: claims.expiresAt };
  return { operation, input, session, atLeast };
}

/** The read in a ticket. Refuses forged and expired tickets. */
export async function openTicket(
  dependencies: TicketDependencies,
  ticket: string,
  now: number,
): Promise<TicketedRead> {
  return openedRead(dependencies, await dependencies.tokens.open(purpose, ticket, now));
}

/** The read in an opened token. Refuses if it couldn't be opened. */
export function openedRead(
  { store }: Pick<TicketDependencies, "store">,
  sealed: JsonObject | null,
): TicketedRead {
  if (sealed === null) throw linkExpired();
  const session = sealed.session as JsonObject | null | undefined;
  return {
    operation: String(sealed.operation),
    input: sealed.input as JsonObject,
    claims:
      session === null || session === undefined
        ? null
        : { sessionId: String(session.sessionId), expiresAt: Number(session.expiresAt) },
    atLeast: positionOf(String(sealed.atLeast), store),
  };
}

/** Refuses links whose session has expired. Whether it was ended earlier is checked in the store. */
export function demandSession({ claims }: Pick<TicketedRead, "claims">, now: number): void {
  if (claims !== null && claims.expiresAt <= now) throw linkExpired();
}

/** The answer for any link that no longer works. */
export function linkExpired(): Refusal {
  return new Refusal(
    "not_found",
    `This link has expired. Links to files work for ${linkMinutes} minutes, and only while you're signed in and can see the file. Reload the page to get a new one.`,
  );
}

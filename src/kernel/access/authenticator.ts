/** Turns a token into an actor: first the cryptography, outside any transaction, then the session's row, inside it. */
import type { Database } from "#engines/store/port.ts";
import type { Actor } from "../declare/actor.ts";
import type { LastUse } from "./last-use.ts";

/** The contents of a token. The session's row decides whether it is still valid. */
export interface SessionClaims {
  readonly sessionId: string;
  readonly expiresAt: number;
}

export interface Authenticator {
  /** Opens the token. Throws the `Refusal` `unauthenticated` if it is forged, expired or not for a session. */
  verify(token: string, now: number): Promise<SessionClaims>;
  /**
   * The session's actor on this snapshot. Throws the same refusal if the session was revoked or the account is
   * deactivated.
   */
  actorOf(database: Database, claims: SessionClaims, now: number): Promise<Actor>;
}

/** The same, but also records that the session was used. */
export function notingUse(authenticator: Authenticator, lastUse: Pick<LastUse, "note">): Authenticator {
  return {
    async verify(token, now) {
      const claims = await authenticator.verify(token, now);
      lastUse.note(claims.sessionId, now);
      return claims;
    },
    actorOf: authenticator.actorOf,
  };
}

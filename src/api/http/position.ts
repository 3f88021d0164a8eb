/**
 * The position that a client has seen, so that it never reads older data on another node. Programs send back the
 * `Lyceum-Position` header. Browsers use a cookie.
 */
import type { FastifyReply, FastifyRequest } from "fastify";
import type { Store } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { positionOf, positionText } from "#kernel/run/position.ts";
import { cookieValue } from "./session-cookie.ts";

const positionHeader = "lyceum-position";
const cookieName = "lyceum-position";

export interface PositionCookies {
  /** The position that the response must include, or null. */
  readonly wantedBy: (request: FastifyRequest, sessionToken: string | null) => number | null;
  /** Sends the position of the response. `sessionToken` is only set for browsers. */
  readonly tell: (reply: FastifyReply, told: Told) => void;
}

export interface Told {
  readonly position: number;
  readonly wanted: number | null;
  readonly sessionToken: string | null;
}

export function positionCookies({
  store,
  tls,
}: {
  readonly store: Pick<Store, "history">;
  readonly tls: boolean;
}): PositionCookies {
  const attributes = `Path=/; HttpOnly; SameSite=Lax${tls ? "; Secure" : ""}`;
  return {
    wantedBy(request, sessionToken) {
      const header = request.headers[positionHeader];
      const asked = typeof header === "string" ? fromHeader(header, store) : null;
      const { cookie } = request.headers;
      if (sessionToken === null || cookie === undefined) return asked;
      const value = cookieValue(cookie, cookieName);
      if (value === null) return asked;
      // The cookie belongs to one session. Others don't need to wait for its position.
      const end = value.lastIndexOf(".");
      const kept =
        value.slice(end + 1) === sessionMark(sessionToken) ? fromCookie(value.slice(0, end), store) : null;
      // A page sends the header too, after it has heard of a change.
      return kept === null ? asked : Math.max(kept, asked ?? 0);
    },
    tell(reply, { position, wanted, sessionToken }) {
      const text = positionText(position, store);
      reply.header(positionHeader, text);
      if (sessionToken !== null && (wanted === null || position > wanted))
        reply.header("set-cookie", `${cookieName}=${text}.${sessionMark(sessionToken)}; ${attributes}`);
    },
  };
}

/** The end of the token's authentication tag: enough to recognize the session, but useless for anything else. */
function sessionMark(token: string): string {
  return token.slice(-8).replaceAll(/[^A-Za-z0-9_-]/g, "-");
}

function fromHeader(text: string, store: Pick<Store, "history">): number | null {
  try {
    return positionOf(text, store);
  } catch {
    throw invalidField(
      "Lyceum-Position",
      "This header must be a position from an earlier response. Leave it out to read the latest data on this node.",
    );
  }
}

/** An unreadable cookie isn't the person's fault, so it's ignored. */
function fromCookie(text: string, store: Pick<Store, "history">): number | null {
  try {
    return positionOf(text, store);
  } catch {
    return null;
  }
}

/**
 * How requests show who sends them. Programs send `Authorization: Bearer`. Browsers keep the session in a cookie that
 * scripts can't read, and ask for it with the header `Lyceum-Session: cookie`. Other sites can make a browser send its
 * cookies, so every command with a cookie also needs this header, which they can't set, and must come from a page of
 * this school.
 */
import type { FastifyReply, FastifyRequest } from "fastify";
import { Refusal } from "#kernel/declare/errors.ts";
import { signOutCookieName } from "#shared/sign-out-cookie.ts";
import { HttpRefusal } from "./problem.ts";

/**
 * The names of operations for sessions. The composition root provides them, because the transport doesn't know the slices.
 */
export interface SessionOperations {
  /** Operations that open or renew a session and return the secret `token`. */
  readonly opens: readonly string[];
  /** Operations that end the session in the cookie. */
  readonly ends: readonly string[];
  /** Operations for people who aren't signed in yet. Their old cookies are ignored. */
  readonly anonymous: readonly string[];
}

export interface Credentials {
  readonly token: string | null;
  /** Whether the token was in a cookie, which browsers send automatically. */
  readonly fromCookie: boolean;
}

/** What we need to know of a request. */
type RequestHead = Pick<FastifyRequest, "headers" | "protocol" | "host">;

export interface SessionCookies {
  /** None if a page has signed out, even though the browser still sends the session's cookie. */
  readonly credentialsOf: (request: RequestHead) => Credentials;
  /** Like `credentialsOf`, but includes a session that a page has signed out of. Only use this to end that session. */
  readonly credentialsToEnd: (request: RequestHead) => Credentials;
  /** Refuses commands that another site may have caused. */
  readonly refuseForgery: (request: FastifyRequest, credentials: Credentials) => void;
  /** The same for WebSockets. Pages can't add headers to those, but browsers always name the page's origin. */
  readonly refuseForeignPage: (request: RequestHead, credentials: Credentials) => void;
  /** Whether the client wants the new token in a cookie. */
  readonly wantsCookie: (request: FastifyRequest) => boolean;
  readonly set: (reply: FastifyReply, token: string) => void;
  readonly clear: (reply: FastifyReply) => void;
}

const noCredentials: Credentials = { token: null, fromCookie: false };
/** One year. The token itself expires much earlier. */
const cookieSecondsMax = 31_536_000;

export function sessionCookies(options: {
  readonly tls: boolean;
  readonly ownOrigin: () => string;
  /** Whether this is the origin of another node of the school. */
  readonly isSister: (origin: string) => boolean;
}): SessionCookies {
  // Browsers only accept a `__Host-` cookie from this host over HTTPS, so no one else can set it.
  const name = options.tls ? "__Host-lyceum-session" : "lyceum-session";
  const attributes = `Path=/; HttpOnly; SameSite=Lax${options.tls ? "; Secure" : ""}`;
  // Behind a proxy, a page can be on HTTPS although this server doesn't know.
  const secureSignOutName = signOutCookieName(true);
  const signOutNames = options.tls ? [secureSignOutName] : [secureSignOutName, signOutCookieName(false)];
  const wantsCookie = (request: FastifyRequest) => request.headers["lyceum-session"] === "cookie";

  function isForeign(request: RequestHead): boolean {
    const site = request.headers["sec-fetch-site"];
    const { origin } = request.headers;
    const elsewhere =
      site !== undefined
        ? site !== "same-origin"
        : origin !== undefined && origin !== options.ownOrigin() && origin !== originOf(request);
    return elsewhere && (origin === undefined || !options.isSister(origin));
  }

  function sentCredentials(request: RequestHead): Credentials {
    const { authorization, cookie } = request.headers;
    if (authorization !== undefined) return { token: bearerToken(authorization), fromCookie: false };
    const token = cookie === undefined ? null : cookieValue(cookie, name);
    return token === null || token === "" ? noCredentials : { token, fromCookie: true };
  }

  function signOutCookieIn({ headers: { cookie = "" } }: RequestHead): string | undefined {
    return signOutNames.find((each) => cookieValue(cookie, each) !== null);
  }

  return {
    wantsCookie,
    credentialsToEnd: sentCredentials,
    credentialsOf(request) {
      const sent = sentCredentials(request);
      return sent.fromCookie && signOutCookieIn(request) !== undefined ? noCredentials : sent;
    },
    refuseForgery(request, { fromCookie }) {
      if (!fromCookie && !wantsCookie(request)) return;
      if (isForeign(request) || !wantsCookie(request))
        throw new Refusal(
          "forbidden",
          "This request used a browser session but didn't come from a page of this school. " +
            "Pages must send the header Lyceum-Session: cookie. Programs must send Authorization: Bearer instead of a cookie.",
        );
    },
    refuseForeignPage(request, { fromCookie }) {
      if (fromCookie && (request.headers.origin === undefined || isForeign(request)))
        throw new Refusal(
          "forbidden",
          "This connection used a browser session but didn't come from a page of this school. " +
            "Programs must send Authorization: Bearer instead of a cookie.",
        );
    },
    set(reply, token) {
      reply.header("set-cookie", `${name}=${token}; ${attributes}; Max-Age=${cookieSecondsMax}`);
      // The new session replaces the one that was signed out of.
      const signedOut = signOutCookieIn(reply.request);
      const secure = signedOut === secureSignOutName ? "; Secure" : "";
      if (signedOut !== undefined) reply.header("set-cookie", `${signedOut}=; Path=/; Max-Age=0${secure}`);
    },
    clear(reply) {
      reply.header("set-cookie", `${name}=; ${attributes}; Max-Age=0`);
    },
  };
}

/** The value of the cookie `name` in a Cookie header, or null. Written without a parser to be fast. */
export function cookieValue(header: string, name: string): string | null {
  let from = 0;
  while (from < header.length) {
    let end = header.indexOf(";", from);
    if (end === -1) end = header.length;
    while (header[from] === " ") from++;
    if (header.startsWith(name, from) && header[from + name.length] === "=")
      return header.slice(from + name.length + 1, end).trim();
    from = end + 1;
  }
  return null;
}

function bearerToken(authorization: string): string {
  const match = /^Bearer +([A-Za-z0-9._~+/=-]+)$/i.exec(authorization);
  if (match?.[1] === undefined)
    throw new HttpRefusal(401, {
      code: "unauthenticated",
      message: "The Authorization header must be: Bearer, a space, and a token.",
    });
  return match[1];
}

function originOf(request: RequestHead): string {
  return `${request.protocol}://${request.host}`;
}

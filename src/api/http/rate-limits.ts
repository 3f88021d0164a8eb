/** Limits how often a client can send requests, with headers that tell clients when to slow down. */

import rateLimit, { type FastifyRateLimitStore } from "@fastify/rate-limit";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { networkOf } from "#base/net/network.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CallRequest } from "#kernel/run/call.ts";
import { type RequestCounts, windowMs } from "./request-counts.ts";
import type { SessionCookies } from "./session-cookie.ts";

/** All addresses of one IPv6 network count as one. */
export interface RateLimits {
  /** Requests per minute for a session: far more than a person needs, but not enough to affect others. */
  readonly sessionPerMinuteMax: number;
  /** Requests per minute from one address without a session. A whole school can share one address. */
  readonly anonymousPerMinuteMax: number;
  /** All requests per minute from one address, so that invalid tokens can't get around the other limits. */
  readonly addressPerMinuteMax: number;
}

declare module "fastify" {
  interface FastifyContextConfig {
    /** The route's protocol says what is in the Authorization header, so it isn't read as one of our tokens. */
    hasOwnCredentials?: true;
  }
}

export const defaultRateLimits: RateLimits = {
  sessionPerMinuteMax: 1_200,
  anonymousPerMinuteMax: 6_000,
  addressPerMinuteMax: 60_000,
};

/** Adds the limits to every route of `app` without `rateLimit: false`. */
export async function addRateLimits(
  app: FastifyInstance,
  limits: RateLimits,
  cookies: SessionCookies,
  requests: RequestCounts,
): Promise<void> {
  await app.register(rateLimit, {
    hook: "onRequest",
    enableDraftSpec: true,
    store: class implements FastifyRateLimitStore {
      incr: FastifyRateLimitStore["incr"] = (caller, done) => done(null, requests.count(caller));
      child = (): FastifyRateLimitStore => this;
    },
    timeWindow: windowMs,
    keyGenerator(request) {
      const token = request.routeOptions.config.hasOwnCredentials
        ? null
        : cookies.credentialsOf(request).token;
      return callerOf(token, networkOfRequest(request));
    },
    max: (_request, caller) => limitOf(caller, limits),
    errorResponseBuilder: (_request, { ttl }) => tooMany(ttl),
  });
  const ofAddress = app.createRateLimit({
    max: limits.addressPerMinuteMax,
    timeWindow: windowMs,
    keyGenerator: networkOfRequest,
  });
  app.addHook("onRequest", async (request) => {
    if (request.routeOptions.config.rateLimit === false) return;
    const state = await ofAddress(request);
    if (!state.isAllowed && state.isExceeded) throw tooMany(state.ttl);
  });
}

/** Counts a call on another transport toward the same limits. Throws if one is reached. */
export function countCall(
  limits: RateLimits,
  requests: RequestCounts,
  { token, origin }: Pick<CallRequest, "token" | "origin">,
): void {
  const address = networkOf(origin.address ?? "");
  const caller = callerOf(token, address);
  const ofAddress = requests.count(address);
  if (ofAddress.current > limits.addressPerMinuteMax) throw tooMany(ofAddress.ttl);
  const ofCaller = requests.count(caller);
  if (ofCaller.current > limitOf(caller, limits)) throw tooMany(ofCaller.ttl);
}

/** A connection that has already closed has no address, whatever the type says. */
const networkOfRequest = ({ ip = "" }: FastifyRequest) => networkOf(ip);

/** The end of the token's authentication tag: enough to recognize the client, and safe in a log. */
function callerOf(token: string | null, address: string): string {
  return token === null ? `address:${address}` : `session:${token.slice(-22)}`;
}

function limitOf(caller: string, limits: RateLimits): number {
  return caller.startsWith("session:") ? limits.sessionPerMinuteMax : limits.anonymousPerMinuteMax;
}

function tooMany(waitMs: number): Refusal {
  const seconds = Math.max(1, Math.ceil(waitMs / 1_000));
  return new Refusal("rate_limited", `Too many requests. Try again in ${seconds} seconds.`, {
    retryAfterMs: seconds * 1_000,
  });
}

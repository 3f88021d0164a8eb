/**
 * Limits against guessing that lock out neither the victim nor people on the same network.
 *
 * Wrong attempts are counted per account, over 15 minutes:
 * - from one network: stops one machine from trying passwords on one person;
 * - from all unknown places together: slows down many machines that share the work.
 *
 * With the second limit alone, anyone could lock out anyone. So places that the account knows are counted separately:
 * - a device with the `deviceToken` of an earlier sign-in to this account is counted on its own;
 * - a network from which the account has signed in is only counted with the account (the first limit).
 *
 * Whatever strangers do, the owner's devices keep their own ten attempts. (OWASP calls these device cookies.)
 *
 * One machine can also try one password on everyone. But a whole school shares one address, and on the first day
 * hundreds of new people mistype their passwords. So a network with many wrong attempts isn't blocked. Instead,
 * accounts that are new there get three tries instead of ten. Common passwords are refused when you choose them, so
 * three guesses are worth little. Only a flood that no school causes is blocked, for seconds.
 *
 * Successful attempts don't count, so a class can sign in at 9:00 from one address.
 */

import { networkOf } from "#base/net/network.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { AttemptLimiter } from "#kernel/declare/services.ts";

const windowMs = 15 * minuteMs;
/** Wrong attempts that make a network suspicious. */
const perNetworkMax = 100;
const perAccountAndPlaceMax = 10;
const perAccountAtSuspiciousPlaceMax = 3;
/** Ten per second without a pause: more than people type, but little work for the server. */
const flood = { attemptsMax: 100, windowMs: 10_000 };
const perAccountUnknownMax = 20;
const secondStepsPerDayMax = 100;

export interface Attempt {
  /** The normalized email address, whether the account exists or not. */
  readonly account: string;
  readonly place: string;
  /** The id in a valid device token of this account. */
  readonly deviceId: string | null;
  /** Whether the account has signed in from this place before. */
  readonly placeIsKnown: boolean;
}

interface Counter {
  readonly key: string;
  readonly attemptsMax: number;
  readonly windowMs: number;
}

/**
 * Counts an attempt and returns the function to call if it succeeds. Refuses with `rate_limited` if there were too
 * many. Counts before the password is checked, so that a thousand calls at the same time don't all get through.
 */
export function beginAttempt(limiter: AttemptLimiter, attempt: Attempt, now: number): () => void {
  return begin(limiter, countersOf(limiter, attempt, now), now);
}

/**
 * The same for second steps, whose codes are short. Unknown places also get a hundred tries per day, which gives
 * someone who guesses six digits a chance of one in three thousand.
 */
export function beginSecondStep(limiter: AttemptLimiter, attempt: Attempt, now: number): () => void {
  const account = `second step of ${attempt.account}`;
  const counters = countersOf(limiter, { ...attempt, account }, now);
  const isKnown = attempt.deviceId !== null || attempt.placeIsKnown;
  const daily = { key: `a day's ${account}`, attemptsMax: secondStepsPerDayMax, windowMs: dayMs };
  return begin(limiter, isKnown ? counters : [...counters, daily], now);
}

/** Refuses a flood of calls from one network that each cost a row. */
export function beginAnonymous(limiter: AttemptLimiter, place: string, now: number): void {
  begin(limiter, [{ key: `passkey ${place}`, ...flood }], now);
}

function begin(limiter: AttemptLimiter, counters: readonly Counter[], now: number): () => void {
  const waits = counters.map(({ key, ...limit }) => limiter.wait(key, limit, now) ?? 0);
  const retryAfterMs = Math.max(...waits);
  if (retryAfterMs > 0) throw tooManyAttempts("Too many attempts to sign in.", retryAfterMs);
  for (const { key } of counters) limiter.count(key, now);
  return () => {
    for (const { key } of counters) limiter.takeBack(key, now);
    // Someone who knows the password isn't guessing. The wider counts stay as others left them.
    const [narrowest] = counters;
    if (narrowest !== undefined) limiter.forget(narrowest.key);
  };
}

/** The counters of an attempt, narrowest first. */
function countersOf(
  limiter: AttemptLimiter,
  { account, place, deviceId, placeIsKnown }: Attempt,
  now: number,
): readonly Counter[] {
  if (deviceId !== null)
    return [{ key: `device ${deviceId} ${account}`, attemptsMax: perAccountAndPlaceMax, windowMs }];
  const here = { key: `place ${place} ${account}`, attemptsMax: perAccountAndPlaceMax, windowMs };
  if (placeIsKnown) return [here];
  const network = `network ${place}`;
  const isSuspicious = limiter.wait(network, { attemptsMax: perNetworkMax, windowMs }, now) !== null;
  return [
    isSuspicious ? { ...here, attemptsMax: perAccountAtSuspiciousPlaceMax } : here,
    { key: `account ${account}`, attemptsMax: perAccountUnknownMax, windowMs },
    { key: network, ...flood },
  ];
}

/** Where a call comes from: its network, or this machine if it has no address. */
export function placeOf(address: string | null): string {
  return address === null ? "here" : networkOf(address);
}

/** The refusal, with the time to wait in words. */
export function tooManyAttempts(reason: string, retryAfterMs: number): Refusal {
  const seconds = Math.ceil(retryAfterMs / 1_000);
  const minutes = Math.ceil(seconds / 60);
  const advice = seconds < 90 ? `Try again in ${seconds} seconds.` : `Try again in ${minutes} minutes.`;
  return new Refusal("rate_limited", `${reason} ${advice}`, { retryAfterMs });
}

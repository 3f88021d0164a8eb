/** When to ask for a certificate, and when not to. */
import { X509Certificate } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Log } from "#kernel/declare/log.ts";
import { CertificateUnavailable, nextOrderAt, readAttempts, savePrivately } from "./attempts.ts";

/** How often to check whether a renewal is due. It's also the pause after an attempt that failed before it placed an order. */
const lookEveryMs = 10 * minuteMs;

export interface Renewal {
  readonly names: readonly string[];
  readonly paths: { readonly certificate: string; readonly attempts: string };
  readonly clock: Clock;
  /** Throws if an order would fail. It costs nothing of the authority's limits. */
  check(): Promise<void>;
  /** Returns a new chain and its key, in PEM. */
  order(): Promise<string>;
}

/** Gets a certificate and saves it. If that fails, it saves the reason and throws. */
export async function obtain({ names, paths, clock, check, order }: Renewal): Promise<void> {
  const now = clock.now();
  let attempts = (await readAttempts(paths.attempts)) ?? {
    since: now,
    problem: null,
    orders: 0,
    orderedAt: 0,
  };
  const waitMs = nextOrderAt(attempts, now) - now;
  if (waitMs > 0)
    throw new CertificateUnavailable(
      `${attempts.problem ?? "The last order of a certificate was interrupted."}\nTo stay within the authority's limits, the next attempt is possible in ${Math.ceil(waitMs / minuteMs)} min.`,
    );
  try {
    await check();
    // Saved first, so that an order also counts if the process dies during it.
    attempts = { ...attempts, orders: attempts.orders + 1, orderedAt: now };
    await savePrivately(paths.attempts, JSON.stringify(attempts));
    const pem = await order();
    await savePrivately(paths.certificate, pem);
    if (dueAt(pem, names) <= clock.now())
      throw new CertificateUnavailable(
        "The new certificate is already due for renewal. Check this server's clock.",
      );
    await rm(paths.attempts);
  } catch (error) {
    await savePrivately(paths.attempts, JSON.stringify({ ...attempts, problem: messageOf(error) }));
    throw error;
  }
}

/** Renews the certificate whenever it's due, and then calls `use`. Returns a function that stops this. */
export function keepRenewed(renewal: Renewal, use: () => Promise<void>, log: Log): () => void {
  const { names, paths, clock } = renewal;
  let isStopped = false;

  async function waitMs(): Promise<number> {
    const attempts = await readAttempts(paths.attempts);
    const due = dueAt(await readFile(paths.certificate, "utf8").catch(() => ""), names);
    const now = clock.now();
    if (attempts === null) return due - now;
    if (due <= now) return nextOrderAt(attempts, now) - now;
    // No renewal is due anymore, for example because a failing name was removed, so forget the failed attempts.
    await rm(paths.attempts, { force: true });
    return due - now;
  }

  async function look(): Promise<void> {
    if (isStopped) return;
    let leftMs = 0;
    try {
      leftMs = await waitMs();
      if (leftMs <= 0) await obtain(renewal).then(use);
    } catch (error) {
      log("error", "couldn't renew the TLS certificate", { problem: messageOf(error) });
    }
    // Only after an attempt. Otherwise a renewal that has just become due would wait as if it had failed.
    if (leftMs <= 0) leftMs = await waitMs().catch(() => 0);
    clock.after(leftMs > 0 ? Math.min(leftMs, lookEveryMs) : lookEveryMs, () => void look());
  }

  void look();
  return () => {
    isStopped = true;
  };
}

/**
 * When to renew the certificate: with a third of its lifetime left, as Let's Encrypt recommends. 0 if it's damaged or lacks one
 * of the names.
 */
function dueAt(pem: string, names: readonly string[]): number {
  try {
    const certificate = new X509Certificate(pem);
    if (names.some((name) => certificate.checkHost(name) === undefined)) return 0;
    const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)];
    return to - (to - from) / 3;
  } catch {
    return 0;
  }
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

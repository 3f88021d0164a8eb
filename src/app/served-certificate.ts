/**
 * The TLS certificate of the transports. Tools such as certbot replace its files regularly, so they are read again when they
 * change, and immediately on `reload`. If the new files can't be used, this is logged and the old certificate stays.
 */

import { createPrivateKey, X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Clock } from "#base/clock.ts";
import { dayMs } from "#base/time-units.ts";
import type { Log } from "#kernel/declare/log.ts";
import { certificateMsMin } from "#slices/cluster/api.ts";
import { ConfigError } from "./settings/config.ts";

export interface TlsPair {
  readonly cert: string;
  readonly key: string;
}

export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
}

export interface ServedCertificate {
  readonly pair: TlsPair;
  /** When the current certificate expires, in milliseconds UTC. */
  expiresAt(): number;
  /** Calls `use` with each new certificate. */
  onChange(use: (pair: TlsPair) => void): void;
  /** Reads the files now. Never rejects: errors are logged. */
  reload(): Promise<void>;
  close(): void;
}

export interface ServedCertificateOptions {
  readonly files: CertificateFiles;
  readonly clock: Clock;
  readonly log: Log;
}

const lookEveryMs = 60_000;

/** Reads the certificate and its key. Throws `ConfigError` with the file and the problem. */
export async function openServedCertificate(options: ServedCertificateOptions): Promise<ServedCertificate> {
  const { files, clock, log } = options;
  let pair = await readPair(files);
  let lastProblem = "";
  let lastDaysSaid: number | null = null;
  let stopLooking = () => {};
  const users = new Set<(pair: TlsPair) => void>();

  /** Runs once a day while the certificate is about to expire, and for a new one that is no better. */
  function warnOfExpiry(): void {
    const now = clock.now();
    const days = daysLeft(expiryOf(pair), now);
    if (expiryOf(pair) - now >= certificateMsMin || days === lastDaysSaid) return;
    lastDaysSaid = days;
    const facts = { file: files.cert, daysLeft: days };
    if (days < 0) log("error", "the TLS certificate has expired, so browsers reject this server", facts);
    else log("warn", "the TLS certificate expires soon: renew it", facts);
  }

  async function reload(): Promise<void> {
    try {
      const read = await readPair(files);
      lastProblem = "";
      if (read.cert !== pair.cert || read.key !== pair.key) {
        pair = read;
        lastDaysSaid = null;
        for (const use of users) use(pair);
        const expires = new Date(expiryOf(pair)).toISOString();
        log("info", "using a new TLS certificate", { file: files.cert, expires });
      }
    } catch (error) {
      // During a renewal, the two files don't change at the same moment. So this is logged once and tried again.
      const problem = error instanceof Error ? error.message : String(error);
      if (problem !== lastProblem)
        log("error", "the new TLS certificate can't be used, so the old one stays in use", { problem });
      lastProblem = problem;
    }
    warnOfExpiry();
  }

  function lookAgainLater(): void {
    stopLooking = clock.after(lookEveryMs, () => void reload().then(lookAgainLater));
  }

  warnOfExpiry();
  lookAgainLater();
  return {
    get pair() {
      return pair;
    },
    expiresAt: () => expiryOf(pair),
    onChange: (use) => void users.add(use),
    reload,
    close() {
      stopLooking();
      users.clear();
    },
  };
}

/** Whole days until `expiresAt`. Negative if it has passed. */
export function daysLeft(expiresAt: number, now: number): number {
  return Math.floor((expiresAt - now) / dayMs);
}

/** Reads both files and checks that they belong together. */
async function readPair(files: CertificateFiles): Promise<TlsPair> {
  const cert = await textOf("tls-cert", files.cert);
  const key = await textOf("tls-key", files.key);
  let fits: boolean;
  try {
    fits = new X509Certificate(cert).checkPrivateKey(createPrivateKey(key));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ConfigError(
      `${files.cert} and ${files.key} must contain a certificate and its private key in PEM format: ${reason}.`,
    );
  }
  if (!fits)
    throw new ConfigError(
      `The private key in ${files.key} doesn't belong to the certificate in ${files.cert}.`,
    );
  return { cert, key };
}

async function textOf(setting: string, path: string): Promise<string> {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ConfigError(`Can't read the file for ${setting}: ${reason}.`);
  }
}

/** The first certificate in the file is the server's own. The others lead to the authority. */
function expiryOf({ cert }: Pick<TlsPair, "cert">): number {
  return Date.parse(new X509Certificate(cert).validTo);
}

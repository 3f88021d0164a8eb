/** What this tab remembers while it's away at the provider. Without it, the sign-in can't be finished. */

const storageKey = "lyceum-sso-attempt";

export interface KeptAttempt {
  readonly attemptToken: string;
  readonly providerName: string;
  readonly isLink: boolean;
  /** The path to open afterwards. */
  readonly next: string;
}

export function keepAttempt(attempt: KeptAttempt): void {
  sessionStorage.setItem(storageKey, JSON.stringify(attempt));
}

/** Null if this tab hasn't begun one. */
export function keptAttempt(): KeptAttempt | null {
  return JSON.parse(sessionStorage.getItem(storageKey) ?? "null") as KeptAttempt | null;
}

export function forgetAttempt(): void {
  sessionStorage.removeItem(storageKey);
}

/** Who has turned on push notifications in this browser. Every page loads this, and only then the rest. */

export interface PushOwner {
  readonly personId: string;
  readonly sessionId: string;
  readonly endpoint: string;
}

const storageKey = "lyceum-push";

export function pushOwner(): PushOwner | null {
  try {
    return JSON.parse(localStorage.getItem(storageKey) ?? "null") as PushOwner | null;
  } catch {
    // Browsers that block storage also block service workers.
    return null;
  }
}

export function setPushOwner(owner: PushOwner | null): void {
  if (owner === null) localStorage.removeItem(storageKey);
  else localStorage.setItem(storageKey, JSON.stringify(owner));
}

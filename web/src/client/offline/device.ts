/**
 * Whose data this device keeps. It only has an owner where a service worker runs. Without one, nothing is saved or
 * queued, and the app waits for the network.
 */

import { cacheNames } from "../../app/service-worker/storage.ts";
import { connection, onConnection } from "../connection.ts";
import { Listeners } from "../listeners.ts";

const ownerKey = "lyceum-device-owner";
/** When the kept modules were last updated. */
export const updatedKey = "lyceum-device-updated";

/** Who this page has found to be signed in. Null while they view the school as someone else, undefined at first. */
let signedIn: string | null | undefined;
const listeners = new Listeners();

export function registerServiceWorker(): Promise<ServiceWorkerRegistration> {
  return navigator.serviceWorker.register("/service-worker.js");
}

/** The person who last used the app here and hasn't signed out. */
export function storedOwner(): string | null {
  try {
    return localStorage.getItem(ownerKey);
  } catch {
    // Browsers can block storage.
    return null;
  }
}

/**
 * Like `storedOwner`, but null once this page knows that it shows someone else's data. Then nothing is saved, read from the
 * device or sent.
 */
export function deviceOwner(): string | null {
  const owner = storedOwner();
  return signedIn === undefined || signedIn === owner ? owner : null;
}

/** Whether this page knows that it shows the owner's data. Another tab may have signed them out. */
export function isOwnerHere(): boolean {
  return signedIn !== undefined && deviceOwner() !== null;
}

/** Whether this page shows the school as someone else sees it. */
export function isViewing(): boolean {
  return signedIn === null;
}

/** Call this before a page is drawn. Pass null for a view as someone else. */
export function noteSignedIn(personId: string | null): void {
  signedIn = personId;
  queueMicrotask(listeners.notify);
}

/** Whether the app is working from what it has saved. */
export function isOffline(): boolean {
  return connection() === "lost" && deviceOwner() !== null;
}

/** Removes what was saved for anyone else first. */
export async function claimDevice(personId: string): Promise<void> {
  const earlier = storedOwner();
  if (earlier !== personId) {
    localStorage.removeItem(ownerKey);
    const { reads, files, shared } = cacheNames;
    // Without an earlier owner, shared files are from the person who has just signed in to use them.
    for (const name of earlier === null ? [reads, files] : [reads, files, shared]) await caches.delete(name);
    localStorage.setItem(ownerKey, personId);
  }
  listeners.notify();
}

/** Removes all caches except the app's own files, and stops every tab from saving more. */
export async function releaseDevice(): Promise<void> {
  for (const key of [ownerKey, updatedKey]) localStorage.removeItem(key);
  for (const name of Object.values(cacheNames)) if (name !== cacheNames.app) await caches.delete(name);
}

/** Calls `listener` when the owner or the connection changes. Returns a function that stops. */
export function onDeviceChange(listener: () => void): () => void {
  const unsubscribe = listeners.subscribe(listener);
  const stop = onConnection(listener);
  return () => {
    unsubscribe();
    stop();
  };
}

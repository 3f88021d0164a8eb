/** Removes people's data from the device. */
import { dayMs } from "../../../../src/base/time-units.ts";
import { forgetDraftsAtSignOut } from "../drafts.ts";
import { pause } from "../patience.ts";
import { beginSignOut, finishSignOut } from "../sign-out.ts";
import { deviceOwner, releaseDevice, storedOwner } from "./device.ts";
import { outbox } from "./outbox/outbox.ts";
import { keptModules } from "./saved/kept-modules.ts";

/** How long unsent work waits for someone who was replaced by another account without signing out. */
const abandonedMsMax = 60 * dayMs;

/** On a bad connection, requests hang instead of failing. The sign-in page then tells the school. */
const signOutMsMax = 3_000;

/** Signs out and wipes the device, with or without a network. Then it leaves the page. */
export async function signOut(): Promise<void> {
  beginSignOut();
  const told = Promise.allSettled([finishSignOut(), stopPush()]);
  await Promise.all([forgetPerson(), Promise.race([told, pause(signOutMsMax)])]);
  // Reload, so that nothing of this person stays in memory.
  location.assign("/sign-in");
}

/** Another account's unsent work stays, and stays hidden. */
async function forgetPerson(): Promise<void> {
  const personId = storedOwner();
  // If one store can't be cleared, the others still must be, and the person must still be signed out.
  if (personId !== null)
    await Promise.allSettled([
      releaseDevice(),
      keptModules.removeWhere(() => true),
      outbox.removeWhere((entry) => entry.personId === personId),
      forgetUploads(),
    ]);
  forgetDraftsAtSignOut();
}

export async function removeOldEntries(): Promise<void> {
  const now = Date.now();
  await outbox.removeWhere(({ personId, queuedAt, sentAt }) =>
    personId === deviceOwner()
      ? sentAt !== null && now - sentAt > dayMs
      : sentAt !== null || now - queuedAt > abandonedMsMax,
  );
}

/** Until the school knows of the sign-out, it would go on sending notifications to this device. */
async function stopPush(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration === undefined) return;
  for (const notification of await registration.getNotifications()) notification.close();
  await (await registration.pushManager.getSubscription())?.unsubscribe();
}

/** tus remembers unfinished uploads, with the names of their files. */
async function forgetUploads(): Promise<void> {
  for (const key of Object.keys(localStorage)) if (key.startsWith("tus::")) localStorage.removeItem(key);
}

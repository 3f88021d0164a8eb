/** Removes people's data from the device. */
import { dayMs } from "../../../src/base/time-units.ts";
import { forgetDraftsAtSignOut } from "../drafts.ts";
import { deviceOwner, releaseDevice, storedOwner } from "./device.ts";
import { outbox } from "./outbox/outbox.ts";
import { keptModules } from "./saved/kept-modules.ts";

/** How long unsent work waits for someone who was replaced by another account without signing out. */
const abandonedMsMax = 60 * dayMs;

/** Removes everything of the person who has signed out. Another account's unsent work stays, and stays hidden. */
export async function forgetAtSignOut(): Promise<void> {
  const personId = storedOwner();
  // A part that fails must not keep the others, or the person, from going.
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

/** tus remembers unfinished uploads, with the names of their files. */
async function forgetUploads(): Promise<void> {
  for (const key of Object.keys(localStorage)) if (key.startsWith("tus::")) localStorage.removeItem(key);
}

/** Push notifications in this browser. */
import type { PushMessage } from "../../../../src/shared/push-message.ts";
import { command } from "../../client/client.ts";
import { registerServiceWorker } from "../../client/offline/device.ts";
import { pushOwner, setPushOwner } from "./push-owner.ts";

export interface PushSession {
  readonly personId: string;
  readonly sessionId: string;
}

export function isPushSupported(): boolean {
  return "serviceWorker" in navigator && "PushManager" in window && "Notification" in window;
}

/** Call it right from a click, because browsers only ask for permission then. Returns whether people allowed it. */
export async function turnOnPush(session: PushSession): Promise<boolean> {
  if ((await Notification.requestPermission()) !== "granted") return false;
  await registerServiceWorker();
  await subscribe(session);
  return true;
}

export async function turnOffPush(): Promise<void> {
  await command("notifications.unsubscribeFromPush", {});
  setPushOwner(null);
  const registration = await navigator.serviceWorker.getRegistration();
  await (await registration?.pushManager.getSubscription())?.unsubscribe();
}

/** Subscribes again if people have signed in since, or if the browser has changed its address. */
export async function renewPush(session: PushSession): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration === undefined || Notification.permission !== "granted") return setPushOwner(null);
  const subscription = await registration.pushManager.getSubscription();
  const owner = pushOwner();
  if (owner?.sessionId !== session.sessionId || owner.endpoint !== subscription?.endpoint)
    await subscribe(session);
}

/** Closes the notifications on this device whose subjects were all read, here or on another device. */
export async function closeReadNotifications(unreadSubjectIds: readonly string[]): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  for (const notification of (await registration?.getNotifications()) ?? []) {
    const { subjectIds } = notification.data as PushMessage;
    if (!subjectIds.some((id) => unreadSubjectIds.includes(id))) notification.close();
  }
}

async function subscribe(session: PushSession): Promise<void> {
  const { pushManager } = await navigator.serviceWorker.ready;
  const { publicKey } = await command("notifications.beginPushSubscription", {});
  // A new address, so that nothing that was meant for an earlier session or person arrives here.
  await (await pushManager.getSubscription())?.unsubscribe();
  const subscription = await pushManager.subscribe({
    userVisibleOnly: true,
    applicationServerKey: publicKey,
  });
  const { endpoint } = subscription;
  const { p256dh = "", auth = "" } = subscription.toJSON().keys ?? {};
  await command("notifications.subscribeToPush", { endpoint, p256dh, auth });
  setPushOwner({ ...session, endpoint });
}

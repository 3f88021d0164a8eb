/** Shows push messages, and opens what they are about. */
import type { PushMessage } from "../../../../src/shared/push-message.ts";

export function showNotification(
  { registration }: ServiceWorkerGlobalScope,
  message: PushMessage,
): Promise<void> {
  const { title, body, tag } = message;
  return registration.showNotification(title, { body, tag, icon: "/icons/192.png", data: message });
}

/** Never navigates a tab that is open, because someone may be taking a quiz in it. */
export async function openNotification(
  { clients, location }: ServiceWorkerGlobalScope,
  notification: Notification,
): Promise<void> {
  const { path, notificationId } = notification.data as PushMessage;
  const { href } = new URL(path, location.origin);
  notification.close();
  const shown = (await clients.matchAll({ type: "window" })).find(({ url }) => url === href);
  await Promise.allSettled([
    shown?.focus() ?? clients.openWindow(href),
    notificationId !== null && markRead(notificationId),
  ]);
}

/** If this request fails, the page marks the notification as read when it opens. */
function markRead(notificationId: string): Promise<Response> {
  return fetch("/api/v1/notifications/mark-notifications-read", {
    method: "POST",
    headers: { "content-type": "application/json", "lyceum-session": "cookie" },
    body: JSON.stringify({ notificationIds: [notificationId] }),
  });
}

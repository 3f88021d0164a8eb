/** The service worker. It has its own `tsconfig.json`, because a worker's globals differ from a page's. */
import type { PushMessage } from "../../../src/base/push-message.ts";
import { openNotification, showNotification } from "./notifications.ts";

declare const self: ServiceWorkerGlobalScope;

// It keeps no state, so a new version can take over immediately.
self.addEventListener("install", (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));

self.addEventListener("push", (event) => {
  if (event.data !== null) event.waitUntil(showNotification(self, event.data.json() as PushMessage));
});
self.addEventListener("notificationclick", (event) =>
  event.waitUntil(openNotification(self, event.notification)),
);

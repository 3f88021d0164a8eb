/**
 * The service worker. It never answers calls to the API: pages do that, after they have tried all nodes. It has its own
 * `tsconfig.json`, because a worker's globals differ from a page's.
 */
import type { PushMessage } from "../../../../src/shared/push-message.ts";
import { isOfflinePage, openAsset, openPage } from "./app-files.ts";
import { openNotification, showNotification } from "./notifications.ts";
import { openSavedFile } from "./saved-files.ts";
import { receiveShare } from "./share-target.ts";
import { savedFilesPath, sharePath } from "./storage.ts";

declare const self: ServiceWorkerGlobalScope;

// It only serves what pages have saved, so a new version can take over immediately.
self.addEventListener("install", (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));

self.addEventListener("fetch", (event) => {
  const response = respond(event);
  if (response !== null) event.respondWith(response);
});

/** Null leaves the request to the browser. */
function respond(event: FetchEvent): Promise<Response> | null {
  const { request } = event;
  const url = new URL(request.url);
  // A page that has moved to another node puts that node's origin in front of these, too.
  if (url.pathname.startsWith(savedFilesPath)) return openSavedFile(request, url);
  if (url.origin !== self.location.origin) return null;
  if (request.method === "POST" && url.pathname === sharePath) return receiveShare(request);
  if (request.method !== "GET") return null;
  // A page that is saving the app asks with `force-cache`, and stores the file itself.
  if (url.pathname.startsWith("/assets/")) return request.cache === "force-cache" ? null : openAsset(event);
  return isOfflinePage(request, url) ? openPage(request) : null;
}

self.addEventListener("push", (event) => {
  if (event.data !== null) event.waitUntil(showNotification(self, event.data.json() as PushMessage));
});
self.addEventListener("notificationclick", (event) =>
  event.waitUntil(openNotification(self, event.notification)),
);

/** Opens the app without a network, from what `offline/saved/saved-app.ts` has saved. */
import { isAppPage } from "./app-pages.ts";
import { cacheNames, shellPath } from "./storage.ts";

/** On a bad connection, requests hang instead of failing. */
const pageMsMax = 5_000;

export function isOfflinePage(request: Request, { pathname }: URL): boolean {
  return request.destination === "document" && isAppPage(pathname);
}

/** Asks the server first, so that people get a new release as soon as it's installed. */
export async function openPage(request: Request): Promise<Response> {
  const fresh = fetch(request);
  const late = new Promise<null>((resolve) => setTimeout(resolve, pageMsMax, null));
  const answer = await Promise.race([fresh.catch(() => null), late]);
  if (answer !== null && answer.status < 500) return answer;
  return (await findSaved(shellPath)) ?? fresh;
}

/** These files have a hash in their name, so they never change. Fonts and the like are saved when they're first used. */
export async function openAsset(event: FetchEvent): Promise<Response> {
  const saved = await findSaved(event.request.url);
  if (saved !== undefined) return saved;
  const response = await fetch(event.request);
  // If the device is full, the page still gets its file.
  if (response.status === 200) event.waitUntil(save(event.request.url, response.clone()).catch(() => {}));
  return response;
}

function findSaved(url: string): Promise<Response | undefined> {
  return caches.match(url, { cacheName: cacheNames.app, ignoreVary: true }).catch(() => undefined);
}

async function save(url: string, response: Response): Promise<void> {
  // There is no cache after signing out, and it should stay that way.
  if (await caches.has(cacheNames.app)) await (await caches.open(cacheNames.app)).put(url, response);
  else await response.body?.cancel();
}

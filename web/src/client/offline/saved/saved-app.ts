/** Saves the app's own files, so that the service worker can open it without a network. */

import { cacheNames, shellPath } from "../../../app/service-worker/storage.ts";
import { offline } from "../../client.ts";
import { isOwnerHere } from "../device.ts";

/** Written by `web/service-worker-build.ts`. */
interface AppFiles {
  readonly needed: readonly string[];
  /** Saved when they're first used. */
  readonly optional: readonly string[];
}

const concurrency = 4;

/**
 * Downloads what is missing of the current release. Its HTML comes last, so the earlier release keeps working until the
 * new one is complete. Rejects if the school can't be reached, or if the device is full.
 */
export function saveApp(): Promise<void> {
  return navigator.locks.request(cacheNames.app, async () => {
    const [list, shell] = await Promise.all([download("/app-files.json"), download(shellPath)]);
    const { needed, optional } = (await list.json()) as AppFiles;
    const html = new DOMParser().parseFromString(await shell.clone().text(), "text/html");
    // During an upgrade, the two can come from nodes of different releases.
    const scripts = Array.from(
      html.querySelectorAll("script[src]"),
      (each) => each.getAttribute("src") ?? "",
    );
    if (scripts.length === 0 || !scripts.every((path) => needed.includes(path))) throw offline();
    if (!isOwnerHere()) return;

    const cache = await caches.open(cacheNames.app);
    const saved = new Set((await cache.keys()).map(({ url }) => new URL(url).pathname));
    const wanted = [...needed, ...translationsIn(html)];
    const missing = wanted.filter((path) => !saved.has(path)).values();
    await Promise.all(
      Array.from({ length: concurrency }, async () => {
        for (const path of missing) await cache.put(path, await download(path, "force-cache"));
      }),
    );
    await cache.put(shellPath, shell);
    const current = new Set([shellPath, ...wanted, ...optional]);
    for (const path of saved) if (!current.has(path)) await cache.delete(path);
  });
}

/** The catalog of the language in use. English comes with the code. */
function translationsIn(html: Document): string[] {
  const { language } = new Intl.Locale(document.documentElement.lang);
  const path = html.querySelector(`meta[name="catalog-${language}"]`)?.getAttribute("content");
  return path ? [path] : [];
}

async function download(path: string, cache: RequestCache = "default"): Promise<Response> {
  const response = await fetch(path, { cache, priority: "low" }).catch(() => null);
  if (!response?.ok) throw offline();
  return response;
}

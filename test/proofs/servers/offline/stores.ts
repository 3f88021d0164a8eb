/** Looks into the phone's storage, past the app. The scripts are text, because proofs don't have the browser's types. */
import { setTimeout as sleep } from "node:timers/promises";
import { appDownloadMsMax, type Phone } from "./phone.ts";

const helpers = `
  const result = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const openStore = async (name, mode) =>
    (await result(indexedDB.open(name))).transaction("records", mode).objectStore("records");`;

/** Everything in the caches, in IndexedDB and in local storage, as the name of the store and a key. */
export function storedOnDevice({ page }: Phone): Promise<string[]> {
  return page.evaluate(`(async () => {
    ${helpers}
    const found = Object.keys(localStorage).map((key) => "localStorage " + key);
    for (const name of await caches.keys())
      for (const { url } of await (await caches.open(name)).keys())
        found.push(name + " " + url.slice(location.origin.length));
    for (const { name } of await indexedDB.databases()) {
      const store = await openStore(name, "readonly");
      for (const key of await result(store.getAllKeys())) found.push(name + " " + key);
      store.transaction.db.close();
    }
    return found;
  })()`);
}

/** Replaces each unsent entry by what the function in `change` makes of it. */
export async function changeOutbox({ page }: Phone, change: string): Promise<void> {
  await page.evaluate(`(async () => {
    ${helpers}
    const store = await openStore("lyceum-outbox", "readwrite");
    for (const key of await result(store.getAllKeys())) {
      const entry = await result(store.get(key));
      if (entry.sentAt === null) await result(store.put((${change})(entry), key));
    }
  })()`);
}

export async function untilAppIsSaved({ page }: Phone): Promise<void> {
  const signal = AbortSignal.timeout(appDownloadMsMax);
  while (!(await page.evaluate(`caches.match("/").then(Boolean)`))) await sleep(500, null, { signal });
}

/** The browser's own Temporal. Only a browser without it loads the polyfill. */
export let Temporal: typeof import("temporal-polyfill").Temporal = Reflect.get(globalThis, "Temporal");

/** The app waits for this before it draws. It isn't awaited here, because Safari fails if two imports wait for one module. */
export const temporalLoaded = loadIfMissing();

async function loadIfMissing(): Promise<void> {
  Temporal ??= (await import("temporal-polyfill")).Temporal;
}

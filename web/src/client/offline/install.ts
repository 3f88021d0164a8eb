/** Installing the app. Browsers offer that once, soon after the page has loaded, so this file loads with the frame. */
import { useSyncExternalStore } from "react";
import { Listeners } from "../listeners.ts";

/** Only browsers that are based on Chromium have it. */
interface InstallOffer extends Event {
  prompt(): Promise<unknown>;
}

let offer: InstallOffer | null = null;
const listeners = new Listeners();

addEventListener("beforeinstallprompt", (event) => setOffer(event as InstallOffer));
addEventListener("appinstalled", () => setOffer(null));

/** Opens the browser's own dialog. Null if people have to use the browser's menu. */
export function useInstall(): (() => void) | null {
  const current = useSyncExternalStore(listeners.subscribe, () => offer);
  // An offer can only be used once.
  return current && (() => void current.prompt().finally(() => setOffer(null)));
}

export function isInstalled(): boolean {
  return matchMedia("(display-mode: standalone)").matches;
}

function setOffer(next: InstallOffer | null): void {
  offer = next;
  listeners.notify();
}

/** Connects the frame and its pages to what the device keeps. */
import { useEffect, useState, useSyncExternalStore } from "react";
import type { Me } from "../../app/frame/me.ts";
import {
  claimDevice,
  deviceOwner,
  isOffline,
  noteSignedIn,
  onDeviceChange,
  registerServiceWorker,
} from "./device.ts";
import { keptModules } from "./saved/kept-modules.ts";
import "./install.ts";

/** Makes the signed-in person the device's owner, if its browser can work offline. Used once, in the frame. */
export function useDevice({ person: { id: personId }, view }: Me): void {
  const isViewing = view !== null;
  // Not in an effect, or pages would show the last owner's outbox for a moment.
  useState(() => noteSignedIn(isViewing ? null : personId));
  useEffect(() => {
    if (isViewing) return;
    // Browsers only have service workers on https and on localhost.
    if (!("serviceWorker" in navigator)) return;
    const leaving = new AbortController();
    // If this fails, the app works as it does in a browser without them.
    start(personId, leaving.signal).catch(() => {});
    return () => leaving.abort();
  }, [personId, isViewing]);
}

async function start(personId: string, signal: AbortSignal): Promise<void> {
  // Without a network this can fail, and the worker from an earlier visit is ready all the same.
  registerServiceWorker().catch(() => {});
  await navigator.serviceWorker.ready;
  if (signal.aborted) return;
  if (deviceOwner() !== personId) await keptModules.removeWhere((module) => module.personId !== personId);
  await claimDevice(personId);
  const { catchUp } = await import("./catch-up.ts");
  if (!signal.aborted) catchUp(signal);
}

/** Whether the app is working from what it has saved. */
export function useIsOffline(): boolean {
  return useSyncExternalStore(onDeviceChange, isOffline);
}

/** Whether things can be saved and queued here. */
export function useWorksOffline(): boolean {
  return useSyncExternalStore(onDeviceChange, deviceOwner) !== null;
}

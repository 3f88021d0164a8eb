/** Whether the tutor's panel is open, and for what. */
import { useLocation } from "@tanstack/react-router";
import { useSyncExternalStore } from "react";

/** A request to show the panel. Each new one moves the focus there. */
export interface Opening {
  readonly courseId: string;
  /** The text to ask about, or empty. */
  readonly selection: string;
}

const listeners = new Set<() => void>();
let current: Opening | null = null;

/** Opens the panel. Null closes it. */
export function showPanel(opening: Opening | null): void {
  current = opening;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** The Tutor tab has the conversation itself. */
export function useIsTutorTab(): boolean {
  return useLocation({ select: ({ pathname }) => pathname.endsWith("/tutor") });
}

/** The latest request, or null while the panel is closed. */
export function useOpening(): Opening | null {
  return useSyncExternalStore(subscribe, () => current);
}

/** Whether the tutor's panel is open, and for what. */
import { useLocation } from "@tanstack/react-router";
import { useSyncExternalStore } from "react";
import { Listeners } from "../../../client/listeners.ts";

/** A request to show the panel. Each new one moves the focus there. */
export interface Opening {
  readonly courseId: string;
  /** The text to ask about, or empty. */
  readonly selection: string;
  /** On a page with several buttons for the tutor: the one that gets the focus back. */
  readonly openerId?: string;
}

const listeners = new Listeners();
let current: Opening | null = null;

/** Opens the panel. Null closes it. */
export function showPanel(opening: Opening | null): void {
  current = opening;
  listeners.notify();
}

/** Closes the panel, and moves the focus back to the button that opened it. */
export function closePanel(): void {
  const { openerId = "ask-tutor" } = current ?? {};
  showPanel(null);
  document.getElementById(openerId)?.focus();
}

/** The Tutor tab has the conversation itself. */
export function useIsTutorTab(): boolean {
  return useLocation({ select: ({ pathname }) => pathname.endsWith("/tutor") });
}

/** The latest request, or null while the panel is closed. */
export function useOpening(): Opening | null {
  return useSyncExternalStore(listeners.subscribe, () => current);
}

/** Where the tutor's panel opens. It's part of the frame, so it stays while people follow a citation. */
import { useLocation, useParams } from "@tanstack/react-router";
import { useEffect, useSyncExternalStore } from "react";
import { lazyPart } from "../../lazy-part.ts";

/** A request to show the panel. Each new one moves the focus there. */
export interface Opening {
  readonly courseId: string;
  /** The text to ask about, or empty. */
  readonly selection: string;
}

const Panel = lazyPart(async () => (await import("./panel.tsx")).Panel);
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

export function TutorDock() {
  const opening = useSyncExternalStore(subscribe, () => current);
  const { courseId } = useParams({ strict: false });
  const isTab = useIsTutorTab();
  useEffect(() => () => showPanel(null), [courseId]);
  if (opening === null || opening.courseId !== courseId || isTab) return null;
  return <Panel opening={opening} />;
}

/** Where the tutor's panel opens. It's part of the frame, so it stays while people follow a citation. */
import { useParams } from "@tanstack/react-router";
import { useEffect } from "react";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { showPanel, useIsTutorTab, useOpening } from "./opening.ts";

const Panel = lazyPart(async () => (await import("./panel.tsx")).Panel);

export function TutorDock() {
  const opening = useOpening();
  const { courseId } = useParams({ strict: false });
  const isTab = useIsTutorTab();
  useEffect(() => () => showPanel(null), [courseId]);
  if (opening === null || opening.courseId !== courseId || isTab) return null;
  return <Panel opening={opening} />;
}

/** Buttons that open the tutor's panel. They load with many pages, so they ask the server nothing. */
import { useEffect, useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import type { Course } from "../../../client/contract.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { labelOf } from "../../../ui/text.ts";
import { showPanel, useIsTutorTab } from "./opening.ts";
import "./ask-button.css";

const selectionLengthMax = limitOf("tutor.askLlm", "selection");

export interface AskTutorProps {
  readonly course: Course | undefined;
  /** Also offers a button next to text that people select on the page. */
  readonly followsSelection?: boolean;
}

export function AskTutor({ course, followsSelection = false }: AskTutorProps) {
  const { view } = useMe();
  const isTab = useIsTutorTab();
  if (course === undefined || view !== null || isTab || !isOpen(course)) return null;
  if (course.myRole !== "student" && !course.mayTeach) return null;
  const open = (selection: string) => showPanel({ courseId: course.courseId, selection });
  return (
    <>
      <Button id="ask-tutor" icon="tutor" onPress={() => open(selected()?.text ?? "")}>
        {labelOf("tutor.ask")}
      </Button>
      {followsSelection && <AskAboutSelection onAsk={open} />}
    </>
  );
}

/** Opens the tutor with the question as the text to ask about. */
export function AskAbout({
  courseId,
  about,
  id = "ask-tutor",
  look = "plain",
}: Readonly<{ courseId: string; about: string; id?: string; look?: "plain" | "quiet" }>) {
  const selection = about.slice(0, selectionLengthMax).toWellFormed();
  return (
    <Button look={look} id={id} icon="tutor" onPress={() => showPanel({ courseId, selection, openerId: id })}>
      {labelOf("tutor.ask")}
    </Button>
  );
}

function AskAboutSelection({ onAsk }: { readonly onAsk: (selection: string) => void }) {
  const [found, setFound] = useState<ReturnType<typeof selected>>(null);
  useEffect(() => {
    const life = new AbortController();
    for (const event of ["selectionchange", "scroll"])
      document.addEventListener(event, () => setFound(selected()), { capture: true, signal: life.signal });
    return () => life.abort();
  }, []);
  if (found === null) return null;
  const { left, width, bottom } = found.box;
  return (
    <div
      className="ask-selection"
      style={{ left: `clamp(6rem, ${left + width / 2}px, 100vw - 6rem)`, top: bottom }}
    >
      <Button
        look="primary"
        icon="tutor"
        preventFocusOnPress
        onPress={() => {
          getSelection()?.removeAllRanges();
          onAsk(found.text);
        }}
      >
        {labelOf("tutor.askAbout")}
      </Button>
    </div>
  );
}

/** The text that is selected on the page itself, and where it is. */
function selected() {
  const selection = getSelection();
  if (selection === null || selection.isCollapsed) return null;
  const range = selection.getRangeAt(0);
  const text = selection.toString().trim().slice(0, selectionLengthMax).toWellFormed();
  const isOnPage = document.getElementById("main")?.contains(range.commonAncestorContainer) === true;
  return isOnPage && text !== "" ? { text, box: range.getBoundingClientRect() } : null;
}

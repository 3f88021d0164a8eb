/** All questions of an open attempt at a glance, and the button that submits it. */

import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { listText } from "../../../ui/list-text.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { useIsUnclear } from "../../question-bank/inputs/math.tsx";
import { lacksNumber } from "../../question-bank/inputs/typed.tsx";
import type { Entry } from "./answer-queue.ts";
import { anchorOf } from "./attempt-elements.tsx";
import type { OpenQuestionProps, Sitting } from "./sitting.ts";
import { tab } from "./this-tab.ts";

export const overviewId = "quiz-overview";

/** Scrolls to a card, and takes the keyboard along. */
export function jumpTo(id: string): void {
  const card = document.getElementById(id);
  card?.scrollIntoView();
  card?.focus({ preventScroll: true });
}

interface OverviewProps {
  readonly sitting: Sitting;
  readonly questions: readonly OpenQuestionProps["question"][];
  readonly entries: readonly Entry[];
  readonly isUploading: boolean;
}

export function Overview({ sitting, questions, entries, isUploading }: OverviewProps) {
  const { attemptId, queue, setSubmitting } = sitting;
  const [isAsking, setAsking] = useState(false);
  const submitAttempt = useCommand("quizzes.submitAttempt");
  const isUnclear = useIsUnclear(questions.map(({ item }) => item));
  async function submit(key: string) {
    // People can submit without a refused answer, once they've been told.
    const unsaved = (await queue.flush()).find(
      ({ state }, at) => state !== "saved" && entries[at]?.state !== "refused",
    );
    if (unsaved !== undefined) throw unsaved.error;
    setSubmitting(true);
    try {
      await submitAttempt.run({ attemptId, tab }, key);
    } catch (error) {
      setSubmitting(false);
      throw error;
    }
  }
  function ask() {
    void queue.flush();
    setAsking(true);
  }
  function warning(
    about: "Unanswered" | "Unreadable" | "Unclear" | "Flagged" | "Unsaved",
    applies: (entry: Entry) => boolean,
  ) {
    const numbers = entries.filter(applies).map(({ answer }) => answer.position + 1);
    const title = text(`take.submit${about}`, {
      count: numbers.length,
      numbers: listText(numbers.map(String)),
    });
    return numbers.length > 0 && <Notice tone="warm" title={title} />;
  }
  return (
    <nav
      id={overviewId}
      tabIndex={-1}
      className="card stack take-overview"
      aria-label={text("take.questions")}
    >
      <ol>
        {entries.map((entry) => (
          <Jump key={entry.answer.position} entry={entry} />
        ))}
      </ol>
      <Button look="primary" onPress={ask}>
        {text("take.submit")}
      </Button>
      <ConfirmDialog
        title={text("take.submitTitle")}
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        confirmLabel={text("take.submit")}
        cancelLabel={text("take.keepWorking")}
        onConfirm={submit}
      >
        <p>{text("take.submitHint")}</p>
        {warning("Unanswered", ({ answer }) => answer.response === null)}
        {warning("Unreadable", ({ answer }) => {
          const item = questions[answer.position]?.item;
          return item !== undefined && lacksNumber(item, answer.response?.text ?? "");
        })}
        {isAsking && warning("Unclear", ({ answer }) => isUnclear(answer.position, answer.response))}
        {warning("Flagged", ({ answer }) => answer.isFlagged)}
        {warning("Unsaved", ({ state }) => state === "waiting" || state === "refused")}
        {isUploading && <Notice tone="warm" title={text("take.uploading")} />}
      </ConfirmDialog>
    </nav>
  );
}

function Jump({ entry: { answer, state } }: { readonly entry: Entry }) {
  const number = answer.position + 1;
  const isAnswered = answer.response !== null;
  const label = [
    text("take.question", { number }),
    text(isAnswered ? `take.state.${state}` : "take.unanswered"),
    answer.isFlagged && text("take.flagged"),
  ]
    .filter(Boolean)
    .join(", ");
  return (
    <li>
      <button
        type="button"
        aria-label={label}
        title={label}
        data-state={isAnswered ? state : undefined}
        data-flagged={answer.isFlagged}
        onClick={() => jumpTo(anchorOf(answer.position))}
      >
        {number}
      </button>
    </li>
  );
}

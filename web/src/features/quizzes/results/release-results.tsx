/** Says what students can see now, and lets instructors release the rest. */

import { useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import type { ReleaseProps } from "../../../shared/feature.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { hasAttempts, type Quiz, useQuiz } from "../quiz/quiz-context.ts";
import { reviewTimesOf } from "../quiz/review-times.ts";
import "./messages.ts";

const parts = [
  ["grade", "reviewGrade"],
  ["answers", "reviewAnswers"],
  ["solutions", "reviewSolutions"],
] as const;

export function Release() {
  const quiz = useQuiz();
  const { isReleased, keysWaitFor } = quiz;
  // Fixed while the dialog is open, so that a colleague's release doesn't turn it into its opposite.
  const [asked, ask] = useState<"release" | "unrelease" | null>(null);
  if (!hasAttempts(quiz)) return null;
  const { shown, possible } = partsOf(quiz);
  const action = asked ?? (isReleased ? "unrelease" : "release");
  return (
    <div className="row row-apart">
      <p className="soft" role="status">
        {text("results.seeNow", { what: text(`results.part.${shown}`) })}{" "}
        {keysWaitFor &&
          (keysWaitFor.until === null
            ? text("results.keysWait", { title: keysWaitFor.title })
            : text("results.keysWaitUntil", {
                title: keysWaitFor.title,
                date: dateTimeText(keysWaitFor.until),
              }))}
      </p>
      {quiz.mayManage && (isReleased || possible !== shown) && (
        <Button onPress={() => ask(action)}>{text(`results.${action}`)}</Button>
      )}
      {asked !== null && <ReleaseDialog quiz={quiz} action={asked} onClose={() => ask(null)} />}
    </div>
  );
}

/** For the gradebook, which only knows the quiz's id. */
export function ReleaseQuiz({ activityId: quizId, fallback, onClose }: ReleaseProps) {
  const { data: quiz, error } = useRead("quizzes.getQuiz", { quizId });
  if (quiz === undefined) return <ErrorNotice error={error} />;
  const { shown, possible } = partsOf(quiz);
  if (!hasAttempts(quiz) || quiz.isReleased || shown === possible) return fallback;
  return <ReleaseDialog quiz={quiz} action="release" onClose={onClose} />;
}

/** How much students see now, and how much a release would show. */
function partsOf({ settings, review }: Quiz) {
  const times = reviewTimesOf(settings);
  const shown = parts.findLast(([part]) => review[part])?.[0] ?? "nothing";
  const possible = parts.findLast(([, setting]) => times[setting] !== "never")?.[0] ?? "nothing";
  return { shown, possible } as const;
}

interface ReleaseDialogProps {
  readonly quiz: Quiz;
  readonly action: "release" | "unrelease";
  readonly onClose: () => void;
}

function ReleaseDialog({ quiz, action, onClose }: ReleaseDialogProps) {
  const { quizId, counts } = quiz;
  const release = useCommand("quizzes.releaseResults");
  const { possible } = partsOf(quiz);
  const waiting = counts === null ? 0 : Math.max(counts.students - counts.submitted, counts.inProgress);
  return (
    <ConfirmDialog
      title={text(`results.${action}.title`)}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text(`results.${action}`)}
      cancelLabel={text("cancel")}
      onConfirm={async (key) => void (await release.run({ quizId, released: action === "release" }, key))}
    >
      <p>{text(`results.${action}.hint`, { what: text(`results.part.${possible}`) })}</p>
      {action === "release" && waiting > 0 && (
        <Notice tone="warm">{text("results.notDone", { count: waiting })}</Notice>
      )}
    </ConfirmDialog>
  );
}

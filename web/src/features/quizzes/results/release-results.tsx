/** Says what students can see now, and lets instructors release the rest. */

import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { hasAttempts, useQuiz } from "../quiz/quiz-context.ts";
import { reviewTimesOf } from "../quiz/review-times.ts";

const parts = [
  ["grade", "reviewGrade"],
  ["answers", "reviewAnswers"],
  ["solutions", "reviewSolutions"],
] as const;

export function Release() {
  const quiz = useQuiz();
  const { quizId, review, counts, isReleased, keysWaitFor } = quiz;
  const release = useCommand("quizzes.releaseResults");
  // Fixed while the dialog is open, so that a colleague's release doesn't turn it into its opposite.
  const [asked, ask] = useState<"release" | "unrelease" | null>(null);
  if (counts === null || !hasAttempts(quiz)) return null;
  const times = reviewTimesOf(quiz.settings);
  const shown = parts.findLast(([part]) => review[part])?.[0] ?? "nothing";
  const possible = parts.findLast(([, setting]) => times[setting] !== "never")?.[0] ?? "nothing";
  const action = asked ?? (isReleased ? "unrelease" : "release");
  const waiting = Math.max(counts.students - counts.submitted, counts.inProgress);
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
      <ConfirmDialog
        title={text(`results.${action}.title`)}
        isOpen={asked !== null}
        isLive
        onClose={() => ask(null)}
        confirmLabel={text(`results.${action}`)}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => void (await release.run({ quizId, released: action === "release" }, key))}
      >
        <p>{text(`results.${action}.hint`, { what: text(`results.part.${possible}`) })}</p>
        {action === "release" && waiting > 0 && (
          <Notice tone="warm">{text("results.notDone", { count: waiting })}</Notice>
        )}
      </ConfirmDialog>
    </div>
  );
}

/** Says what students can see now, and lets instructors release the rest. */

import { useState } from "react";
import { runCommand, useRead } from "../../../client/data.ts";
import type { ReleaseProps } from "../../../shared/feature.ts";
import { ReleaseDialog } from "../../../shared/work/release-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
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
  // While grades wait, the page's header has the button. This one is for answers and solutions.
  const gradesWait =
    (useRead("activities.getActivity", { activityId: quiz.quizId }).data?.counts?.toRelease ?? 0) > 0;
  if (!hasAttempts(quiz)) return null;
  const { shown, possible } = partsOf(quiz);
  return (
    <div className="row row-apart">
      <p className="grow soft" role="status">
        {text("results.seeNow", { what: text(`results.part.${shown}`) })}{" "}
        {keysWaitFor &&
          (keysWaitFor.until === null
            ? text("results.keysWait", { title: keysWaitFor.title })
            : text("results.keysWaitUntil", {
                title: keysWaitFor.title,
                date: dateTimeText(keysWaitFor.until),
              }))}
      </p>
      {quiz.mayManage && isReleased && (
        <Button onPress={() => ask("unrelease")}>{text("results.unrelease")}</Button>
      )}
      {quiz.mayManage && possible !== shown && !gradesWait && (
        <Button onPress={() => ask("release")}>
          {text(shown === "nothing" ? "results.release" : "results.releaseKeys")}
        </Button>
      )}
      {asked === "release" && <ReleaseResults quiz={quiz} onClose={() => ask(null)} />}
      {asked === "unrelease" && <UndoRelease quiz={quiz} onClose={() => ask(null)} />}
    </div>
  );
}

/** For the page's next step and the gradebook, which only know the quiz's id. */
export function ReleaseQuiz({ activityId: quizId, fallback, onClose }: ReleaseProps) {
  const { data: quiz, error } = useRead("quizzes.getQuiz", { quizId });
  if (quiz === undefined) return <ErrorNotice error={error} />;
  const { shown, possible } = partsOf(quiz);
  // These buttons are about grades. Once students see those, only the quiz's own page releases more.
  if (!hasAttempts(quiz) || shown !== "nothing" || possible === "nothing") return fallback;
  return <ReleaseResults quiz={quiz} onClose={onClose} />;
}

/** How much students see now, and how much a release would show. */
function partsOf({ settings, review }: Quiz) {
  const times = reviewTimesOf(settings);
  const shown = parts.findLast(([part]) => review[part])?.[0] ?? "nothing";
  const possible = parts.findLast(([, setting]) => times[setting] !== "never")?.[0] ?? "nothing";
  return { shown, possible } as const;
}

interface DialogProps {
  readonly quiz: Quiz;
  readonly onClose: () => void;
}

function ReleaseResults({ quiz, onClose }: DialogProps) {
  const { quizId, counts, keysUsableIn } = quiz;
  const { shown, possible } = partsOf(quiz);
  const waiting = counts === null ? 0 : Math.max(counts.students - counts.submitted, counts.inProgress);
  // If students have their grades already, the answers are all that is left to release.
  const [showsKeys, setShowsKeys] = useState(shown !== "nothing");
  const holdsKeys = keysUsableIn !== null && !showsKeys;
  async function release(key: string) {
    await runCommand("quizzes.releaseResults", { quizId, released: true, holdsKeys }, key);
    toast(text("results.released"));
  }
  return (
    <ReleaseDialog
      activityId={quizId}
      title={shown === "nothing" ? undefined : text("results.releaseKeysTitle")}
      onRelease={release}
      onClose={onClose}
    >
      <p>
        {holdsKeys
          ? text("results.release.holdsKeys", { title: keysUsableIn })
          : text("results.release.hint", { what: text(`results.part.${possible}`) })}
      </p>
      {keysUsableIn !== null && shown === "nothing" && (
        <Checkbox isSelected={showsKeys} onChange={setShowsKeys} isKept={false}>
          {text("results.release.showsKeys")}
        </Checkbox>
      )}
      {keysUsableIn !== null && showsKeys && (
        <Notice tone="warm">{text("results.release.keysUsable", { title: keysUsableIn })}</Notice>
      )}
      {waiting > 0 && <Notice tone="warm">{text("results.notDone", { count: waiting })}</Notice>}
    </ReleaseDialog>
  );
}

function UndoRelease({ quiz: { quizId }, onClose }: DialogProps) {
  return (
    <ConfirmDialog
      title={text("results.unrelease.title")}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text("results.unrelease")}
      cancelLabel={text("cancel")}
      onConfirm={async (key) =>
        void (await runCommand("quizzes.releaseResults", { quizId, released: false }, key))
      }
    >
      <p>{text("results.unrelease.hint")}</p>
    </ConfirmDialog>
  );
}

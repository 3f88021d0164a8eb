/** A warning in the dialog that confirms a release: some grades don't include their tests' scores, or their tests haven't finished. */
import { useRead } from "../../client/data.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { unappliedCount } from "./unapplied.ts";
import "./messages.ts";

export function BeforeRelease({ assignmentId }: { readonly assignmentId: string }) {
  const {
    scores = [],
    gradesWithoutTests = 0,
    hasTwoGraders,
  } = useRead("autograders.listTestScores", { assignmentId }).data ?? {};
  const graded = scores.filter(({ grade, isGradedByHand }) => grade !== null && !isGradedByHand);
  const unapplied = unappliedCount(scores);
  const unscored = graded.filter(({ score, isDone }) => score === null || !isDone).length;
  const outdated = graded.filter(({ isOutdated }) => isOutdated).length;
  return (
    <>
      {gradesWithoutTests > 0 && (
        <Notice tone="warm">
          {text(hasTwoGraders ? "scores.agreedWithout" : "scores.withoutTests", {
            count: gradesWithoutTests,
          })}
        </Notice>
      )}
      {unapplied > 0 && <Notice tone="warm">{text("scores.unapplied", { count: unapplied })}</Notice>}
      {outdated > 0 && <Notice tone="warm">{text("scores.outdated", { count: outdated })}</Notice>}
      {unscored > 0 && <Notice tone="warm">{text("scores.unscored", { count: unscored })}</Notice>}
    </>
  );
}

/** For a rubric that leaves points to tests: their score, and the points that a grader can give in its place. */
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { pointsOf } from "../../../shared/grading/chosen-levels.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { useKeptState } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

/** Saved points can be from an earlier rubric, which left more or fewer to the tests. */
function savedText({ work: { grade, attempt } }: SubmissionToGrade, max: number): string {
  const given = grade?.attempt === attempt ? grade.testsByHand : null;
  return given === null ? "" : String(Math.round((100 * given.points * max) / (given.pointsMax || 1)) / 100);
}

/** What is typed in the draft called `name`. `points` is undefined if the score counts, and null if they aren't valid. */
export function useTestsByHand(name: string, found: SubmissionToGrade) {
  const max = found.rubric?.testPoints ?? 0;
  const [changed, setTyped] = useKeptState<string | null>({
    name,
    field: "testPoints",
    initial: null,
    parse: (kept) => (typeof kept === "string" ? kept : null),
  });
  const isOffered = max > 0 && (found.grading.workflow === "single" || found.gradesGiven === 2);
  const typed = isOffered ? (changed ?? savedText(found, max)) : "";
  return { max, isOffered, typed, setTyped, points: typed.trim() === "" ? undefined : pointsOf(typed, max) };
}

interface TestPointsProps {
  readonly score: number | null;
  readonly byHand: ReturnType<typeof useTestsByHand>;
  readonly onChange: (typed: string) => void;
}

export function TestPoints({ score, byHand: { max, isOffered, typed, points }, onChange }: TestPointsProps) {
  return (
    <div className="stack-tight test-points">
      {isOffered && (
        <TextField
          label={text("grading.testsByHand")}
          hint={text("grading.testsByHandHint", { max: pointsText(max) })}
          inputMode="decimal"
          autoComplete="off"
          isKept={false}
          value={typed}
          onChange={onChange}
          validationBehavior="aria"
          validate={() => (points === null ? text("grading.pointsWrong", { max: pointsText(max) }) : null)}
        />
      )}
      {points === undefined &&
        (score === null ? (
          <Notice tone="warm">{text("grading.rubricWithoutTests")}</Notice>
        ) : (
          <p className="soft">{text("grading.rubricWithTests", { points: pointsText(score) })}</p>
        ))}
    </div>
  );
}

/** The attempts of a submission: a grader opens one, and can make it the one that counts. */
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import "../../../shared/attachments/messages.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { attemptPointsText } from "./attempt-grades.tsx";

interface ChooseAttemptProps {
  readonly found: SubmissionToGrade;
  readonly onOpen: (attempt: number) => void;
}

export function ChooseAttempt({ found: { work, memberPoints }, onOpen }: ChooseAttemptProps) {
  const choose = useCommand("assignments.chooseAttempt");
  const { submissionId, version, grade } = work;
  if (work.attempts.length < 2) return null;
  const pointsOf = (attempt: number) => grade?.attempts.find((each) => each.attempt === attempt);
  const options = work.attempts.toReversed().map(({ attempt, late, fileCount }) => {
    const points = pointsOf(attempt);
    const label = inOneLine(
      text("grading.attempt", { count: attempt }),
      fileCount > 0 && text("attach.count", { count: fileCount }),
      late && text("grading.late"),
      points !== undefined && attemptPointsText(points),
      grade?.countedAttempt === attempt && text(grade.isChosen ? "attempts.chosen" : "attempts.counts"),
    );
    return { value: String(attempt), label };
  });
  const button = (attempt: number | null, label: string) => (
    <Button
      isPending={choose.isPending}
      onPress={() => void choose.run({ submissionId, version, attempt }).catch(() => undefined)}
    >
      {label}
    </Button>
  );
  const isOtherCounted = grade !== null && grade.countedAttempt !== work.attempt;
  // A member's own points can make another attempt their best.
  const exceptions = memberPoints.flatMap(({ studentId, name, countedAttempt: attempt }) =>
    attempt === null || attempt === grade?.countedAttempt ? [] : { studentId, name, attempt },
  );
  const canChoose = (isOtherCounted || exceptions.length > 0) && pointsOf(work.attempt) !== undefined;
  return (
    <div className="stack-tight">
      <Select
        label={text("attempts.title")}
        options={options}
        value={String(work.attempt)}
        onChange={(attempt) => onOpen(Number(attempt))}
      />
      {isOtherCounted && (
        <p className="soft">{text("attempts.otherCounts", { attempt: grade.countedAttempt })}</p>
      )}
      {exceptions.map(({ studentId, name, attempt }) => (
        <Notice key={studentId} tone="warm">
          {text("attempts.countsForMember", { name, attempt })}
        </Notice>
      ))}
      <IfOpen>
        <div className="row">
          {canChoose && button(work.attempt, text("attempts.choose"))}
          {grade?.isChosen && button(null, text("attempts.undoChoice"))}
        </div>
      </IfOpen>
      <ErrorNotice error={choose.error} />
    </div>
  );
}

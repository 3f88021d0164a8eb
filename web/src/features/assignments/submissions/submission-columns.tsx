/** The columns of the list of submissions. */
import type { SubmissionListLine } from "../../../client/contract.ts";
import { StepsLine } from "../../../shared/grading/grade-steps.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { submissionColumn } from "../../../shared/grading/submission-column.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { Avatar, Badge, DateTime, type Tone } from "../../../ui/elements.tsx";
import type { Column } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";
import "../../../shared/grading/team-messages.ts";

const toneOf: Readonly<Partial<Record<SubmissionListLine["state"], Tone>>> = {
  submitted: "warm",
  one_grade: "warm",
  to_agree: "warm",
  graded: "accent",
  released: "good",
  entered: "good",
};

/** The most grades that can be released at the same time. */
const chosenMax = 200;

/** The column with the checkboxes. */
export function choosing({
  chosenIds,
  onChange,
}: {
  readonly chosenIds: ReadonlySet<string>;
  readonly onChange: (chosen: ReadonlySet<string>) => void;
}): Column<SubmissionListLine> {
  return {
    title: text("grading.choose"),
    cell: ({ submissionId, state, studentName }) =>
      submissionId === null || (state !== "graded" && state !== "released") ? null : (
        <input
          type="checkbox"
          aria-label={text("grading.chooseOne", { name: studentName })}
          checked={chosenIds.has(submissionId)}
          disabled={!chosenIds.has(submissionId) && chosenIds.size >= chosenMax}
          onChange={({ currentTarget }) => {
            const next = new Set(chosenIds);
            if (currentTarget.checked) next.add(submissionId);
            else next.delete(submissionId);
            onChange(next);
          }}
        />
      ),
  };
}

/** The columns that every grader sees. */
export function columnsOf({
  courseId,
  assignmentId,
  hidesNames,
}: {
  readonly courseId: string;
  readonly assignmentId: string;
  readonly hidesNames: boolean;
}): readonly Column<SubmissionListLine>[] {
  return [
    {
      title: text("grading.student"),
      isLead: true,
      cell: ({ studentId, studentName, isEnrolled, members }) => (
        <span className="row student-cell">
          <Avatar name={studentName} />
          <span>
            {hidesNames || !isEnrolled ? (
              studentName
            ) : (
              <StudentName personId={studentId} name={studentName} />
            )}
            {members > 1 && <span className="faint"> {text("grading.members", { count: members - 1 })}</span>}
            {!isEnrolled && <span className="faint"> {text("grading.left")}</span>}
          </span>
        </span>
      ),
    },
    submissionColumn({ courseId, assignmentId }, ({ studentName }) => studentName),
    {
      title: text("grading.when"),
      cell: ({ receivedAt, isLate }) =>
        receivedAt === null ? (
          "–"
        ) : (
          <span className="row">
            <DateTime at={receivedAt} />
            {isLate && <Badge tone="danger">{text("grading.late")}</Badge>}
          </span>
        ),
    },
    {
      title: text("status"),
      cell: ({ state, hasRegradeRequest, isRegrade, isOverridden }) => (
        <span className="row">
          <Badge {...(toneOf[state] ? { tone: toneOf[state] } : {})}>
            {text(isRegrade && state === "submitted" ? "grading.regrade" : `grading.state.${state}`)}
          </Badge>
          {hasRegradeRequest && <Badge tone="danger">{text("grading.filter.regrade_request")}</Badge>}
          {isOverridden && <Badge tone="warm">{text("grading.overriddenInGradebook")}</Badge>}
        </span>
      ),
    },
    {
      title: text("grading.points"),
      align: "end",
      cell: ({ points, pointsMax, steps, members, studentName }) => (
        <div>
          <span className="number one-line">
            {points === null
              ? "–"
              : text("grading.pointsOf", { points: pointsText(points), max: pointsText(pointsMax) })}
          </span>
          <StepsLine steps={steps} />
          {points !== null && members > 1 && (
            <p className="faint">{text("grading.pointsFor", { name: studentName })}</p>
          )}
        </div>
      ),
    },
  ];
}

/** The column with the button to submit for a student. */
export function submitting(onPress: (line: SubmissionListLine) => void): Column<SubmissionListLine> {
  return {
    title: text("forStudent.column"),
    align: "end",
    cell: (line) =>
      line.isEnrolled ? (
        <IconButton
          icon="upload"
          label={text("forStudent.title", { name: line.studentName })}
          onPress={() => onPress(line)}
        />
      ) : null,
  };
}

/** The results of a submission, for its student and for graders. */
import Anser from "anser";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useMe } from "../../app/frame/me.ts";
import type { Assignment, MySubmission, TestResult } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { IfOpen, useIsOpen } from "../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { text } from "../../ui/text.ts";
import { AskAbout } from "../tutor/chat/ask-button.tsx";
import { labelsOf } from "./difference.ts";
import { ChooseMainFile } from "./main-file.tsx";
import { RunView } from "./test-run.tsx";

/**
 * The question to the tutor about a failed test. It names the assignment, so that the tutor follows that assignment's rules for
 * hints.
 */
function failureText(title: string, { name, difference, output }: TestResult): string {
  const details = (["input", "expected", "actual"] as const).flatMap((part) =>
    difference === null ? [] : `${text(labelsOf(difference)[part])}: ${difference[part].slice(0, 300)}`,
  );
  return [text("tests.askTutor", { title, name }), ...details, Anser.ansiToText(output.text).slice(-600)]
    .join("\n")
    .trim();
}

type Submission = NonNullable<MySubmission["submission"]>;

interface MyResultsProps {
  readonly assignment: Assignment;
  readonly runsPerDay: number | null;
  /** Null until the student has submitted. */
  readonly submission: Submission | null;
}

export function MyResults({ assignment, runsPerDay, submission }: MyResultsProps) {
  if (submission !== null) return <Submitted assignment={assignment} submission={submission} />;
  return (
    <p className="soft">
      {text("tests.willBeTested")} {runsPerDay !== null && text("tests.perDay", { count: runsPerDay })}
    </p>
  );
}

function Submitted({
  assignment,
  submission: { submissionId, attempts },
}: {
  readonly assignment: Assignment;
  readonly submission: Submission;
}) {
  const { courseId, title, timeZone } = assignment;
  const found = useRead("autograders.getTestResults", { submissionId });
  const isOpenCourse = useIsOpen();
  const mayAsk = useMe().view === null && isOpenCourse;
  return (
    <Loaded of={found}>
      {({ run, runsLeft, nextRunAt }) =>
        run && (
          <div className="stack-tight">
            <h3>
              {attempts.length > 1
                ? text("tests.resultsOf", { attempt: attempts[0]?.attempt ?? 1 })
                : text("tests.results")}
            </h3>
            <RunView
              run={run}
              isStaff={false}
              help={(test, at) =>
                mayAsk && (
                  <AskAbout id={`ask-test-${at}`} courseId={courseId} about={failureText(title, test)} />
                )
              }
            />
            {mayAsk && run.mainChoices.length > 0 && attempts[0] && (
              <ChooseMainFile
                choices={run.mainChoices}
                submissionId={submissionId}
                attempt={attempts[0].attempt}
              />
            )}
            {runsLeft !== null && (
              <p className="soft">
                {nextRunAt === null
                  ? text("tests.runsLeft", { count: runsLeft })
                  : text("tests.nextRun", { when: dateTimeIn(nextRunAt, timeZone) })}
              </p>
            )}
          </div>
        )
      }
    </Loaded>
  );
}

/** An earlier attempt's results, which load when the student opens them. */
export function AttemptResults(key: { readonly submissionId: string; readonly attempt: number }) {
  const [enabled, setEnabled] = useState(false);
  const found = useRead("autograders.getTestResults", key, { enabled });
  return (
    <details onToggle={({ currentTarget }) => setEnabled(currentTarget.open)}>
      <summary>{text("tests.results")}</summary>
      {enabled && (
        <Loaded of={found}>
          {({ run }) =>
            run === null ? (
              <p className="soft">{text("tests.notTested")}</p>
            ) : (
              <RunView run={run} isStaff={false} />
            )
          }
        </Loaded>
      )}
    </details>
  );
}

export function GraderResults({
  submissionId,
  attempt,
  isReplaced,
}: {
  readonly submissionId: string;
  readonly attempt: number;
  /** Whether a rubric replaces the score. */
  readonly isReplaced: boolean;
}) {
  const found = useRead("autograders.getTestResults", { submissionId, attempt });
  return (
    <Loaded of={found}>
      {({ run }) =>
        run && (
          <section className="stack-tight" aria-label={text("tests.results")}>
            <RunView run={run} isStaff isFolded />
            {isReplaced && <p className="soft">{text("tests.withRubric")}</p>}
            {run.mainChoices.length > 0 && (
              <IfOpen>
                <ChooseMainFile choices={run.mainChoices} submissionId={submissionId} attempt={attempt} />
              </IfOpen>
            )}
          </section>
        )
      }
    </Loaded>
  );
}

/** The steps of grading with AI, from reading the answers to the release. */
import type { ReactNode } from "react";
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ModelNotice } from "../../language-models/get-course-model.tsx";
import { AcceptProposals } from "../decisions/accept-proposals.tsx";
import { Agreement } from "./agreement.tsx";
import { AnswerList } from "./answer-list.tsx";
import { StartStep } from "./start-step.tsx";
import { answerPath, isByWording, type Line, queueOf, type Task } from "./task.ts";
import { TaskFrame } from "./task-frame.tsx";
import { EditNotes } from "./update-notes.tsx";

export function TaskPage() {
  return (
    <TaskFrame>
      {(task) =>
        task.byHandBecause !== null ? (
          <Notice title={text(`ai.byHand.${task.byHandBecause}`)}>
            <p>{text("ai.byHandHint")}</p>
          </Notice>
        ) : (
          <>
            <Steps task={task} />
            {task.unread < task.answers.length && <AnswerList task={task} />}
          </>
        )
      }
    </TaskFrame>
  );
}

const names = ["grade", "calibrate", "review", "release"] as const;
type Name = (typeof names)[number];

/** Where the page shows each step of the server. */
const places: Partial<Record<NonNullable<Task["step"]>, Name>> = {
  prepare: "grade",
  calibrate: "calibrate",
  propose: "review",
};

interface Step {
  /** A skipped step wasn't needed, because everything was graded without it. */
  readonly state: "open" | "done" | "skipped";
  readonly isShown: boolean;
  body(isNext: boolean): ReactNode;
}

function Steps({ task }: { readonly task: Task }) {
  const { reason } =
    useRead("language-models.getCourseModel", { courseId: task.courseId, ability: "grade" }).data ?? {};
  const hasModel = reason === null;
  const isUntrusted = reason === "failed_test" || reason === "untested";
  const { answers, groups, examples, examplesNeeded, unread, handwriting } = task;
  const count = (...states: Line["state"][]) => answers.filter(({ state }) => states.includes(state)).length;
  const [trial] = task.trials;
  const toPropose = count("open", "outdated", "unread");
  const toReview = count("flagged", "proposed");
  const isGraded = toPropose + toReview === 0;
  const hasExamples = examples >= examplesNeeded;
  // A check with a model that may no longer grade has to be repeated without it.
  const isChecked = task.isCalibrated && !(isUntrusted && trial?.model);
  const hasPassed = isChecked && trial?.verdict === "passed";
  const hasFailed = isChecked && !hasPassed;
  const hasProposals = answers.some(({ state, runId }) => state !== "graded" && runId !== null);
  // A step that is running or was stopped isn't done, whatever an earlier run achieved.
  const unfinished = task.job !== null || (task.problem !== null && !isGraded) ? task.step : null;
  const isPrepared = task.isSorted && unread === 0 && unfinished !== "prepare";
  const link = (answerId: string | undefined, isNext: boolean, label: string) =>
    answerId !== undefined && (
      <PlaceLink look={isNext ? "primary" : "plain"} href={answerPath(task, answerId)}>
        {label}
      </PlaceLink>
    );

  const steps: Record<Name, Step> = {
    grade: {
      state: isGraded || (isPrepared && (hasProposals || (hasExamples && !hasFailed))) ? "done" : "open",
      isShown: !isGraded && !hasProposals,
      body: (isNext) => (
        <>
          {hasModel || handwriting !== null ? (
            <p className="soft">{text("ai.canDo", { needed: examplesNeeded })}</p>
          ) : (
            <ModelNotice
              courseId={task.courseId}
              ability="grade"
              without={text("ai.canDoWithoutModel", { needed: examplesNeeded })}
            />
          )}
          {isPrepared ? (
            <>
              <p className="soft">
                {text("ai.groups", {
                  count: groups.length,
                  answers: groups.flatMap(({ answerIds }) => answerIds).length,
                })}{" "}
                {examples + toPropose <= examplesNeeded && !hasExamples && text("ai.tooFew")}
              </p>
              <div className="row">
                {link(queueOf(task)[0], isNext, text("ai.gradeNext"))}
                <span className="faint">
                  {text("ai.gradedOf", { done: count("graded"), total: answers.length })}
                </span>
              </div>
              {handwriting !== null && handwriting.toRead > 0 && (
                <details>
                  <summary className="soft">{text("ai.hand.notRead", { count: handwriting.toRead })}</summary>
                  <div className="stack">
                    <StartStep
                      task={task}
                      step="prepare"
                      isPrimary={false}
                      label={text("ai.hand.readAgain")}
                    />
                  </div>
                </details>
              )}
            </>
          ) : handwriting !== null ? (
            <StartStep
              task={task}
              step="prepare"
              isPrimary
              label={text("ai.hand.prepare", { count: handwriting.toRead })}
            />
          ) : (
            <>
              <p className="soft">{text("ai.prepareHint")}</p>
              {!task.hasRubric && <p className="soft">{text("ai.noRubric")}</p>}
              <StartStep
                task={task}
                step="prepare"
                isPrimary
                label={text("ai.prepare", { count: unread || answers.length })}
              />
            </>
          )}
        </>
      ),
    },
    calibrate: {
      state: hasPassed && unfinished !== "calibrate" ? "done" : toPropose === 0 ? "skipped" : "open",
      isShown: hasExamples && toPropose > 0,
      body: (isNext) => (
        <>
          <p className="soft">{text("ai.calibrateHint")}</p>
          {unfinished !== "calibrate" && <Agreement task={task} />}
          <StartStep
            task={task}
            step="calibrate"
            isPrimary={isNext}
            label={text(trial === undefined ? "ai.calibrate" : "ai.calibrateAgain")}
            withoutModel={text(handwriting === null ? "ai.byNeighbors" : "ai.hand.noProposals")}
          >
            <EditNotes task={task} />
          </StartStep>
        </>
      ),
    },
    review: {
      state: !isGraded ? "open" : hasPassed ? "done" : "skipped",
      isShown: (hasPassed && !isGraded) || hasProposals,
      body: (isNext) => (
        <>
          {hasPassed && (toPropose > 0 || unfinished === "propose") && (
            <p className="soft">
              {trial.model ? text("ai.proposeByModel", { model: trial.model }) : text("ai.proposeHint")}
            </p>
          )}
          {(hasProposals || toPropose === 0) && (
            <>
              <p className="soft">
                {text(
                  handwriting !== null
                    ? "ai.hand.review"
                    : isByWording(task)
                      ? "ai.reviewByWording"
                      : "ai.reviewHint",
                  {
                    count: count("flagged"),
                  },
                )}{" "}
                {task.showsGrades && text("ai.shownAtOnce")}
              </p>
              <div className="row">
                {link(queueOf(task)[0], isNext && toPropose === 0, text("ai.review"))}
                {handwriting === null && <AcceptProposals task={task} />}
              </div>
            </>
          )}
          {hasPassed && (
            <StartStep
              task={task}
              step="propose"
              isPrimary={isNext && toPropose > 0}
              label={toPropose > 0 ? text("ai.propose", { count: toPropose }) : text("ai.proposeAgain")}
            />
          )}
        </>
      ),
    },
    release: {
      state: "open",
      isShown: false,
      body: () => (
        <>
          <p className="soft">{text(task.showsGrades ? "ai.releasedHint" : "ai.releaseHint")}</p>
          <div>
            <PlaceLink look="primary" href={task.path}>
              {text("ai.release")}
            </PlaceLink>
          </div>
        </>
      ),
    },
  };
  // Releasing a quiz that already shows grades would only give its correct answers away.
  const titleOf = (name: Name) =>
    text(name === "release" && task.showsGrades ? "ai.step.see" : `ai.step.${name}`);
  const next = names.find((name) => steps[name].state === "open");

  return (
    <ol className="ai-steps">
      {names.map((name, at) => {
        const { state, body } = steps[name];
        const isDone = state === "done";
        const isShown = name === next || steps[name].isShown || (unfinished && places[unfinished]) === name;
        return (
          <li key={name} aria-current={name === next ? "step" : undefined} data-done={isDone}>
            <span className="ai-step-sign" aria-hidden="true">
              {isDone ? <Icon name="check" /> : at + 1}
            </span>
            <div className="stack-tight">
              <h2>
                {titleOf(name)} {isDone && <span className="visually-hidden">{text("ai.done")}</span>}
              </h2>
              {isShown && <div className="stack">{body(name === next)}</div>}
              {!isShown && name === "calibrate" && hasExamples && (
                <details>
                  <summary className="soft">{text("ai.showStep")}</summary>
                  <div className="stack">{body(false)}</div>
                </details>
              )}
              {name === "calibrate" && state === "open" && isPrepared && !hasExamples && (
                <p className="faint">{text("ai.gradeHint", { count: examplesNeeded - examples })}</p>
              )}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

/** The steps of grading with AI, from reading the answers to the release. */
import type { ReactNode } from "react";
import { PlaceLink } from "../../materials/material/place-link.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { useText } from "../../ui/text.ts";
import { AcceptProposals } from "../decisions/accept-proposals.tsx";
import { Agreement } from "./agreement.tsx";
import { AnswerList } from "./answer-list.tsx";
import { StartStep } from "./start-step.tsx";
import { answerPath, isByWording, type Line, queueOf, type Task } from "./task.ts";
import { TaskFrame } from "./task-frame.tsx";
import { EditNotes } from "./update-notes.tsx";

export function TaskPage() {
  const text = useText();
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

const names = ["prepare", "grade", "calibrate", "propose", "review", "release"] as const;

interface Step {
  readonly isDone: boolean;
  /** Whether there is something to see or do, even if it isn't the next step. */
  readonly isOpen: boolean;
  body(isNext: boolean): ReactNode;
}

function Steps({ task }: { readonly task: Task }) {
  const text = useText();
  const { answers, examples, examplesNeeded, isCalibrated, unread } = task;
  const count = (...states: Line["state"][]) => answers.filter(({ state }) => states.includes(state)).length;
  const model = task.trials[0]?.model;
  const running = task.job === null ? null : task.step;
  const toPropose = count("open", "outdated", "unread");
  const toReview = count("flagged", "proposed");
  const hasExamples = examples >= examplesNeeded;
  const isPrepared = task.isSorted && unread === 0 && running !== "prepare";
  const link = (answerId: string | undefined, isNext: boolean, label: string) =>
    answerId !== undefined && (
      <PlaceLink look={isNext ? "primary" : "plain"} href={answerPath(task, answerId)}>
        {label}
      </PlaceLink>
    );

  const steps: Record<(typeof names)[number], Step> = {
    prepare: {
      isDone: isPrepared,
      isOpen: false,
      body: () => (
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
      ),
    },
    grade: {
      isDone: hasExamples || toPropose === 0,
      isOpen: false,
      body: () => (
        <>
          <p className="soft">
            {text(examples + toPropose > examplesNeeded ? "ai.gradeHint" : "ai.tooFew", {
              needed: examplesNeeded,
            })}
          </p>
          <div className="row">
            {link(task.gradeFirst[0], true, text("ai.gradeNext"))}
            <span className="faint">
              {text("ai.gradedOf", { done: examples, total: Math.min(examplesNeeded, examples + toPropose) })}
            </span>
          </div>
        </>
      ),
    },
    calibrate: {
      isDone: isCalibrated || toPropose === 0,
      isOpen: hasExamples && (toPropose > 0 || task.step === "calibrate"),
      body: (isNext) => (
        <>
          <p className="soft">{text("ai.calibrateHint")}</p>
          {running !== "calibrate" && <Agreement task={task} />}
          <StartStep
            task={task}
            step="calibrate"
            isPrimary={isNext}
            label={text(task.trials.length === 0 ? "ai.calibrate" : "ai.calibrateAgain")}
            withoutModel={text("ai.byNeighbors")}
          >
            <EditNotes task={task} />
            {link(task.gradeFirst[0], false, text("ai.gradeMore"))}
          </StartStep>
        </>
      ),
    },
    propose: {
      isDone: toPropose === 0,
      isOpen: running === "propose" || (task.step === "propose" && task.problem !== null),
      body: (isNext) => (
        <>
          <p className="soft">{model ? text("ai.proposeByModel", { model }) : text("ai.proposeHint")}</p>
          <StartStep
            task={task}
            step="propose"
            isPrimary={isNext}
            label={isNext ? text("ai.propose", { count: toPropose }) : text("ai.proposeAgain")}
          />
        </>
      ),
    },
    review: {
      isDone: toPropose + toReview === 0,
      isOpen: count("proposed") > 0,
      body: (isNext) => (
        <>
          <p className="soft">
            {text(isByWording(task) ? "ai.reviewByWording" : "ai.reviewHint", { count: count("flagged") })}{" "}
            {task.showsGrades && text("ai.shownAtOnce")}
          </p>
          <div className="row">
            {link(queueOf(task)[0], isNext, text("ai.review"))}
            <AcceptProposals task={task} />
          </div>
        </>
      ),
    },
    release: {
      isDone: false,
      isOpen: false,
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
  const titleOf = (name: (typeof names)[number]) =>
    text(name === "release" && task.showsGrades ? "ai.step.see" : `ai.step.${name}`);
  const next = names.find((name) => !steps[name].isDone);
  const canRepeat = (name: string) =>
    (name === "calibrate" && hasExamples) || (name === "propose" && isCalibrated && toReview > 0);

  return (
    <ol className="ai-steps">
      {names.map((name, at) => {
        const { isDone, isOpen, body } = steps[name];
        const isShown = name === next || isOpen;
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
              {!isShown && canRepeat(name) && (
                <details>
                  <summary className="soft">{text("ai.showStep")}</summary>
                  <div className="stack">{body(false)}</div>
                </details>
              )}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

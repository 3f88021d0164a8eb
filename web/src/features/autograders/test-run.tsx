/** The results of one run: each test, and how the output differs from the expected one. */
import type { ReactNode } from "react";
import type { TestResult, TestRun } from "../../client/contract.ts";
import { pointsText } from "../../shared/grading/points-text.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Badge } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { comparedLines, labelsOf, type TestDifference } from "./difference.ts";
import { LeftOut } from "./main-file.tsx";
import { Output } from "./test-output.tsx";
import "./autograders.css";
import "./messages.ts";

interface RunViewProps {
  readonly run: TestRun;
  readonly isStaff: boolean;
  /** Only shows the score until someone opens it, so that the grading form stays in view. */
  readonly isFolded?: boolean;
  /** What a student can do about a failed test. */
  readonly help?: (test: TestResult, at: number) => ReactNode;
}

export function RunView(props: RunViewProps) {
  const { run, isFolded } = props;
  if (isFolded && run.state === "done" && run.failure === null)
    return (
      <details>
        <summary className="item-title">{scoreText(run)}</summary>
        <Details {...props} />
      </details>
    );
  return (
    <div className="stack-tight">
      <div role="status">
        <Summary {...props} />
      </div>
      <Details {...props} />
    </div>
  );
}

function Details({ run, isStaff, help }: RunViewProps) {
  const { tests, failure } = run;
  const firstFailed = tests.findIndex(({ isPassed }) => isPassed === false);
  return (
    <div className="stack-tight">
      {run.mainFile !== null && <p className="soft">{text("tests.ran", { file: run.mainFile })}</p>}
      <LeftOut leftOut={run.leftOut} />
      <Output {...run.output} />
      {tests.length > 0 && (
        <ul className="test-list" data-outdated={run.state !== "done" || undefined}>
          {tests.map((test, at) => (
            <li key={`${test.name} ${tests.slice(0, at).length}`}>
              <OneTest test={test} isStaff={isStaff} isOpen={at === firstFailed || test.isPassed === null}>
                {test.isPassed === false && help?.(test, at)}
              </OneTest>
            </li>
          ))}
        </ul>
      )}
      {run.hasHiddenTests && <p className="soft">{text("tests.moreHidden")}</p>}
      {run.log !== "" && run.state === "done" && (
        <details open={failure !== null}>
          <summary>{text("tests.log")}</summary>
          <Output text={run.log} isMarkdown={false} />
        </details>
      )}
    </div>
  );
}

function Summary({ run, isStaff }: RunViewProps) {
  const { state, place, failure } = run;
  if (run.isWithheld) return <Notice>{text("tests.withheld")}</Notice>;
  if (state === "paused")
    return <Notice tone="warm">{text(isStaff ? "tests.pausedForStaff" : "tests.paused")}</Notice>;
  if (state !== "done")
    return (
      <p className="row test-waiting">
        <Icon name="clock" />
        {place === null
          ? text(state === "running" ? "tests.running" : "tests.waiting")
          : text("tests.place", { place })}
      </p>
    );
  if (failure !== null)
    return (
      <Notice tone="warm" title={text(`tests.failure.${failure}`)}>
        {failure === "files" && <p>{run.problem}</p>}
        {failure === "main_file" && (
          <p>{text(isStaff ? "tests.mainFileForStaff" : "tests.mainFileForStudent")}</p>
        )}
        {failure !== "files" && failure !== "main_file" && !isStaff && (
          <p>
            {text("tests.noZero")} {failure !== "build" && text("tests.mayBeYours")}
          </p>
        )}
      </Notice>
    );
  return <p className="item-title">{scoreText(run)}</p>;
}

function scoreText({ score, tests, hasHiddenTests }: TestRun): string {
  const checked = tests.filter(({ isPassed }) => isPassed !== null);
  const max = tests.reduce((sum, { pointsMax }) => sum + (pointsMax ?? 0), 0);
  const points = score === null ? "" : pointsText(score);
  const parts = [
    checked.length > 0 &&
      text("tests.passedCount", {
        passed: checked.filter(({ isPassed }) => isPassed).length,
        count: checked.length,
      }),
    score !== null &&
      (max > 0 && !hasHiddenTests
        ? text("tests.scoreOf", { points, max: pointsText(max) })
        : text(hasHiddenTests ? "tests.scoreWithHidden" : "tests.scoreIs", { points })),
  ];
  return parts.filter(Boolean).join(" · ") || text("tests.finished");
}

interface OneTestProps {
  readonly test: TestResult;
  readonly isStaff: boolean;
  readonly isOpen: boolean;
  readonly children: ReactNode;
}

function OneTest({ test, isStaff, isOpen, children }: OneTestProps) {
  const { isPassed, points, pointsMax, failure, output, difference, visibility } = test;
  const head = (
    <>
      {isPassed !== null && (
        <span
          className="test-state"
          data-passed={isPassed}
          role="img"
          aria-label={text(isPassed ? "tests.passed" : "tests.failed")}
        >
          <Icon name={isPassed ? "check" : "close"} />
        </span>
      )}
      <div className="grow test-name">
        {test.nameMarkdown === undefined ? test.name : <Markdown source={test.nameMarkdown} />}{" "}
        {isStaff && visibility !== "visible" && <Badge>{text(`tests.visibility.${visibility}`)}</Badge>}
      </div>
      {points !== null && (
        <span className="number faint" dir="ltr">
          {[points, pointsMax ?? []].flat().map(pointsText).join(" / ")}
        </span>
      )}
    </>
  );
  if (output.text === "" && difference === null) return <div className="test-head">{head}</div>;
  return (
    <details open={isOpen}>
      <summary className="test-head">
        {head}
        <Icon name="down" />
      </summary>
      <div className="test-body stack-tight">
        {failure !== null && <p>{text(`tests.failure.${failure}`)}</p>}
        {difference !== null && <Difference {...difference} />}
        <Output {...output} />
        <div>{children}</div>
      </div>
    </details>
  );
}

/** Both outputs in full, next to each other, with the lines that only one of them has highlighted. */
function Difference(difference: TestDifference) {
  const { input } = difference;
  const labels = labelsOf(difference);
  const compared = comparedLines(difference);
  const side = (name: "expected" | "actual", Changed: "ins" | "del") => {
    const lines = compared[name];
    return (
      <div>
        <p className="faint">{text(labels[name])}</p>
        <pre className="test-output" dir="ltr">
          {lines.length === 0 && <i>{text(labels.nothing)}</i>}
          {lines.map(({ line, isChanged, number }) => (
            <span key={number} className="test-line" data-number={number}>
              {isChanged ? <Changed>{line || " "}</Changed> : line || " "}
            </span>
          ))}
        </pre>
      </div>
    );
  };
  return (
    <>
      {input !== "" && (
        <div>
          <p className="faint">{text(labels.input)}</p>
          <Output text={input} isMarkdown={false} />
        </div>
      )}
      <div className="test-pair">
        {side("expected", "ins")}
        {side("actual", "del")}
      </div>
    </>
  );
}

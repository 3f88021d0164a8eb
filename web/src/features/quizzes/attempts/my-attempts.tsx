/** A student's attempts on the page of a quiz, and the button that starts or continues one. */
import { Link, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { pointsText } from "../../../shared/numbers.ts";
import { Button } from "../../../ui/button.tsx";
import { DateTime, dateTimeText } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { type FieldProps, formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { OpenExamBrowser, QuitExamBrowser } from "../exams/exam-browser.tsx";
import { timeLimitText } from "../quiz/rules-text.ts";
import { tab } from "./this-tab.ts";
import "./messages.ts";

const form = formFor("quizzes.startAttempt", ["password"]);

type Mine = ReadOutput<"quizzes.getMyAttempts">;
type QuizAddress = Readonly<Record<"courseId" | "quizId", string>>;

const takePath = "/courses/$courseId/quizzes/$quizId/take/$attemptId";
const reviewPath = "/courses/$courseId/quizzes/$quizId/attempts/$attemptId";

export function MyAttempts(place: QuizAddress) {
  const mine = useRead("quizzes.getMyAttempts", { quizId: place.quizId });
  return (
    <Loaded of={mine} lines={1}>
      {(data) => <Attempts place={place} mine={data} />}
    </Loaded>
  );
}

function Attempts({ place, mine }: { readonly place: QuizAddress; readonly mine: Mine }) {
  const [isStarting, setStarting] = useState(false);
  const { attempts, obstacle, unmet } = mine;
  const open = attempts.find(({ submittedAt }) => submittedAt === null);
  const { start, isPending, error } = useStartAttempt(place);
  const isOver = !open && obstacle !== null && obstacle !== "quiz_not_open";
  // Starting only asks for confirmation if there is a time limit or a password.
  const asksFirst = mine.rules.timeLimitMinutes !== null || mine.needsPassword;
  return (
    <div className="stack">
      {!isOver && unmet === "school_network" && <Notice tone="warm">{text("take.needsNetwork")}</Notice>}
      {!isOver && unmet === "exam_browser" && <OpenExamBrowser quizId={place.quizId} />}
      <div>
        {open?.ranOutOfTime && <p className="soft">{text("take.submitting")}</p>}
        {open && !open.ranOutOfTime && unmet === null && (
          <Link
            to={takePath}
            params={{ ...place, attemptId: open.attemptId }}
            className="button"
            data-look="primary"
          >
            {text("take.continue")}
          </Link>
        )}
        {!open && obstacle !== null && <p className="soft">{text(`take.${obstacle}`)}</p>}
        {!open && obstacle === null && unmet === null && (
          <Button
            look="primary"
            isPending={isPending}
            onPress={() => (asksFirst ? setStarting(true) : void start().catch(() => {}))}
          >
            {text(attempts.length === 0 ? "take.start" : "take.startAgain")}
          </Button>
        )}
      </div>
      <ErrorNotice error={error} />
      {attempts.length > 0 && (
        <ul className="list" aria-label={text("take.attempts")}>
          {attempts.map((attempt) => (
            <li key={attempt.attemptId}>
              <div className="grow">
                <Link
                  className="item-title"
                  to={attempt.submittedAt === null ? takePath : reviewPath}
                  params={{ ...place, attemptId: attempt.attemptId }}
                >
                  {text("take.attempt", { number: attempt.number })}
                </Link>
                <p className="faint">
                  <DateTime at={attempt.submittedAt ?? attempt.startedAt} />
                </p>
              </div>
              {!(attempt === open && open.ranOutOfTime) && (
                <span className="number">{outcomeText(attempt)}</span>
              )}
            </li>
          ))}
        </ul>
      )}
      <QuitExamBrowser quizId={place.quizId} />
      {isStarting && <StartDialog place={place} mine={mine} onClose={() => setStarting(false)} />}
    </div>
  );
}

function useStartAttempt(place: QuizAddress) {
  const navigate = useNavigate();
  const { run, isPending, error } = useCommand("quizzes.startAttempt");
  async function start(password = "", key?: string) {
    const { attemptId } = await run({ quizId: place.quizId, tab, password }, key);
    await navigate({ to: takePath, params: { ...place, attemptId } });
  }
  return { start, isPending, error };
}

function StartDialog({
  place,
  mine: { rules, needsPassword },
  onClose,
}: {
  readonly place: QuizAddress;
  readonly mine: Mine;
  readonly onClose: () => void;
}) {
  const { start } = useStartAttempt(place);
  return (
    <FormDialog
      form={form}
      title={text("take.startTitle")}
      onClose={onClose}
      submitLabel={text("take.start")}
      draft={null}
      onSubmit={({ password }, key) => start(password, key)}
    >
      <p className="notice-title">{timeLimitText(rules)}</p>
      <p>
        {text("take.startSaved")} {rules.timeLimitMinutes !== null && text("take.startTimed")}
      </p>
      {rules.closesAt !== null && rules.timeLimitMinutes !== null && (
        <p>{text("take.startCloses", { date: dateTimeText(rules.closesAt) })}</p>
      )}
      {needsPassword && <PasswordField {...form.field("password")} autoFocus />}
    </FormDialog>
  );
}

/** The quiz's password. It's declared as a one-time code, so that the browser doesn't fill in or replace the account's password. */
export function PasswordField(props: FieldProps & { readonly autoFocus?: boolean }) {
  return (
    <TextField
      {...props}
      type="password"
      label={text("take.password")}
      autoComplete="one-time-code"
      isRequired
    />
  );
}

/** An attempt's points, or why there are none. */
export function outcomeText({
  submittedAt,
  showsGrade,
  points,
  pointsMax,
}: Mine["attempts"][number]): string {
  if (submittedAt === null) return text("take.inProgress");
  if (points === null) return text(showsGrade ? "take.ungraded" : "take.gradeHidden");
  return text("take.pointsOf", { points: pointsText(points), count: pointsMax });
}

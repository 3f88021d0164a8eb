/** Taking a quiz. All questions load together, so that students can go on without a connection. */
import { useQuery } from "@tanstack/react-query";
import { Navigate, useParams } from "@tanstack/react-router";
import { useLayoutEffect, useMemo, useState, useSyncExternalStore } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { readQuery } from "../../../client/data.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { dateTimeText, PageHead } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { inOneLine } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import { ExamTools, StaffMessages } from "../exams/during-exam.tsx";
import { timeLimitText } from "../quiz/rules-text.ts";
import { BackToQuiz } from "./attempt-elements.tsx";
import { PasswordField } from "./my-attempts.tsx";
import { OpenQuestion } from "./save-answer.tsx";
import type { Sitting } from "./sitting.ts";
import { jumpTo, Overview, overviewId } from "./submit-attempt.tsx";
import { queueOf, tab } from "./this-tab.ts";
import { type AttemptClock, Timer } from "./timer.tsx";

const form = formFor("quizzes.resumeAttempt", ["password"]);

export function AttemptPage() {
  const params = useParams({ from: "/frame/column/courses/$courseId/quizzes/$quizId/take/$attemptId" });
  const { attemptId } = params;
  // Nothing is cached between visits: the attempt may have been on another device.
  const status = useQuery({ ...readQuery("quizzes.getAttemptStatus", { attemptId, tab }), gcTime: 0 });
  const { data, dataUpdatedAt, refetch } = status;
  const clock = useMemo<AttemptClock>(
    () => ({
      endsAt: data?.endsAt ?? null,
      now: () => Date.now() - dataUpdatedAt + (data?.now ?? 0),
      check: () => void refetch(),
    }),
    [data, dataUpdatedAt, refetch],
  );
  if (data?.state === "submitted" || data?.state === "time_up")
    return <Navigate to="/courses/$courseId/quizzes/$quizId/attempts/$attemptId" params={params} replace />;
  return (
    <Loaded of={status}>
      {({ title, state, rules, endsAt, needsPassword, needsProctor, isMonitored, messages }) => (
        <>
          <PageHead
            key={state}
            title={title}
            path={<BackToQuiz {...params} />}
            lead={
              <p className="soft">
                {inOneLine(
                  (endsAt === null || rules.timeLimitMinutes !== null) && timeLimitText(rules),
                  endsAt !== null && text("take.due", { date: dateTimeText(endsAt) }),
                )}
              </p>
            }
          />
          <div className="stack">
            {state === "open" && <StaffMessages messages={messages} />}
            {state === "open" && isMonitored && <ExamTools {...params} title={title} />}
            {state === "open" ? (
              <OpenAttempt key={attemptId} attemptId={attemptId} clock={clock} />
            ) : (
              <Elsewhere attemptId={attemptId} needsPassword={needsPassword} needsProctor={needsProctor} />
            )}
          </div>
        </>
      )}
    </Loaded>
  );
}

function Elsewhere({
  attemptId,
  needsPassword,
  needsProctor,
}: {
  readonly needsProctor: boolean;
  readonly attemptId: string;
  readonly needsPassword: boolean;
}) {
  return (
    <div className="card prose">
      <Form form={form} draft={null} given={{ attemptId, tab }}>
        {({ isPending }) => (
          <>
            <div role="alert" className="stack-tight">
              <h2>{text("take.elsewhere")}</h2>
              <p>{text(needsProctor ? "take.needsProctor" : "take.elsewhereHint")}</p>
            </div>
            {needsProctor ? (
              <TextField
                {...form.field("password")}
                label={text("take.moveCode")}
                autoComplete="one-time-code"
                isRequired
              />
            ) : (
              needsPassword && <PasswordField {...form.field("password")} />
            )}
            <div>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("take.moveHere")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </div>
  );
}

type OpenProps = Pick<Sitting, "attemptId" | "clock">;

function OpenAttempt(props: OpenProps) {
  // Every command reloads the page's reads, and a submitted attempt would refuse this one.
  const [isSubmitting, setSubmitting] = useState(false);
  // Not live, or the server would build all questions again after each answer.
  const paper = useQuery({
    ...readQuery(
      "quizzes.getAttempt",
      { attemptId: props.attemptId, tab },
      { live: false, enabled: !isSubmitting },
    ),
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
  return (
    <Loaded of={paper}>{(data) => <Paper {...props} paper={data} setSubmitting={setSubmitting} />}</Loaded>
  );
}

function Paper({
  attemptId,
  clock,
  paper,
  setSubmitting,
}: OpenProps & Pick<Sitting, "setSubmitting"> & { readonly paper: ReadOutput<"quizzes.getAttempt"> }) {
  const { instructions, scoring, questions, images } = paper;
  const queue = queueOf(attemptId);
  const entries = useSyncExternalStore(queue.subscribe, queue.entries);
  useLayoutEffect(() => queue.adopt(questions), [queue, questions]);
  const [uploading, setUploading] = useState(0);
  const sitting = useMemo(
    () => ({ attemptId, clock, queue, scoring, images, setUploading, setSubmitting }),
    [attemptId, clock, queue, scoring, images, setSubmitting],
  );
  const answered = entries.filter(({ answer }) => answer.response !== null).length;
  const waiting = entries.filter(({ state }) => state === "waiting").length;
  return (
    <div className="stack">
      <div className="take-bar">
        <div className="row row-apart">
          <Button look="link" onPress={() => jumpTo(overviewId)}>
            {text("take.progress", { answered, total: questions.length })}
          </Button>
          {clock.endsAt !== null && <Timer clock={clock} endsAt={clock.endsAt} />}
        </div>
        <p role="status" className="take-waiting">
          {waiting > 0 && text("take.waiting", { count: waiting })}
        </p>
      </div>
      <div className="split">
        <div className="stack">
          {instructions !== "" && (
            <details>
              <summary>{text("take.instructions")}</summary>
              <Markdown source={instructions} />
            </details>
          )}
          {questions.map((question) => {
            const entry = entries[question.position];
            return (
              entry && (
                <OpenQuestion key={question.position} sitting={sitting} question={question} entry={entry} />
              )
            );
          })}
        </div>
        <Overview sitting={sitting} questions={questions} entries={entries} isUploading={uploading > 0} />
      </div>
    </div>
  );
}

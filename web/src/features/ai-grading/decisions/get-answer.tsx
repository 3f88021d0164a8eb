/** One answer with its evidence highlighted, next to the form that decides its grade. */
import { useParams, useRouter, useSearch } from "@tanstack/react-router";
import { type ReactNode, useEffect, useState } from "react";
import { read } from "../../../client/client.ts";
import { refresh, useRead } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { usePagingKeys } from "../../../shared/grading/keys.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { PageTitle, Skeleton } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import {
  answerPath,
  firstOfGroups,
  groupsPath,
  type OpenAnswer,
  queueOf,
  type Task,
  taskPath,
} from "../task/task.ts";
import { AnswerPictures } from "./answer-pictures.tsx";
import { DecideGrade } from "./decide-grade.tsx";
import { Group } from "./grade-group.tsx";
import "../messages.ts";
import "../../../shared/files/reader.css";
import "../ai-grading.css";

export function AnswerPage() {
  const { taskId = "", answerId = "" } = useParams({ strict: false });
  const task = useRead("ai-grading.getTask", { taskId });
  const found = useRead("ai-grading.getAnswer", { taskId, answerId });
  const error = found.error ?? task.error;
  if (task.data !== undefined && found.data !== undefined)
    return <Desk key={answerId} task={task.data} found={found.data} />;
  return (
    <div className="page">
      {error === null ? (
        <Skeleton lines={6} />
      ) : (
        <ErrorNotice error={error} onRetry={() => void Promise.all([task.refetch(), found.refetch()])} />
      )}
    </div>
  );
}

function Desk({ task, found }: { readonly task: Task; readonly found: OpenAnswer }) {
  const { history } = useRouter();
  const isOpenCourse = useIsOpen();
  const [conflict, setConflict] = useState<unknown>(null);
  const [others, setOthers] = useState<readonly string[]>([]);
  const [examplesBefore] = useState(task.examples);
  // On a phone, the button that led here was far below the answer.
  useEffect(() => {
    scrollTo(0, 0);
  }, []);
  const { answerId, label, version, runId } = found.answer;
  const isHandwritten = task.handwriting !== null;
  // People who came to grade groups stay with those.
  const isGrouping = useSearch({ strict: false }).groups === true;
  const waitingIn = isGrouping ? firstOfGroups : queueOf;
  const overview = isGrouping ? groupsPath(task) : taskPath(task);
  const waiting = waitingIn(task);
  const disagreeing = task.disagreements.map(({ answer }) => answer.answerId);
  const queue =
    [waiting, disagreeing].find((ids) => ids.includes(answerId)) ?? task.answers.map((each) => each.answerId);
  const at = queue.indexOf(answerId);
  const [previous, next] = [queue[at - 1], queue[at + 1]];
  const open = (id: string | undefined) =>
    history.push(id === undefined ? overview : answerPath(task, id, isGrouping));

  async function goOn() {
    const after = await read("ai-grading.getTask", { taskId: task.taskId });
    // As soon as enough examples are graded to check the AI, go back to the overview, which offers that check.
    const canNowCheck =
      !isGrouping && examplesBefore < task.examplesNeeded && after.examples >= task.examplesNeeded;
    const left = queue === waiting && !canNowCheck ? waitingIn(after) : [];
    open(queue.slice(at + 1).find((id) => left.includes(id)) ?? left[0]);
    void refresh();
  }

  const goTo = (id: string | undefined) => (id === undefined ? null : () => open(id));
  usePagingKeys(goTo(previous), goTo(next));

  return (
    <div className="grade-page">
      <header className="reader-head">
        <PlaceLink look="quiet" icon="back" href={overview}>
          {text(isGrouping ? "ai.group.back" : "ai.back")}
        </PlaceLink>
        <div className="grow">
          <p className="faint">{task.title}</p>
          <PageTitle title={label} documentTitle={`${label} · ${task.title}`} />
        </div>
        <div className="row">
          <IconButton
            icon="back"
            label={text("grading.previous")}
            isDisabled={previous === undefined}
            onPress={() => open(previous)}
          />
          <span className="number">
            {text(
              "ai.gradedOf",
              task.examples < task.examplesNeeded && !isGrouping
                ? { done: task.examples, total: Math.min(task.examplesNeeded, task.answers.length) }
                : {
                    done: task.answers.filter(({ state }) => state === "graded").length,
                    total: task.answers.length,
                  },
            )}
          </span>
          <IconButton
            icon="next"
            label={text("grading.next")}
            isDisabled={next === undefined}
            onPress={() => open(next)}
          />
        </div>
      </header>
      <div className="grade-desk">
        <Answer found={found} isHandwritten={isHandwritten}>
          {found.group.length > 0 && (
            <Group group={found.group} isHandwritten={isHandwritten} chosen={others} onChange={setOthers} />
          )}
        </Answer>
        <aside className="grade-side stack" aria-label={text("grading.gradeOf", { name: label })}>
          <ErrorNotice error={conflict} />
          <fieldset className="bare" disabled={!isOpenCourse}>
            <DecideGrade
              key={`${version} ${runId}`}
              task={task}
              found={found}
              others={others}
              onSaved={goOn}
              onConflict={setConflict}
            />
          </fieldset>
        </aside>
      </div>
      {isHandwritten && next !== undefined && (
        <div hidden>
          <AnswerPictures answerId={next} alt="" />
        </div>
      )}
    </div>
  );
}

interface AnswerProps {
  readonly found: OpenAnswer;
  readonly isHandwritten: boolean;
  readonly children: ReactNode;
}

function Answer({ found, isHandwritten, children }: AnswerProps) {
  const { concerns, answerId } = found.answer;
  return (
    <section className="ai-answer stack" tabIndex={0} aria-label={text("ai.answer")}>
      <details className="grade-more">
        <summary>{text("ai.question")}</summary>
        <Markdown source={found.question} />
      </details>
      {concerns.length > 0 && (
        <Notice tone="warm" title={concerns.map((each) => text(`ai.concern.${each}`)).join(" · ")}>
          {[...new Set(found.suspected)].map((words) => (
            <blockquote key={words} className="ai-quote" dir="auto">
              {words}
            </blockquote>
          ))}
          <p>{text("ai.concernHint")}</p>
        </Notice>
      )}
      {isHandwritten && <AnswerPictures answerId={answerId} alt={text("ai.answer")} />}
      {isHandwritten && found.text ? <h2>{text("ai.hand.read")}</h2> : null}
      {found.text ? (
        <p className="card ai-text" dir="auto">
          {highlighted(
            found.text,
            found.reasons.flatMap(({ evidence }) => evidence),
          )}
        </p>
      ) : null}
      <p className="faint">
        {found.text === null
          ? text("ai.unreadHint")
          : !isHandwritten
            ? text("ai.textHint")
            : found.text !== "" && text("ai.hand.readHint")}{" "}
        <PlaceLink href={found.path}>{text(isHandwritten ? "ai.hand.original" : "ai.original")}</PlaceLink>
      </p>
      {children}
      {found.neighbors.length > 0 && <h2>{text("ai.neighbors")}</h2>}
      {found.neighbors.map(({ answer, text: words }) => (
        <div key={answer.answerId} className="stack-tight">
          <p className="item-title">
            {answer.label} ·{" "}
            {text("ai.points", { points: pointsText(answer.points ?? 0), max: pointsText(found.pointsMax) })}
          </p>
          <blockquote className="ai-quote" dir="auto">
            {words}
          </blockquote>
        </div>
      ))}
    </section>
  );
}

/** Quotes for different criteria can overlap. */
function highlighted(text: string, quotes: readonly string[]): ReactNode[] {
  const parts: ReactNode[] = [];
  let done = 0;
  const places = quotes.map((quote) => [text.indexOf(quote), quote.length] as const);
  for (const [start, length] of places.sort(([one], [other]) => one - other)) {
    if (start < 0 || start + length <= done) continue;
    const from = Math.max(start, done);
    parts.push(text.slice(done, from), <mark key={from}>{text.slice(from, start + length)}</mark>);
    done = start + length;
  }
  return [...parts, text.slice(done)];
}

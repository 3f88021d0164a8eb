/** How the class did, and which questions look wrong. */

import { useEffect } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { ShortText } from "../../../shared/markdown/short-text.tsx";
import { figureText, GradeSummary } from "../../../shared/work/grade-summary.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { Table } from "../../../ui/table.tsx";
import { locale, text } from "../../../ui/text.ts";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import { useQuiz } from "../quiz/quiz-context.ts";
import { Regrade } from "./regrade-item.tsx";
import "./messages.ts";

type Statistics = ReadOutput<"quizzes.getQuizStatistics">;
type Item = Statistics["items"][number];

const percent = new Intl.NumberFormat(locale, { style: "percent" });
const percentText = (value: number | null) => (value === null ? "–" : percent.format(value));
const findingsText = ({ findings }: Item) =>
  findings.map(({ kind, choice }) => text(`statistics.finding.${kind}`, { choice })).join(" ");

export function QuizStatistics() {
  const { quizId, counts, version } = useQuiz();
  const job = usePages("quizzes.listAskedItems", { quizId }).data?.pages[0]?.job ?? null;
  const found = useRead("quizzes.getQuizStatistics", { quizId });
  // Heavy reads aren't live, so this one is loaded again when the counts change or a regrade ends.
  const news = useSettled(job === null ? `${counts?.submitted} ${counts?.toGrade} ${version}` : null, 1_000);
  const { refetch } = found;
  useEffect(() => {
    if (news !== null) void refetch({ cancelRefetch: false });
  }, [news, refetch]);
  return (
    <Loaded of={found}>
      {(statistics) =>
        statistics.students === 0 ? (
          <EmptyState icon="grade" title={text("results.none")} hint={text("statistics.noneHint")} />
        ) : (
          <div className="stack-wide">
            {job !== null && <JobProgress job={job} label={text("regrade.running")} />}
            {statistics.sample !== "enough" && (
              <Notice>{text(`statistics.${statistics.sample}`, { count: statistics.students })}</Notice>
            )}
            {statistics.sample !== "too_small" && <Suspicious items={statistics.items} />}
            <Grades statistics={statistics} />
            <Items statistics={statistics} />
          </div>
        )
      }
    </Loaded>
  );
}

function Suspicious({ items }: { readonly items: readonly Item[] }) {
  const { courseId } = useQuiz();
  const found = items.filter(
    ({ findings, correction }) => correction === null && findings.some((each) => each.isSuspicious),
  );
  if (found.length === 0) return <p className="soft">{text("statistics.nothingFound")}</p>;
  return (
    <section className="section" aria-labelledby="suspicious">
      <h2 id="suspicious">{text("statistics.suspicious", { count: found.length })}</h2>
      <ul className="list quiz-findings">
        {found.map((item) => (
          <li key={item.itemId}>
            <div className="grow">
              <PlaceLink className="item-title" href={`/courses/${courseId}/question-bank/${item.itemId}`}>
                <ItemTitle title={item.title} />
              </PlaceLink>
              <p>{findingsText(item)}</p>
              <p className="faint">
                {text("results.answers", { count: item.answers - item.blank })}
                {item.blank > 0 && ` · ${text("statistics.blank", { count: item.blank })}`}
              </p>
            </div>
            <Regrade item={item} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function Grades({ statistics }: { readonly statistics: Statistics }) {
  const quiz = useQuiz();
  const { mean, reliability, students, ungraded } = statistics;
  if (mean === null)
    return (
      <section className="section" aria-labelledby="grades">
        <h2 id="grades">{text("statistics.grades")}</h2>
        <p className="soft prose">{text("statistics.waiting", { count: ungraded })}</p>
        <div>
          <PlaceLink look="plain" href={`${quizPath(quiz)}/grading`}>
            {text("results.gradeAnswers")}
          </PlaceLink>
        </div>
      </section>
    );
  return (
    <GradeSummary of={statistics} more={{ [text("statistics.reliability")]: reliability }}>
      {text("statistics.basis", { count: students })}{" "}
      {ungraded > 0 && text("statistics.ungraded", { count: ungraded })}{" "}
      {reliability !== null && text(reliability >= 0.7 ? "statistics.reliable" : "statistics.unreliable")}
    </GradeSummary>
  );
}

function Items({ statistics }: { readonly statistics: Statistics }) {
  return (
    <div className="section">
      <h2>{text("quiz.tab.questions")}</h2>
      <p className="soft prose">
        {text("statistics.legend")} {statistics.hasDraws && text("statistics.draws")}
      </p>
      <Table
        caption={text("quiz.tab.questions")}
        rows={statistics.items}
        keyOf={(item) => item.itemId}
        columns={[
          { title: text("statistics.question"), isLead: true, cell: (item) => <ItemCell item={item} /> },
          {
            title: text("statistics.answers"),
            align: "end",
            cell: (item) => item.answers - item.blank + item.ungraded,
          },
          { title: text("statistics.leftBlank"), align: "end", cell: (item) => item.blank },
          { title: text("statistics.facility"), align: "end", cell: (item) => percentText(item.facility) },
          {
            title: text("statistics.discrimination"),
            align: "end",
            cell: (item) => figureText(item.discrimination),
          },
        ]}
      />
    </div>
  );
}

function ItemCell({ item }: { readonly item: Item }) {
  // What students type is never formatted, and a gap can hold either that or an option.
  const isTyped = ["short_text", "numeric", "gap_text", "math", "steps"].includes(item.type);
  return (
    <div className="quiz-item-cell">
      <p className="item-title">
        <ItemTitle title={item.title} />{" "}
        {item.correction !== null && <Badge>{text(`regrade.is.${item.correction}`)}</Badge>}
      </p>
      {item.ungraded > 0 && item.correction === null && (
        <p className="soft">{text("statistics.toGrade", { count: item.ungraded })}</p>
      )}
      {item.findings.length > 0 && <p className="soft">{findingsText(item)}</p>}
      {item.choices.length > 0 && (
        <details>
          <summary className="faint">{text("statistics.choices")}</summary>
          <ul className="stack-tight">
            {item.choices.map(({ text: choice, count, isCorrect, restMean }) => (
              <li key={choice}>
                <div className="row">
                  {isTyped ? choice : <ShortText source={choice} />}
                  {isCorrect && <Badge tone="good">{text("statistics.correct")}</Badge>}
                </div>
                <span
                  className="quiz-bar"
                  style={{ inlineSize: `${(100 * count) / (item.answers || 1)}%` }}
                />
                <p className="faint">
                  {text("statistics.students", { count })}
                  {restMean !== null && ` · ${text("statistics.rest", { share: percentText(restMean) })}`}
                </p>
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

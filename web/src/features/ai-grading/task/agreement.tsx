/** How well the latest trial agreed with people's grades, where it didn't, and how earlier trials did. */
import { pointsText } from "../../../shared/grading/points-text.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { locale, text } from "../../../ui/text.ts";
import { answerPath, percentText, type Task } from "./task.ts";

const signed = new Intl.NumberFormat(locale, { maximumFractionDigits: 2, signDisplay: "exceptZero" }).format;
const figures = [
  ["kappa", pointsText],
  ["exact", percentText],
  ["meanDifference", signed],
  ["error", pointsText],
] as const;
const shown = (value: number | null, format: (value: number) => string) =>
  value === null ? "–" : format(value);

/** What the latest trial means, in a sentence. */
export function Verdict({
  task: {
    trials: [trial],
    isCalibrated,
    pointsMax,
  },
}: {
  readonly task: Task;
}) {
  if (trial === undefined) return null;
  const { count, tried, matched, error, model } = trial;
  if (count === 0 || !isCalibrated)
    return (
      <Notice tone="warm">
        <p>{text(count === 0 ? "ai.verdict.none" : "ai.verdict.outdated")}</p>
      </Notice>
    );
  // Without a chat model, even full agreement says nothing about a wrong fact in the next answer.
  const said = trial.verdict === "passed" && model === null ? "passedByWording" : trial.verdict;
  return (
    <Notice tone={said === "passed" ? "good" : "warm"} title={text("ai.matched", { matched, tried })}>
      <p>
        {matched < count &&
          `${text("ai.offBy", { points: shown(error, pointsText), max: pointsText(pointsMax) })} `}
        {text(`ai.verdict.${said}`)}
      </p>
    </Notice>
  );
}

export function Agreement({ task }: { readonly task: Task }) {
  if (task.trials.length === 0) return null;
  return (
    <>
      <Verdict task={task} />
      {task.disagreements.length > 0 && (
        <Table
          caption={text("ai.disagreements")}
          rows={task.disagreements}
          keyOf={({ answer }) => answer.answerId}
          columns={[
            {
              title: text("ai.disagreements"),
              isLead: true,
              cell: ({ answer, criteria }) => (
                <div>
                  <PlaceLink href={answerPath(task, answer.answerId)}>{answer.label}</PlaceLink>
                  {criteria.map((each) => (
                    <p key={each.title} className="faint">
                      {text("ai.levelDiffers", each)}
                    </p>
                  ))}
                </div>
              ),
            },
            {
              title: text("ai.proposed"),
              align: "end",
              cell: ({ answer }) => shown(answer.proposedPoints, pointsText),
            },
            { title: text("ai.given"), align: "end", cell: ({ answer }) => shown(answer.points, pointsText) },
          ]}
        />
      )}
      <details className="grade-more">
        <summary>{text("ai.statistics")}</summary>
        <Table
          caption={text("ai.statistics")}
          rows={task.trials}
          keyOf={({ runId }) => runId}
          columns={[
            { title: text("ai.when"), isLead: true, cell: ({ madeAt }) => dateTimeText(madeAt) },
            { title: text("ai.proposedBy"), cell: ({ model }) => model ?? text("ai.neighbors") },
            ...figures.map(([name, format]) => ({
              title: text(`ai.figure.${name}`),
              cell: (trial: Task["trials"][number]) => shown(trial[name], format),
            })),
          ]}
        />
        <p className="faint">{text("ai.figuresHint")}</p>
      </details>
    </>
  );
}

/** How well the latest trial agreed with people's grades, where it didn't, and how earlier trials did. */
import { pointsText } from "../../assignments/grading/points-text.ts";
import { PlaceLink } from "../../materials/material/place-link.tsx";
import { Notice } from "../../ui/notice.tsx";
import { dateTimeText } from "../../ui/pieces.tsx";
import { Table } from "../../ui/table.tsx";
import { locale, useText } from "../../ui/text.ts";
import { answerPath, percentText, type Task } from "./task.ts";

/** The usual bar for automated scoring (Williamson, Xi and Breyer, 2012). */
const kappaMin = 0.7;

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
  },
  hidesGood = false,
}: {
  readonly task: Task;
  readonly hidesGood?: boolean;
}) {
  const text = useText();
  if (trial === undefined) return null;
  const { kappa, count, tried, model } = trial;
  const measured = kappa === null || count < tried / 2 ? "unclear" : kappa >= kappaMin ? "good" : "weak";
  const verdict = count === 0 ? "none" : isCalibrated ? measured : "outdated";
  if (verdict === "good" && hidesGood) return null;
  // Without a chat model, even full agreement says nothing about a wrong fact in the next answer.
  const said = verdict === "good" && model === null ? "goodByWording" : verdict;
  return (
    <Notice tone={said === "good" ? "good" : "warm"}>
      <p>{text(`ai.verdict.${said}`, { compared: count })}</p>
    </Notice>
  );
}

export function Agreement({ task }: { readonly task: Task }) {
  const text = useText();
  const [trial, ...earlier] = task.trials;
  if (trial === undefined) return null;
  return (
    <>
      <Verdict task={task} />
      <dl className="figures">
        {figures.map(([name, format]) => (
          <div key={name} className="figure">
            <dt>{text(`ai.figure.${name}`)}</dt>
            <dd>{shown(trial[name], format)}</dd>
          </div>
        ))}
      </dl>
      <p className="faint">{text("ai.figuresHint")}</p>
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
      {earlier.length > 0 && (
        <details className="grade-more">
          <summary>{text("ai.earlier")}</summary>
          <Table
            caption={text("ai.earlier")}
            rows={earlier}
            keyOf={({ runId }) => runId}
            columns={[
              { title: text("ai.when"), isLead: true, cell: ({ madeAt }) => dateTimeText(madeAt) },
              { title: text("ai.proposedBy"), cell: ({ model }) => model ?? text("ai.neighbors") },
              ...figures.map(([name, format]) => ({
                title: text(`ai.figure.${name}`),
                cell: (each: typeof trial) => shown(each[name], format),
              })),
            ]}
          />
        </details>
      )}
    </>
  );
}

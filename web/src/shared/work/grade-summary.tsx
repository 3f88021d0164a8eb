/** How the class did, at the top of Statistics. */
import type { ReactNode } from "react";
import { text } from "../../ui/text.ts";
import { pointsText } from "../grading/points-text.ts";
import { percentText } from "../numbers.ts";
import { Figures } from "./figures.tsx";
import "./messages.ts";

interface GradeSummaryProps {
  /** In points. `distribution` has the number of grades in each tenth of the maximum. */
  readonly of: Readonly<Record<"mean" | "median" | "deviation", number | null>> & {
    readonly distribution: readonly number[];
  };
  /** More figures, by their labels. */
  readonly more?: Readonly<Record<string, number | null>>;
  /** What the figures are based on. */
  readonly children?: ReactNode;
}

export const figureText = (value: number | null) => (value === null ? "–" : pointsText(value));

export function GradeSummary({ of: summary, more = {}, children }: GradeSummaryProps) {
  const { distribution } = summary;
  const own = (["mean", "median", "deviation"] as const).map(
    (name) => [text(`statistics.${name}`), summary[name]] as const,
  );
  const bars = distribution.map((count, at) => ({ count, from: at * 10 }));
  return (
    <section className="section" aria-labelledby="grades">
      <h2 id="grades">{text("statistics.grades")}</h2>
      {children && <p className="soft prose">{children}</p>}
      <Figures of={[...own, ...Object.entries(more)].map(([label, value]) => [label, figureText(value)])} />
      <ol className="grade-histogram" aria-label={text("statistics.distribution")}>
        {bars.map(({ count, from }) => (
          <li key={from}>
            <span className="visually-hidden">{text("statistics.bar", { count, from, to: from + 10 })}</span>
            <span aria-hidden="true">{count || ""}</span>
            <span
              className="grade-bar"
              style={{ blockSize: `${(6 * count) / Math.max(1, ...distribution)}rem` }}
            />
            <span aria-hidden="true">{percentText(from)}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** A report that says item by item what is exact, changed or left out. */
import type { ReactNode } from "react";
import { Badge, EmptyState } from "../../ui/elements.tsx";
import { Segments } from "../../ui/segments.tsx";
import { text } from "../../ui/text.ts";
import "./imports.css";
import "./messages.ts";

const tones = { exact: "good", degraded: "warm", refused: "danger" } as const;
export type Outcome = keyof typeof tones;

export interface FidelityReportProps {
  readonly title: string;
  readonly counts: Readonly<Record<Outcome, number>>;
  readonly shown: Outcome | "all";
  readonly onShow: (shown: Outcome | "all") => void;
  readonly children: ReactNode;
}

export function FidelityReport({ title, counts, shown, onShow, children }: FidelityReportProps) {
  const narrowed = (["degraded", "refused"] as const).map((value) => ({
    value,
    label: text("import.countOf", { what: text(`import.${value}`), count: counts[value] }),
  }));
  const all = {
    value: "all",
    label: text("import.all", { count: counts.exact + counts.degraded + counts.refused }),
  } as const;
  return (
    <section className="section" aria-labelledby="report">
      <h2 id="report">{title}</h2>
      <Segments label={title} value={shown} onChange={onShow} options={[all, ...narrowed]} />
      {shown !== "all" && counts[shown] === 0 ? (
        <EmptyState icon="task" title={text("import.noLines")} hint={text("import.noLinesHint")} />
      ) : (
        children
      )}
    </section>
  );
}

export interface FidelityLineProps {
  readonly title: ReactNode;
  readonly outcome: Outcome;
  readonly notes: readonly string[];
  readonly facts?: string | undefined;
  readonly children?: ReactNode;
}

export function FidelityLine({ title, outcome, notes, facts, children }: FidelityLineProps) {
  return (
    <li className="report-line">
      <div className="grow">
        <strong dir="auto">{title}</strong>
        {facts && <p className="faint">{facts}</p>}
        {[...new Set(notes)].map((note) => (
          <p key={note}>{note}</p>
        ))}
        {children}
      </div>
      <Badge tone={tones[outcome]}>{text(`import.${outcome}`)}</Badge>
    </li>
  );
}

/** What the reports of imports and exports share. */

import type { ReactNode } from "react";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Badge, EmptyState } from "../../ui/pieces.tsx";
import { Segments } from "../../ui/segments.tsx";
import { useText } from "../../ui/text.ts";
import { ItemTitle } from "../item-title.tsx";
import "./messages.ts";

const tones = { exact: "good", degraded: "warm", refused: "danger" } as const;
export type Outcome = keyof typeof tones;

export interface ReportProps {
  readonly counts: Readonly<Record<Outcome, number>>;
  readonly shown: Outcome | "all";
  readonly onShow: (shown: Outcome | "all") => void;
  readonly children: ReactNode;
}

export function Report({ counts, shown, onShow, children }: ReportProps) {
  const text = useText();
  const narrowed = (["degraded", "refused"] as const).map((value) => ({
    value,
    label: text("import.countOf", { what: text(`itemFiles.${value}`), count: counts[value] }),
  }));
  const all = {
    value: "all",
    label: text("import.all", { count: counts.exact + counts.degraded + counts.refused }),
  } as const;
  return (
    <section className="section" aria-labelledby="report">
      <h2 id="report">{text("itemFiles.questions")}</h2>
      <Segments
        label={text("itemFiles.questions")}
        value={shown}
        onChange={onShow}
        options={[all, ...narrowed]}
      />
      {shown !== "all" && counts[shown] === 0 ? (
        <EmptyState icon="task" title={text("import.noLines")} hint={text("import.noLinesHint")} />
      ) : (
        children
      )}
    </section>
  );
}

export interface ReportLineProps {
  readonly courseId: string;
  readonly line: {
    readonly itemId: string | null;
    readonly title: string;
    readonly outcome: Outcome;
    readonly notes: readonly string[];
  };
  readonly facts?: string;
  readonly children?: ReactNode;
}

export function ReportLine({
  courseId,
  line: { itemId, title, outcome, notes },
  facts,
  children,
}: ReportLineProps) {
  const text = useText();
  return (
    <li className="report-line">
      <div className="grow">
        <strong dir="auto">
          {itemId === null ? (
            title
          ) : (
            <PlaceLink href={`/courses/${courseId}/items/${itemId}`}>
              <ItemTitle title={title} />
            </PlaceLink>
          )}
        </strong>
        {facts && <p className="faint">{facts}</p>}
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
        {children}
      </div>
      <Badge tone={tones[outcome]}>{text(`itemFiles.${outcome}`)}</Badge>
    </li>
  );
}

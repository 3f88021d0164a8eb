/** What the reports of imports and exports of questions share. */
import type { ReactNode } from "react";
import {
  FidelityLine,
  FidelityReport,
  type FidelityReportProps,
  type Outcome,
} from "../../../shared/imports/fidelity-report.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { text } from "../../../ui/text.ts";
import { ItemTitle } from "../item-title.tsx";
import "./messages.ts";

export type { Outcome };

export function Report(props: Omit<FidelityReportProps, "title">) {
  return <FidelityReport title={text("itemFiles.questions")} {...props} />;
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
  const link = itemId !== null && (
    <PlaceLink href={`/courses/${courseId}/question-bank/${itemId}`}>
      <ItemTitle title={title} />
    </PlaceLink>
  );
  return (
    <FidelityLine title={link || title} outcome={outcome} notes={notes} facts={facts}>
      {children}
    </FidelityLine>
  );
}

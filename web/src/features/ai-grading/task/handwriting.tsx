/** What a step does with handwritten answers, and what it costs, before anyone starts it. */
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { moneyText } from "../../language-models/amounts.ts";
import { ModelNotice } from "../../language-models/get-course-model.tsx";
import type { Task } from "./task.ts";

interface BeforeStepProps {
  readonly task: Task;
  readonly step: NonNullable<Task["step"]>;
}

/** Whether the step can't start, for a reason that `BeforeStep` shows. */
export const isBlocked = ({ task: { handwriting }, step }: BeforeStepProps) =>
  handwriting !== null && (handwriting.unmatched > 0 || (step === "prepare" && handwriting.model === null));

export function BeforeStep({ task: { handwriting, courseId, path }, step }: BeforeStepProps) {
  if (handwriting === null) return null;
  const { unmatched, model, hasWholePages } = handwriting;
  if (unmatched > 0)
    return (
      <Notice tone="warm" title={text("ai.hand.unmatched", { count: unmatched })}>
        <p>
          {text("ai.hand.unmatchedHint")}{" "}
          <PlaceLink href={path.replace(/grading$/, "names")}>{text("ai.hand.match")}</PlaceLink>
        </p>
      </Notice>
    );
  if (step === "mistakes" || step === "similarity") return null;
  if (model === null)
    return (
      step === "prepare" && (
        <ModelNotice courseId={courseId} ability="read_handwriting" without={text("ai.hand.noModel")} />
      )
    );
  const { host, costs, currency } = model;
  const lines = [
    step === "prepare" && text(hasWholePages ? "ai.hand.sendsPages" : "ai.hand.sendsRegions"),
    step === "prepare" && (host === null ? text("ai.hand.own") : text("ai.hand.hosted", { host })),
    costs[step] > 0 && text("ai.hand.cost", { cost: moneyText(costs[step], currency) }),
  ].filter(Boolean);
  return lines.length > 0 && <p className="soft">{lines.join(" ")}</p>;
}

/** How the figures of a model are written. */
import type { ReadOutput } from "../../client/contract.ts";
import { locale, text } from "../../ui/text.ts";
import "./messages.ts";

export type Model = ReadOutput<"predictions.listPredictionModels">["models"][number];
export type Version = Model["versions"][number];
export type Quality = NonNullable<Model["quality"]>;

export const countText = (count: number) => count.toLocaleString(locale);

export function decimalText(value: number | null, digits = 3): string {
  return (
    value?.toLocaleString(locale, { minimumFractionDigits: digits, maximumFractionDigits: digits }) ?? "–"
  );
}

/** A difference between two probabilities, in percentage points. */
export const pointsText = (gap: number) => decimalText(100 * gap, 1);

export const shareText = (share: number | null) => share?.toLocaleString(locale, { style: "percent" }) ?? "–";

/** Null is the version that comes with Lyceum. */
export function versionName(number: number | null): string {
  return number === null ? text("predictions.shipped") : text("predictions.version", { number });
}

/** The usual bands for the AUC (Hosmer and Lemeshow). A model that ranks well but is far off drops to a rough guide. */
export function gradeOf(quality: Quality | null) {
  if (quality === null || quality.auc === null) return "unknown";
  if (quality.auc < 0.6) return "poor";
  if (quality.auc < 0.7 || quality.calibrationError > 0.15) return "weak";
  return quality.auc < 0.8 || quality.calibrationError > 0.05 ? "fair" : "good";
}

/** The values for sentences about the data behind a figure. */
export function basisOf(model: Model, counts: Pick<Quality, "exampleCount" | "studentCount">) {
  return {
    examples: countText(counts.exampleCount),
    students: countText(counts.studentCount),
    noun: model.exampleNoun,
  };
}

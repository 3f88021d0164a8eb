/** The types of Study, and the names of its tasks. */
import type { ReadOutput } from "../../../client/contract.ts";
import { text } from "../../../ui/text.ts";

export type Study = ReadOutput<"practice.getStudy">;

export function taskTitle({ kind, title, label }: NonNullable<Study["next"]>): string {
  if (kind === "problem") return text("study.problem", { sheet: title, label });
  return title === "" ? text("practice.cards.title") : text(`study.task.${kind}`, { title });
}

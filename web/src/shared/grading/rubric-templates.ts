/** Rubrics to start from, each with up to three criteria of four levels. Their words are in the catalog. */
import { text } from "../../ui/text.ts";
import { type CriterionDraft, newLevel } from "./rubric-draft.ts";

const templateCriteria = {
  blank: [null, null, null],
  essay: ["argument", "evidence", "writing"],
  report: ["method", "results", "discussion"],
  code: ["correctness", "design", "readability"],
} as const;

export type Template = keyof typeof templateCriteria;
export const templates = Object.keys(templateCriteria) as Template[];

/** Each level's share of its criterion's points. */
const defaultLevels = [
  ["excellent", 1],
  ["good", 0.7],
  ["weak", 0.3],
  ["missing", 0],
] as const;

/** Below this, the levels of a criterion would round to the same whole number. */
const wholePointsMin = 9;

/**
 * The best levels add up to `points`, or to 100 if that isn't a usable total. With code tests, the criterion for correctness is
 * left out, because they grade that.
 */
export function rubricFromTemplate(template: Template, points: number, hasTests: boolean): CriterionDraft[] {
  const total = points >= 1 ? Math.round(points * 100) : 10_000;
  const unit = total >= wholePointsMin * 100 ? 100 : 1;
  const names = templateCriteria[template].filter((name) => !hasTests || name !== "correctness");
  const share = Math.floor(total / names.length / unit) * unit;
  return names.map((name, at) => {
    const best = at === 0 ? total - share * (names.length - 1) : share;
    return {
      key: crypto.randomUUID(),
      title: name === null ? "" : text(`rubric.name.${name}`),
      description: name === null ? "" : text(`rubric.about.${name}`),
      levels: defaultLevels.map(([level, part]) => ({
        ...newLevel(String((part === 1 ? best : Math.round((best * part) / unit) * unit) / 100)),
        title: text(`rubric.defaultLevel.${level}`),
      })),
    };
  });
}

/** A new criterion with the levels of the last one, so that no one types their names twice. */
export function nextCriterion(criteria: readonly CriterionDraft[]): CriterionDraft {
  const levels = (criteria.at(-1)?.levels ?? []).map(({ title, points }) => ({ ...newLevel(points), title }));
  return { key: crypto.randomUUID(), title: "", description: "", levels };
}

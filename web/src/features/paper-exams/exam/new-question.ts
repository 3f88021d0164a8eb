/** A question that an instructor adds by hand. */
import type { Area, Edited, Question } from "./layout.ts";

/** Adds a new question, before the first question that begins on a later page than `area`. */
export function withNewQuestion(edited: Edited, key: string, area: Area | null): Edited {
  const { questions } = edited;
  const label = String(1 + Math.max(0, ...questions.map((each) => Number.parseInt(each.label, 10) || 0)));
  const later = questions.findIndex(({ areas }) => (areas[0]?.page ?? 0) > (area?.page ?? Infinity));
  const question = {
    key,
    isNew: true,
    label,
    text: "",
    points: "",
    areas: area ? [area] : [],
    boxes: [],
    correct: [],
  };
  return { ...edited, questions: questions.toSpliced(later < 0 ? questions.length : later, 0, question) };
}

/** Practice is suggested from a question's text. Questions found in the blank exam have one, but other questions and homework need a topic. */
export const needsTopic = (
  { text }: Pick<Question, "text">,
  { isHomework }: { readonly isHomework: boolean },
) => isHomework || text === "";

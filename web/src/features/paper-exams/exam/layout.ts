/** The questions and regions of an exam while they are edited. Pure. */
import { boxesIn } from "../../../../../src/shared/questions/answer-boxes.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { pointsOf } from "../../../shared/grading/chosen-levels.ts";
import { type CriterionDraft, inputOf as criteriaInput } from "../../../shared/grading/rubric-draft.ts";
import type { Box } from "../exam-page.tsx";

export type Layout = ReadOutput<"paper-exams.getPaperExamLayout">;
type Saved = Layout["questions"][number];
export type Area = Saved["areas"][number];

/** `key` is its id, or a temporary one. `points` is what was typed. */
export type Question = Omit<Saved, "questionId" | "points" | "rubric"> & {
  readonly key: string;
  readonly isNew: boolean;
  readonly points: string;
  /** Only once it was edited. */
  readonly rubric?: readonly CriterionDraft[];
};
export type Edited = Pick<Layout, "instructions" | "nameBox" | "numberGrid" | "regradeRequestDays"> & {
  readonly questions: readonly Question[];
};

/** The name under which unsaved changes are kept. They only fit the version of the exam that they began with. */
export const questionsDraftOf = (examId: string, version: number) => `paper-questions:${examId}:${version}`;

export function editedOf({
  questions,
  instructions,
  nameBox,
  numberGrid,
  regradeRequestDays,
}: Layout): Edited {
  const edited = questions.map(({ questionId, points, rubric: _, ...rest }) => ({
    ...rest,
    key: questionId,
    isNew: false,
    points: points === 0 ? "" : String(points),
  }));
  return { questions: edited, instructions, nameBox, numberGrid, regradeRequestDays };
}

const pointsMax = 1_000;

export const pointsIn = ({ points }: Question) => (points.trim() === "" ? 0 : pointsOf(points, pointsMax));

export function inputOf({ questions, ...rest }: Edited) {
  const given = questions.map((question) => {
    const { key, isNew, rubric, ...fields } = question;
    return {
      ...fields,
      ...(!isNew && { questionId: key }),
      ...(rubric && { rubric: { criteria: criteriaInput(rubric) } }),
      points: pointsIn(question) ?? -1,
    };
  });
  return { ...rest, questions: given };
}

export const withQuestion = (edited: Edited, key: string, changes: Partial<Question>): Edited => ({
  ...edited,
  questions: edited.questions.map((each) => (each.key === key ? { ...each, ...changes } : each)),
});

/** In points: the side of a new box, how far the first is from its region's edge, and the step to the next. */
const newBox = { side: 11, indent: 40, step: 30 };

/** The boxes that were found in its first region, up to `countMax`. Without any, two to move into place. */
export function boxesFor({ areas: [area] }: Question, found: readonly Area[], countMax: number): Box[] {
  if (area === undefined) return [];
  const inside = boxesIn(area, found);
  const left = area.left + newBox.indent;
  const first = { left, top: area.top, right: left + newBox.side, bottom: area.top + newBox.side };
  return inside.length > 1 ? inside.slice(0, countMax) : [first, nextBox(first)];
}

export const nextBox = (box: Box): Box => ({
  ...box,
  left: box.left + newBox.step,
  right: box.right + newBox.step,
});

export const letterOfBox = (at: number) => String.fromCharCode("A".charCodeAt(0) + at);

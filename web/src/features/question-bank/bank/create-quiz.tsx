/** How the short form for new work creates quizzes and online exams, from the New menu or from questions of the bank. */

import { runCommand } from "../../../client/data.ts";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { FirstForm } from "../../../shared/work/first-form.tsx";
import type { FirstValues, NewKind } from "../../../shared/work/new-kind.ts";
import { labelOf, text } from "../../../ui/text.ts";
import type { ListedItem } from "../item-types.ts";
import "./messages.ts";

/** The questions that it starts with. */
type Items = readonly Pick<ListedItem, "itemId" | "points">[];

/** What differs from the server's defaults. Each says whether it's an exam, so that no other setting decides that. */
const presets = {
  quiz: { isExam: false },
  practice_quiz: {
    isExam: false,
    isGraded: false,
    attemptsMax: null,
    feedback: "interactive",
    reviewSolutions: "after_submit",
  },
  exam: {
    isExam: true,
    timeLimitMinutes: 60,
    reviewGrade: "on_release",
    reviewAnswers: "on_release",
    reviewSolutions: "on_release",
  },
} as const;

async function create(preset: keyof typeof presets, items: Items, values: FirstValues, key: string) {
  const { courseId, title, date: closesAt, categoryId, assigned } = values;
  const slots = items.map(({ itemId, points }) => ({ itemId, points }));
  const parts = slots.length === 0 ? [] : [{ slots }];
  const input = { courseId, title, closesAt, categoryId, parts, ...presets[preset], ...assigned };
  const { quizId } = await runCommand("quizzes.createQuiz", input, key);
  return { activityId: quizId, path: `${quizPath({ courseId, quizId })}/questions` };
}

export const newQuiz = (items: Items = []): NewKind => ({
  date: "closes",
  points: "fromQuestions",
  switch: { label: () => text("quiz.isPractice"), endsGrading: true },
  hint: (isPractice) => text(`quiz.presetHint.${isPractice ? "practice_quiz" : "quiz"}`),
  create: (values, key) => create(values.isSwitchOn ? "practice_quiz" : "quiz", items, values, key),
});

export const newExam = (items: Items = []): NewKind => ({
  choice: () => ({ question: text("quiz.examWhere"), answer: text("quiz.examOnline") }),
  date: "closes",
  points: "fromQuestions",
  hint: () => text("quiz.presetHint.exam"),
  create: (values, key) => create("exam", items, values, key),
});

interface CreateQuizProps {
  readonly courseId: string;
  readonly items: Items;
  readonly suggestedTitle?: string;
  readonly onClose: () => void;
}

export function CreateQuiz({ items, ...props }: CreateQuizProps) {
  const named = (name: string, kind: NewKind) =>
    [
      name,
      { ...kind, choice: () => ({ question: text("quiz.preset"), answer: labelOf(`new.${name}`) }) },
    ] as const;
  return (
    <FirstForm
      {...props}
      entry={{ name: "quiz", label: labelOf("new.quiz") }}
      kinds={new Map([named("quiz", newQuiz(items)), named("exam", newExam(items))])}
      first="quiz"
    />
  );
}

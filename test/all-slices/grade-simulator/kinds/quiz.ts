/** A quiz with two questions that have a key, and sometimes an essay. */

import { present } from "#base/assert.ts";
import { sum } from "../calculation/points.ts";
import type { Attempt, Question } from "../calculation/record.ts";
import { dateActions } from "../dates.ts";
import { deductionsOf } from "../deductions.ts";
import { watchEntered } from "../gradebook.ts";
import type { Piece, Play, Player, Shown } from "../play.ts";
import { handGrade, recordAttempt, recordWork } from "../recording.ts";

interface Item extends Question {
  readonly itemId: string;
  readonly text: string;
  version: number;
}

const gradeMethods = { best: "highest", latest: "latest", first: "first", mean: "average" } as const;
const reviewTimes = {
  at_once: "after_submit",
  on_release: "on_release",
  after_close: "after_close",
} as const;

const contentOf = ({ text, key }: Pick<Item, "text" | "key">) =>
  key === null ? { type: "essay", text } : { type: "numeric", text, numbers: [{ value: String(key) }] };

export async function addQuiz(play: Play, title: string): Promise<Piece> {
  const { chance, course } = play;
  const questions: Item[] = [];
  for (const key of chance.oneIn(2) ? [7, 7] : [7, 7, null]) {
    const text = `Question ${questions.length + 1} of ${title}`;
    const itemId = await course.term.create(text, "itemId", "question-bank.createItem", {
      courseId: course.courseId,
      content: contentOf({ text, key }),
    });
    questions.push({ itemId, text, key, version: 1, points: chance.pick([2, 3, 7]), rule: "key" });
  }
  const countedAttempt = chance.pick(["best", "latest", "first", "mean"] as const);
  const showsGrades = chance.pick(["at_once", "on_release", "after_close"] as const);
  const dueAt = play.someDueDate();
  const quizId = await play.add.quiz(title, {
    ...{
      closesAt: dueAt,
      attemptsMax: 3,
      gradeMethod: gradeMethods[countedAttempt],
      reviewGrade: reviewTimes[showsGrades],
    },
    ...{ reviewAnswers: "never", reviewSolutions: "never" },
    parts: [{ slots: questions.map(({ itemId, points }) => ({ itemId, points })) }],
  });
  const maximum = sum(questions.map(({ points }) => points));
  const work = recordWork(play, { title, maximum, dueAt, questions, countedAttempt, showsGrades });
  play.tell(
    `${title}: its questions have ${questions.map(({ points, key }) => `${points} points (${key ?? "essay"})`).join(", ")}`,
  );
  const last = present(questions.at(-1), "it has questions");
  const deductions = deductionsOf(play, work, { partId: last.itemId });
  const attempts = new Map<string, Attempt>();

  async function submit(student: Player) {
    const options = questions.map(({ key }) => (key === null ? null : chance.pick([6, 7, 7])));
    const texts = options.map((option) => String(option ?? "an essay"));
    play.tell(`${title}: ${student.name} answers ${texts.join(", ")}`);
    const { attemptId } = await play.students.start(student.name, title, ...texts);
    await course.term.act(student.name, "quizzes.submitAttempt", { attemptId });
    attempts.set(
      attemptId,
      recordAttempt(play, work, student, { answers: options.map((option) => ({ option, byHand: null })) }),
    );
  }

  /** Grades the last question of an attempt: the first that waits, or one next to it. */
  async function grade(mayLeaf: boolean) {
    if (![...attempts.values()].some(({ students }) => students.some(({ hasLeft }) => !hasLeft))) return;
    const open = (more = {}) =>
      play.read("grace", "quizzes.getAnswerToGrade", { quizId, itemId: last.itemId, ...more });
    const first = await open();
    const answerId = mayLeaf ? chance.pick([first.nextId, first.previousId]) : null;
    const shown = answerId ? await open({ answerId }) : first;
    const attempt = present(attempts.get(shown.attemptId), "it was recorded");
    const { deductionIds, told, ...applied } = await deductions.pick();
    const points = play.somePoints(last.points);
    play.tell(
      `${title}: the last answer of ${attempt.students[0]?.name} from ${play.dateOf(attempt.arrivedAt)} gets ${points}${told}`,
    );
    const replaceEntered = watchEntered(play, work);
    await play.teach("quizzes.gradeAnswer", {
      answerId: shown.answerId,
      version: shown.grades.length,
      points,
      deductionIds,
    });
    present(attempt.answers.at(-1), "it was answered").byHand = handGrade(points, applied);
    replaceEntered();
  }

  async function regrade() {
    const question = chance.pick(questions.slice(1));
    const rule = chance.pick(["key", "full_credit", "dropped"] as const);
    const key = rule === "key" && question.key !== null ? chance.pick([6, 7]) : question.key;
    const { itemId, text } = question;
    play.tell(
      `${title}: question ${questions.indexOf(question) + 1} is regraded: ${rule}, with the key ${key}`,
    );
    if (key !== question.key)
      await play.teach("question-bank.updateItem", {
        itemId,
        version: question.version++,
        content: contentOf({ text, key }),
      });
    question.key = key;
    await play.finishWork();
    if (attempts.size === 0 || (rule === "key" && question.rule === "key")) return;
    await play.teach("quizzes.regradeItem", {
      quizId,
      itemId,
      itemVersion: question.version,
      action: rule === "key" ? "current_key" : rule,
    });
    question.rule = rule;
    await play.finishWork();
  }

  async function release(released: boolean) {
    play.tell(`${title}: staff ${released ? "release" : "hide"} the results`);
    await play.teach("quizzes.releaseResults", { quizId, released });
    work.showsGrades = released ? "at_once" : showsGrades;
  }

  async function pagesOf(student: Player): Promise<Shown[]> {
    const results = await play.read("grace", "quizzes.listResults", { quizId });
    return [
      {
        page: "listResults",
        isCounted: true,
        reader: "staff",
        points: results.items.find(({ studentId }) => studentId === play.personId(student))?.steps?.points,
      },
    ];
  }

  const waiting = () =>
    [...attempts.values()].filter(({ answers }) => last.key === null && !answers.at(-1)?.byHand);
  return {
    ...{ work, submit, pagesOf, attemptsMax: 3, closesWhenDue: true },
    actions: [
      () => grade(false),
      () => grade(true),
      regrade,
      regrade,
      () => release(!chance.oneIn(3)),
      deductions.change,
      ...dateActions(play, work, "closesAt"),
    ],
    finishing: () => [...waiting().map(() => () => grade(false)), () => release(true)],
  };
}

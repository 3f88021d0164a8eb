/** Measures knowledge tracing: how well the product's model forecasts each next answer of students it wasn't trained on. */
import { join } from "node:path";
import { auc, calibration } from "#slices/predictions/api.ts";
import { countAnswers, type Difficulties, difficultiesOf } from "#slices/skills/model/difficulty.ts";
import { withFeatures } from "#slices/skills/model/learner.ts";
import { chanceOf, shippedWeights, trainWeights, type Weights } from "#slices/skills/model/weights.ts";
import type { AnswerCounts } from "#slices/skills/stored-values.ts";
import { type Report, table } from "./figures.ts";
import { BadInput, readText } from "./inputs.ts";

interface Answer {
  readonly skillId: string;
  readonly credit: 0 | 1;
}
type Student = readonly Answer[];

/** `folder` has `train.csv` and `test.csv`, with three lines for each student: the count, the skills, the results. */
export async function evaluateTracing(folder: string): Promise<Report> {
  const rows = {
    train: await readStudents(join(folder, "train.csv")),
    test: await readStudents(join(folder, "test.csv")),
  };
  const repeats = repeatingPairs(rows.train);
  const train = rows.train.map((student) => mergeRepeats(student, repeats));
  const test = rows.test.map((student) => mergeRepeats(student, repeats));
  const counts = new Map<string, AnswerCounts>();
  for (const student of train) countAnswers(counts, student);
  const examples = train.flatMap((student) =>
    examplesOf(student, difficultiesOf(counts, countAnswers(new Map(), student))),
  );
  const trained = measure(await trainWeights(examples), test, difficultiesOf(counts));
  const counted = measure(shippedWeights, test, difficultiesOf(counts));
  const shipped = measure(shippedWeights, test, difficultiesOf(new Map()));
  const answers = test.flat().length;
  const mergedRows = rows.test.flat().length - answers;
  return {
    json: { ...trained, shipped, shippedWithDifficulties: counted, answers, mergedRows },
    text: [
      `Knowledge tracing: ${answers} answers of ${test.length} students, after merging ${mergedRows} repeated rows`,
      table([
        { model: "trained on train.csv", ...trained },
        { model: "shipped weights, difficulties counted", ...counted },
        { model: "shipped weights only", ...shipped },
      ]),
    ].join("\n"),
  };
}

function examplesOf(student: Student, difficulties: Difficulties) {
  return Array.from(withFeatures(difficulties, student), ({ answer, features }) => ({
    features,
    key: answer.skillId,
    outcome: answer.credit,
  }));
}

function measure(weights: Weights, students: readonly Student[], difficulties: Difficulties) {
  const examples = students.flatMap((student) => examplesOf(student, difficulties));
  const forecasts = examples.map((example) => chanceOf(weights, example));
  const outcomes = examples.map(({ outcome }) => outcome);
  return { auc: auc(forecasts, outcomes), calibration: calibration(forecasts, outcomes).error };
}

const pairOf = (before: Answer, answer: Answer) => `${before.skillId} ${answer.skillId}`;

/**
 * Some sets list one answer once for each of its skills, so a model could look it up. The files don't say which rows
 * those are. They show as pairs of different skills whose results agree far more often than two answers would.
 */
function repeatingPairs(students: readonly Student[]): Set<string> {
  const pairs = new Map<string, { count: number; agreeing: number; wrong: number }>();
  for (const student of students)
    for (const [at, answer] of student.entries()) {
      const before = student[at - 1];
      if (before === undefined || before.skillId === answer.skillId) continue;
      const pair = pairs.get(pairOf(before, answer)) ?? { count: 0, agreeing: 0, wrong: 0 };
      pairs.set(pairOf(before, answer), pair);
      pair.count++;
      if (before.credit !== answer.credit) continue;
      pair.agreeing++;
      pair.wrong += 1 - answer.credit;
    }
  // Two easy skills also agree, but hardly ever by both being wrong.
  const isRepeat = ({ count, agreeing, wrong }: { count: number; agreeing: number; wrong: number }) =>
    count >= 20 && agreeing >= 0.9 * count && wrong >= 5 && wrong >= 2 * (count - agreeing);
  return new Set([...pairs].filter(([, pair]) => isRepeat(pair)).map(([name]) => name));
}

/** Merged rows become one answer in a joint skill. The results play no part in this, so they can't leak through it. */
function mergeRepeats(student: Student, repeats: ReadonlySet<string>): Student {
  const merged: Answer[] = [];
  let skillIds: string[] = [];
  for (const [at, answer] of student.entries()) {
    const before = student[at - 1];
    const isRepeat =
      before !== undefined && repeats.has(pairOf(before, answer)) && !skillIds.includes(answer.skillId);
    skillIds = [...(isRepeat ? skillIds : []), answer.skillId];
    const first = isRepeat ? merged.pop() : answer;
    merged.push({ skillId: skillIds.join("+"), credit: (first ?? answer).credit });
  }
  return merged;
}

export async function readStudents(file: string): Promise<Student[]> {
  const lines = (await readText(file)).trim().split(/\r\n|\r|\n/);
  const cellsOf = (at: number) =>
    (lines[at] ?? "")
      .split(",")
      .map((cell) => cell.trim())
      .filter((cell) => cell !== "");
  const students: Student[] = [];
  for (let at = 0; at < lines.length; at += 3) {
    const skills = cellsOf(at + 1);
    const results = cellsOf(at + 2).map(Number);
    if (skills.length !== results.length || results.some((result) => !(result >= 0 && result <= 1)))
      throw new BadInput(
        `${file}, line ${at + 3}: expected a result of 0 or 1 for each skill in the line above.`,
      );
    students.push(skills.map((skillId, position) => ({ skillId, credit: results[position] === 1 ? 1 : 0 })));
  }
  if (students.every(({ length }) => length === 0)) throw new BadInput(`${file} has no answers.`);
  return students;
}

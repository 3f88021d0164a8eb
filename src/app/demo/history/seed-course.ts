/** Creates the contents of the demo's course with a history: each week has a page, a practice quiz and an assignment. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { dayMs } from "#base/time-units.ts";
import type { StoredItem } from "#slices/question-bank/api.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { people } from "../school.ts";
import { weeks } from "./class.ts";

export const instructor = people.ines.email;
const contentFolder = join(import.meta.dirname, "../content/python");
const levels = ["Not yet", "Partly", "Well done"].map((title, at) => ({ title, points: 1 + at * 2 }));

export interface SeededWeek {
  readonly startsAt: number;
  readonly dueAt: number;
  readonly materialId: string;
  readonly quizId: string;
  /** In the order of the quiz. The first option of each is the right one. */
  readonly questions: readonly { readonly skill: string; readonly item: StoredItem }[];
  readonly assignmentId: string;
  readonly criteria: readonly {
    readonly criterionId: string;
    readonly title: string;
    readonly levels: readonly { readonly levelId: string }[];
  }[];
}

/** Returns the weeks that students can see. */
export async function seedWeeks(
  caller: DemoCaller,
  courseId: string,
  startedAt: number,
): Promise<SeededWeek[]> {
  const bank = await readQuestions();
  const seeded: SeededWeek[] = [];
  const placements: { courseId: string; moduleId: string; assignmentId: string }[] = [];
  for (const [number, week] of weeks.entries()) {
    const { title } = week;
    const published = "assignment" in week;
    const { moduleId } = await caller.call<{ moduleId: string }>(instructor, "courses.createModule", {
      courseId,
      title: `Week ${number + 1}: ${title}`,
      published,
    });
    const text = await readFile(join(contentFolder, week.file), "utf8");
    const page = { courseId, moduleId, title, text: text.replace(/^# .*\n+/, ""), published: true };
    const { materialId } = await caller.call<{ materialId: string }>(
      instructor,
      "materials.createPage",
      page,
    );
    if (!published) continue;
    const skills = [...text.matchAll(/^## (.*)$/gm)].map(([, heading = ""]) => heading);
    const questions = [];
    for (const skill of skills)
      for (const content of bank.get(skill) ?? [])
        questions.push({
          skill,
          item: await caller.call<StoredItem>(instructor, "question-bank.createItem", {
            courseId,
            category: [`Week ${number + 1}`],
            content,
          }),
        });
    const { quizId } = await caller.call<{ quizId: string }>(instructor, "quizzes.createQuiz", {
      courseId,
      title: `Check yourself: ${title}`,
      isGraded: false,
      attemptsMax: null,
      reviewSolutions: "after_submit",
      parts: [{ slots: questions.map(({ item }) => ({ itemId: item.itemId, points: 1 })) }],
      published,
    });
    const startsAt = startedAt + number * 7 * dayMs;
    const dueAt = startsAt + 9 * dayMs;
    const assignment = await seedAssignment(
      caller,
      { courseId, title: week.assignment, instructions: week.task, dueAt },
      skills,
    );
    placements.push(
      ...[quizId, assignment.assignmentId].map((assignmentId) => ({ courseId, moduleId, assignmentId })),
    );
    seeded.push({ startsAt, dueAt, materialId, quizId, questions, ...assignment });
  }
  for (const placement of placements) await caller.call(instructor, "materials.placeAssignment", placement);
  return seeded;
}

async function seedAssignment(
  caller: DemoCaller,
  settings: {
    readonly courseId: string;
    readonly title: string;
    readonly instructions: string;
    readonly dueAt: number;
  },
  skills: readonly string[],
): Promise<Pick<SeededWeek, "assignmentId" | "criteria">> {
  const { assignmentId } = await caller.call<{ assignmentId: string }>(
    instructor,
    "assignments.createAssignment",
    {
      ...settings,
      pointsMax: 10,
      published: true,
    },
  );
  const { criteria } = await caller.call<Pick<SeededWeek, "criteria">>(instructor, "assignments.setRubric", {
    assignmentId,
    version: 0,
    criteria: skills.map((title) => ({ title, levels })),
  });
  return { assignmentId, criteria };
}

/** Each paragraph of the file has a skill, then a line for each question: its text, the right answer, and wrong ones. */
async function readQuestions() {
  const paragraphs = (await readFile(join(contentFolder, "questions.txt"), "utf8")).trim().split("\n\n");
  return new Map(
    paragraphs.map((paragraph) => {
      const [skill = "", ...lines] = paragraph.split("\n");
      const questions = lines.map((line) => {
        const [text = "", ...answers] = line.split(" | ");
        const options = answers.map((answer, at) => ({
          id: `o${at}`,
          text: answer,
          credit: at === 0 ? 1 : 0,
        }));
        return { type: "single_choice", text, options };
      });
      return [skill, questions];
    }),
  );
}

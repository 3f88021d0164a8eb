import { z } from "zod";
import { evenInView } from "#kernel/access/private-tables.ts";
import { gather } from "#kernel/contributions/point.ts";
import { courseIdField, isCourseStaff, studentIdsOf } from "#slices/courses/api.ts";
import { ProblemImage } from "../schema.ts";
import { pictureIdsIn, picturesOf } from "../sheets/files.ts";
import { operation } from "../tables.ts";
import { confirmedProblems } from "./open-problems.ts";
import { excerptOfProblem } from "./own-problems.ts";

/** With fewer students, a figure would be about one of them. */
const studentsMin = 3;
const listedMax = 30;

const StuckPart = z
  .object({
    problemId: z.string(),
    sheetTitle: z.string(),
    label: z.string().meta({ description: "Of the problem, and of the part if it has several." }),
    excerpt: z.string(),
    students: z.int().meta({ description: "How many have tried it." }),
    stuck: z.int().meta({ description: "How many of them didn't solve it on their own." }),
    step: z
      .object({ number: z.int(), students: z.int(), markdown: z.string() })
      .nullable()
      .meta({ description: "The step of the solution at which most say that they went wrong." }),
    wrongAnswer: z
      .object({ text: z.string(), students: z.int() })
      .nullable()
      .meta({ description: "The most common one, if several gave it." }),
  })
  .meta({ id: "StuckPart" });

function mostCommon<Value>(values: readonly Value[]): { value: Value; students: number } | null {
  const [most] = [...Map.groupBy(values, (value) => value)].sort(
    ([, one], [, other]) => other.length - one.length,
  );
  return most === undefined ? null : { value: most[0], students: most[1].length };
}

/** Only first attempts count, and no one is named. */
export const listStuckParts = operation({
  name: "problems.listStuckParts",
  summary: "Lists the parts of problems that the class gets stuck on, and where in the solution.",
  kind: "read",
  cost: "heavy",
  returns: "blobs",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    parts: z.array(StuckPart).meta({
      description: `Up to ${listedMax} that at least ${studentsMin} students have tried, the hardest first.`,
    }),
    images: z.array(ProblemImage),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId }, db }) {
    const students = new Set(await studentIdsOf(db, courseId));
    const attempts = await evenInView(db)
      .selectFrom("problem_attempts")
      .select(["person_id", "problem_id", "parts"])
      .where("course_id", "=", courseId)
      .where("number", "=", 1)
      .orderBy("person_id")
      .execute();
    const byProblem = Map.groupBy(
      attempts.filter((row) => students.has(row.person_id)),
      (row) => row.problem_id,
    );
    const found = [];
    for (const problem of await confirmedProblems(db, courseId)) {
      const work = (byProblem.get(problem.id) ?? []).flatMap(({ parts }) => parts);
      if (work.length < studentsMin) continue;
      const { parts } = await db
        .selectFrom("problems")
        .select("parts")
        .where("id", "=", problem.id)
        .executeTakeFirstOrThrow();
      for (const part of parts) {
        const tried = work.filter(({ partId, hasTried }) => partId === part.partId && hasTried);
        const stuck = tried.filter(({ credit, isStuck, answers }) =>
          credit === null ? isStuck || (part.answer !== "" && answers.length > 0) : credit < 1,
        );
        if (tried.length < studentsMin || stuck.length === 0) continue;
        const step = mostCommon(stuck.flatMap(({ wrongStep }) => wrongStep || []));
        const firstWrong = stuck.flatMap(({ answers, credit, isSelfRated }) =>
          (credit !== null && !isSelfRated ? answers.slice(0, -1) : answers).slice(0, 1),
        );
        const answer = part.answer === "" ? null : mostCommon(firstWrong);
        found.push({
          sheet: problem.sheet,
          problemId: problem.id,
          sheetTitle: problem.sheet.title,
          label: part.label === "" ? problem.label : `${problem.label} (${part.label})`,
          excerpt: excerptOfProblem(problem),
          students: tried.length,
          stuck: stuck.length,
          step: step && {
            number: step.value,
            students: step.students,
            markdown: part.steps[step.value - 1] ?? "",
          },
          wrongAnswer:
            answer !== null && answer.students > 1 ? { text: answer.value, students: answer.students } : null,
        });
      }
    }
    const parts = found
      .sort((one, other) => other.stuck / other.students - one.stuck / one.students)
      .slice(0, listedMax);
    return {
      parts,
      images: await gather(parts, ({ sheet, step }) => picturesOf(db, sheet, pictureIdsIn(step))),
    };
  },
});

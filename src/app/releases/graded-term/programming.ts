/** A course whose assignments have tests. It includes the ways in which 0.4 turns their scores into wrong grades. */
import { adding } from "../term/add-work.ts";
import { addCourse, type Course } from "../term/course.ts";
import { doing } from "../term/do-work.ts";
import type { Story } from "../term/keeping.ts";
import { day, type Term } from "../term/term.ts";
import { firstDay, grading, lastDay } from "./grading.ts";

/** A program that prints its input gets 10 points, and one that always prints 1 gets 4. */
export const program = (second: string) => ({
  language: "python",
  tests: [
    { name: "One", input: "1", expected: "1", points: 4 },
    { name: "Two", input: "2", expected: second, points: 6 },
  ],
});

export async function* programming(term: Term): Story {
  yield firstDay;
  const course = await addCourse(term, {
    ...{ code: "CS", title: "Programming" },
    teams: [
      ["ada", "ben"],
      ["cleo", "dev"],
    ],
  });
  const { idOf, groupSetId } = course;
  const [add, work, staff] = [adding(course), doing(course), grading(course)];
  const settings = { dueAt: day(84), pointsMax: 10, latePolicy: "fixed", latePercent: 50 };
  await add.assignment("Echo", settings);
  await add.assignment("Mistaken test", { ...settings, pointsMax: 15 });
  await add.assignment("In pairs", { ...settings, groupSetId });
  await add.assignment("Not applied", settings);
  for (const title of ["Echo", "Mistaken test", "In pairs", "Not applied"]) {
    const tests = program(title === "Mistaken test" ? "3" : "2");
    await term.teach("autograders.setTests", { assignmentId: idOf(title), version: 0, program: tests });
  }

  yield 80;
  for (const title of ["Echo", "Mistaken test", "In pairs", "Not applied"]) {
    await staff.submitProgram("ada", title, "INPUT");
    await staff.submitProgram("cleo", title, "1");
  }
  for (const prints of ["INPUT", "1"]) await staff.submitProgram("dev", "Echo", prints);
  await staff.submitProgram("ben", "Echo", "INPUT");
  await finishRuns(course, "Echo");

  yield 86;
  // In 0.4, only the latest attempt counts: Ben's is late, and Dev's is worse than his first.
  await staff.submitProgram("ben", "Echo", "INPUT");
  for (const title of ["Echo", "Mistaken test", "In pairs"]) await applyScores(course, title);
  // Three points by hand stay on top of the score when the test is corrected.
  await staff.grade("Mistaken test", "ada", { points: 7, feedback: "Neat code." });
  const assignmentId = idOf("Mistaken test");
  await term.teach("autograders.setTests", { assignmentId, version: 1, program: program("2") });
  await term.teach("autograders.rerunTests", { assignmentId });
  await applyScores(course, "Mistaken test");
  await staff.submissionOf("ben", "Echo");
  for (const title of ["Echo", "Mistaken test"]) await work.release(title);

  yield lastDay;
  return course;
}

interface Score {
  readonly submissionId: string;
  readonly isDone: boolean;
  readonly isOutdated: boolean;
  readonly newGrade: number | null;
}

export async function finishRuns({ term, idOf }: Course, title: string): Promise<readonly Score[]> {
  for (let round = 0; round < 100; round++) {
    await term.school().finishWork();
    const { scores } = await term.teach<{ scores: Score[] }>("autograders.listTestScores", {
      assignmentId: idOf(title),
    });
    if (scores.every(({ isDone, isOutdated }) => isDone && !isOutdated)) return scores;
  }
  throw new Error(`The tests of ${title} don't finish.`);
}

export async function applyScores(course: Course, title: string): Promise<void> {
  const changes = (await finishRuns(course, title)).flatMap(({ submissionId, newGrade }) =>
    newGrade === null ? [] : { submissionId, newGrade },
  );
  if (changes.length > 0)
    await course.term.teach("autograders.applyTestScores", { assignmentId: course.idOf(title), changes });
}

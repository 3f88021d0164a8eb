/** Programs with tests, for the stories of a term. */
import type { Course } from "../term/course.ts";

/** A program that prints its input gets 10 points, and one that always prints 1 gets 4. */
export const program = (second: string) => ({
  language: "python",
  tests: [
    { name: "One", input: "1", expected: "1", points: 4 },
    { name: "Two", input: "2", expected: second, points: 6 },
  ],
});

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

/** An assignment's automatic tests. The scripted runner prints what a program says, or its input for `INPUT`. */
import { applyScores, finishRuns, program } from "#app/releases/graded-term/programming.ts";

import { currentSubmissionOf } from "../calculation/grades.ts";
import { sum } from "../calculation/points.ts";
import type { Attempt, Submission, Work } from "../calculation/record.ts";
import type { Play } from "../play.ts";

export async function addTests(play: Play, work: Work) {
  const { chance, course } = play;
  const assignmentId = play.idOf(work);
  const programs = new Map<Attempt, string>();
  let [expected, version, isWaiting] = ["2", 0, false];
  const save = () =>
    play.teach("autograders.setTests", { assignmentId, version: version++, program: program(expected) });
  await save();

  const scoreOf = (prints: string) =>
    sum(
      program(expected).tests.map((test) =>
        prints.replace("INPUT", test.input) === test.expected ? test.points : 0,
      ),
    );

  /** A score only becomes part of the record when it's applied. */
  function recordScores({ attempts }: Submission): void {
    for (const attempt of attempts) attempt.score = scoreOf(programs.get(attempt) ?? "");
  }

  async function finish() {
    if (isWaiting) await finishRuns(course, work.title);
    isWaiting = false;
  }

  async function rerun() {
    expected = expected === "2" ? "3" : "2";
    play.tell(`${work.title}: the test for 6 points now expects ${expected}, and all are rerun`);
    await save();
    await play.teach("autograders.rerunTests", { assignmentId });
    isWaiting = true;
    await finish();
  }

  const isCurrent = (submission: Submission) =>
    play.players.some((each) => currentSubmissionOf(work, each) === submission);

  async function apply() {
    play.tell(`${work.title}: staff apply the scores`);
    await applyScores(course, work.title);
    for (const submission of work.submissions)
      if (!submission.attempts.at(-1)?.isWithdrawn && isCurrent(submission)) recordScores(submission);
  }

  return {
    ...{ finish, apply, recordScores, actions: [rerun, apply, apply] },
    points: sum(program(expected).tests.map(({ points }) => points)),
    someProgram: () => chance.pick(["INPUT", "INPUT", "1", "2", "3", "nothing"]),
    note(attempt: Attempt, prints: string): void {
      programs.set(attempt, prints);
      isWaiting = true;
    },
  };
}

/** Assignments: alone or in teams, and graded with points, a rubric or tests. */
import { present } from "#base/assert.ts";
import { gradeStateOf, hasPoints as hasPointsIn, submissionOf } from "../calculation/grades.ts";
import { pointsOf, rounded, sum } from "../calculation/points.ts";
import type { Attempt, Submission, Work } from "../calculation/record.ts";
import { checkWhatWasTold } from "../checks.ts";
import { dateActions, policyInput, somePolicy } from "../dates.ts";
import { deductionsOf } from "../deductions.ts";
import { recordMaximum, watchEntered } from "../gradebook.ts";
import type { Action, Piece, Play, Player, Shown } from "../play.ts";
import { handGrade, recordAttempt, recordWork } from "../recording.ts";
import { addRubric } from "./rubric.ts";
import { addTests } from "./tests.ts";

type Grading = "points" | "rubric" | "tests" | "tests and rubric";

export async function addAssignment(play: Play, title: string, gradedBy: Grading): Promise<Piece> {
  const { chance } = play;
  const work = await create(play, title, gradedBy);
  const assignmentId = play.idOf(work);
  const deductions = deductionsOf(play, work);
  const tests = gradedBy.includes("tests") ? await addTests(play, work) : null;
  const rubric = gradedBy.includes("rubric") ? await addRubric(play, work, tests?.points ?? 0) : null;
  const ids = new Map<Submission["owner"], string>();
  const idOf = ({ owner }: Submission) => present(ids.get(owner), "it was submitted");
  const open = (submission: Submission) =>
    play.read("grace", "assignments.getSubmission", { submissionId: idOf(submission) });
  const mine = (student: Player) => play.read(student.name, "assignments.getMySubmission", { assignmentId });
  const standing = (submission: Submission) => submission.attempts.filter(({ isWithdrawn }) => !isWithdrawn);
  const hasPoints = (submission: Submission, attempt: Attempt) =>
    attempt.students.some((student) => pointsOf(work, submission, attempt, student) !== null);
  const isGraded = (submission: Submission) =>
    standing(submission).some((attempt) => hasPoints(submission, attempt));
  /** An action on one of the submissions that qualify, if there is any. */
  const onSome =
    (
      qualifies: (submission: Submission) => boolean,
      act: (submission: Submission) => Promise<void>,
    ): Action =>
    async () => {
      const submissions = work.submissions.filter(qualifies);
      if (submissions.length > 0) await act(chance.pick(submissions));
    };

  async function submit(student: Player) {
    const { terms } = await mine(student);
    const before = play.standing(student, "student");
    const prints = tests?.someProgram();
    play.tell(`${title}: ${student.name} submits${prints ? ` a program that prints ${prints}` : ""}`);
    const submissionId = await (prints
      ? play.staff.submitProgram(student.name, title, prints)
      : play.students.submit(student.name, title));
    const attempt = recordAttempt(play, work, student);
    ids.set((work.isForTeams && student.team) || student, submissionId);
    if (prints) tests?.note(attempt, prints);
    const submission = submissionOf(work, student);
    if (submission?.attempts.includes(attempt)) checkWhatWasTold(play, work, student, terms, before);
    if (chance.oneIn(8)) await withdraw(student, attempt);
  }

  async function withdraw(student: Player, attempt: Attempt) {
    const { attempts } = present(
      work.submissions.find((each) => each.attempts.includes(attempt)),
      "it was recorded",
    );
    play.tell(`${title}: ${student.name} withdraws attempt ${attempts.length}`);
    await play.course.term.act(student.name, "assignments.withdrawSubmission", {
      assignmentId,
      attempt: attempts.length,
    });
    attempt.isWithdrawn = true;
  }

  async function grade(submission: Submission, attempt: Attempt) {
    await tests?.finish();
    const number = submission.attempts.indexOf(attempt) + 1;
    const { deductionIds, told, ...applied } = await deductions.pick();
    const levels = rubric?.pick();
    const isFromMaximum = gradedBy === "points" && deductionIds.length > 0 && chance.oneIn(2);
    const points = levels?.points ?? (isFromMaximum ? work.maximum : play.somePoints(work.maximum));
    const waivesLateness = chance.oneIn(6);
    const members = work.isForTeams && !tests ? attempt.students.filter(() => chance.oneIn(5)) : [];
    const memberPoints = new Map(members.map((member) => [member, play.somePoints(work.maximum)]));
    const exceptions = [...memberPoints].map(([member, own]) => `, ${own} for ${member.name}`).join("");
    play.tell(
      `${title}: attempt ${number} of ${submission.owner.name} gets ${points}${told}${exceptions}${waivesLateness ? ", lateness waived" : ""}`,
    );
    const replaceEntered = watchEntered(play, work);
    await play.teach("assignments.gradeSubmission", {
      ...{
        submissionId: idOf(submission),
        version: (await open(submission)).work.version,
        deductionIds,
        waivesLateness,
      },
      attempt: number,
      ...(levels ? { levels: levels.chosen } : !isFromMaximum && { points }),
      adjustments: [...memberPoints].map(([member, own]) => ({
        studentId: play.personId(member),
        points: own,
      })),
    });
    tests?.recordScores(submission);
    // A rubric's points are added to the score. Points that are typed include it.
    const scoreSeen = attempt.score && (levels ? 0 : Math.min(attempt.score, work.maximum));
    const deducted = sum(applied.deductions.map((each) => rounded(each.points)));
    const differing = [...memberPoints].filter(([, own]) => own !== rounded(Math.max(0, points - deducted)));
    const beforeDeductions = new Map(differing.map(([member, own]) => [member, own + deducted]));
    attempt.byHand = handGrade(points, { ...applied, memberPoints: beforeDeductions, scoreSeen });
    attempt.isWaived = waivesLateness;
    replaceEntered();
  }

  async function choose(submission: Submission) {
    const attempt = submission.chosen
      ? null
      : chance.pick(standing(submission).filter((each) => hasPoints(submission, each)));
    const number = attempt && submission.attempts.indexOf(attempt) + 1;
    play.tell(`${title}: staff choose attempt ${number ?? "none"} of ${submission.owner.name}`);
    const { version } = (await open(submission)).work;
    await play.teach("assignments.chooseAttempt", {
      submissionId: idOf(submission),
      attempt: number,
      version,
    });
    submission.chosen = attempt;
  }

  async function release(submissions: readonly Submission[], isReleased: boolean) {
    if (submissions.length === 0) return;
    play.tell(
      `${title}: staff ${isReleased ? "release" : "hide"} the grades of ${submissions.map(({ owner }) => owner.name).join(", ")}`,
    );
    const hidden = isReleased ? [] : submissions.flatMap(({ releasedTo }) => [...releasedTo]);
    const input = { assignmentId, submissionIds: submissions.map(idOf) };
    await (isReleased
      ? play.teach("assignments.releaseGrades", input)
      : play.teach("assignments.hideGrades", { ...input, reason: "Too early" }));
    for (const submission of submissions)
      for (const student of play.players)
        if (isReleased && hasPointsIn(work, submission, student)) submission.releasedTo.add(student);
        else submission.releasedTo.delete(student);
    const isForAll =
      hidden.length > 0 && !play.players.some((each) => gradeStateOf(work, each) === "released");
    for (const student of isForAll ? play.players : hidden) work.held.add(student);
  }

  async function pagesOf(student: Player): Promise<Shown[]> {
    const { items } = await play.read(student.name, "assignments.getGrades", {
      courseId: play.course.courseId,
      assignmentId,
    });
    const own: Shown[] = [
      { page: "getMySubmission", reader: "student", points: (await mine(student)).submission?.grade?.points },
      { page: "getGrades", reader: "student", points: items[0]?.grade?.points },
    ];
    const submission = submissionOf(work, student);
    // Staff see one number for a whole team, whose members can have different ones.
    if (!submission || work.isForTeams) return own;
    const list = await play.read("grace", "assignments.listSubmissions", { assignmentId });
    return [
      ...own,
      { page: "getSubmission", reader: "staff", points: (await open(submission)).work.grade?.points },
      {
        page: "listSubmissions",
        isCounted: true,
        reader: "staff",
        points: list.items.find((line) => line.submissionId === idOf(submission))?.points,
      },
    ];
  }

  const gradeOne = onSome(
    (submission) => standing(submission).length > 0,
    (submission) => grade(submission, chance.pick(standing(submission).slice(chance.oneIn(2) ? -1 : 0))),
  );
  const releaseAll = () => release(work.submissions.filter(isGraded), true);
  return {
    ...{ work, submit, pagesOf, attemptsMax: 3 },
    actions: [
      ...[gradeOne, gradeOne, gradeOne, gradeOne, releaseAll, releaseAll, deductions.change],
      onSome(
        (submission) =>
          isGraded(submission) && play.players.some((student) => submissionOf(work, student) === submission),
        choose,
      ),
      onSome(isGraded, (submission) => release([submission], submission.releasedTo.size === 0)),
      () => changeCountedAttempt(play, work),
      ...dateActions(play, work, "dueAt"),
      ...(tests?.actions ?? []),
      ...(gradedBy === "points" ? [() => changeMaximum(play, work, deductions.scale)] : []),
    ],
    finishing: () => [
      ...(tests && !rubric
        ? [tests.apply]
        : work.submissions.flatMap((submission) =>
            standing(submission)
              .slice(-1)
              .filter(({ byHand }) => !byHand)
              .map((attempt) => () => grade(submission, attempt)),
          )),
      releaseAll,
    ],
  };
}

async function create(play: Play, title: string, gradedBy: Grading): Promise<Work> {
  const { chance } = play;
  const maximum = chance.pick(
    { points: [10, 25, 100], rubric: [20], tests: [8, 10, 15], "tests and rubric": [20] }[gradedBy],
  );
  const [dueAt, latePolicy, isForTeams] = [play.someDueDate(), somePolicy(play), chance.oneIn(3)];
  const countedAttempt = chance.pick(["best", "best", "latest"] as const);
  await play.add.assignment(title, {
    ...{ pointsMax: maximum, dueAt, ...policyInput(latePolicy), countedAttempt, withdrawal: "until_graded" },
    resubmission: chance.oneIn(4) ? "until_graded" : "after_release",
    ...(isForTeams && { groupSetId: play.course.groupSetId }),
  });
  if (isForTeams) play.tell(`${title}: is for teams`);
  return recordWork(play, {
    title,
    maximum,
    dueAt,
    latePolicy,
    isForTeams,
    countedAttempt,
    needsRubric: gradedBy === "tests and rubric",
    showsGrades: "on_release",
  });
}

async function changeCountedAttempt(play: Play, work: Work): Promise<void> {
  const countedAttempt = work.countedAttempt === "best" ? "latest" : "best";
  play.tell(`${work.title}: now counts the ${countedAttempt} attempt`);
  await play.staff.change(work.title, { countedAttempt });
  work.countedAttempt = countedAttempt;
}

async function changeMaximum(
  play: Play,
  work: Work,
  scaleDeductions: (factor: number) => void,
): Promise<void> {
  const pointsMax = play.chance.pick([10, 20, 25, 50, 100].filter((points) => points !== work.maximum));
  const scalesGrades = play.chance.oneIn(2);
  play.tell(
    `${work.title}: now has ${pointsMax} points, and grades ${scalesGrades ? "are scaled" : "keep their points"}`,
  );
  await play.staff.change(work.title, { pointsMax, scalesGrades });
  const factor = scalesGrades ? pointsMax / work.maximum : 1;
  scaleDeductions(factor);
  for (const grade of work.submissions.flatMap(({ attempts }) =>
    attempts.flatMap(({ byHand }) => byHand ?? []),
  )) {
    grade.points *= factor;
    for (const [member, own] of grade.memberPoints) grade.memberPoints.set(member, own * factor);
  }
  recordMaximum(work, pointsMax, scalesGrades);
}

/** Plays the term of one seed, and stops at the first check that finds a disagreement. */
import { addCourse } from "#app/releases/term/course.ts";
import type { Term as School } from "#app/releases/term/term.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type Chance, chanceOf } from "../../../nemesis/chance.ts";
import type { Term } from "./calculation/record.ts";
import { checkFiles, checkGrades, checkPages } from "./checks.ts";
import { giveLateDays } from "./dates.ts";
import {
  categorize,
  changeScheme,
  changeTeam,
  columnActions,
  comeBack,
  joinLate,
  leave,
  replaceWork,
} from "./gradebook.ts";
import { addAssignment } from "./kinds/assignment.ts";
import { addGame, addLesson, addSurvey, addToolGrade } from "./kinds/automatic.ts";
import { addAttendance, addColumn } from "./kinds/columns.ts";
import { addPaper } from "./kinds/paper.ts";
import { addPeerReview } from "./kinds/peer-review.ts";
import { addQuiz } from "./kinds/quiz.ts";
import { type Action, type Piece, type Play, type Player, playIn, type Step } from "./play.ts";

/** Everything happens in this many days. */
export const termDays = 11;

type Kind = readonly [name: string, add: (play: Play, title: string) => Promise<Piece>];

/** Every term has two of these, because most rules are about them. */
const assignments: readonly Kind[] = [
  ["Essay", (play, title) => addAssignment(play, title, "points")],
  ["Report", (play, title) => addAssignment(play, title, "rubric")],
  [
    "Program",
    (play, title) => addAssignment(play, title, play.chance.oneIn(3) ? "tests and rubric" : "tests"),
  ],
];

const kinds: readonly Kind[] = [
  ...assignments,
  ["Quiz", addQuiz],
  ["Quiz", addQuiz],
  ["Exam", (play, title) => addPaper(play, title, false)],
  ["Homework", (play, title) => addPaper(play, title, true)],
  ["Review", addPeerReview],
  ["Survey", addSurvey],
  ["Game", addGame],
  ["Lesson", addLesson],
  ["Tool", addToolGrade],
  ["Attendance", addAttendance],
  ["Column", addColumn],
];

/** How long after the due date work arrives. Several are at the edge of a day. */
const delays = [
  -30 * hourMs,
  -5 * hourMs,
  -minuteMs,
  0,
  1_000,
  3 * hourMs,
  dayMs,
  dayMs + 1_000,
  2 * dayMs - 30 * minuteMs,
  2 * dayMs + 30 * minuteMs,
  3.5 * dayMs,
];

export interface Outcome {
  readonly seed: number;
  readonly story: readonly string[];
  readonly disagreements: readonly string[];
}

export async function playTerm(school: School, seed: number): Promise<Outcome> {
  const play = await beginPlay(school, seed, chanceOf(seed));
  try {
    const pieces = await addPieces(play);
    for (const { at, action } of stepsOf(play, pieces).sort((a, b) => a.at - b.at)) {
      play.waitUntil(at);
      await attempt(play, action);
      if (play.disagreements.length > 0) break;
    }
  } catch (error) {
    play.disagreements.push(error instanceof Error ? `${error.stack}\n${error.cause ?? ""}` : String(error));
  }
  // This spares later terms its background work.
  await play.teach("courses.archiveCourse", { courseId: play.course.courseId });
  return { seed, story: play.story, disagreements: play.disagreements };
}

async function beginPlay(school: School, seed: number, chance: Chance): Promise<Play> {
  const teams = [{ name: "team 1" }, { name: "team 2" }];
  const now = school.school().clock.now();
  const names = (["ada", "ben", "cleo", "dev", "eli"] as const).slice(0, chance.between(3, 5));
  const players = names.map((name, at): Player => {
    const joinsLate = at > 2 && chance.oneIn(4);
    const timesAway = [{ from: 0, until: joinsLate ? Number.POSITIVE_INFINITY : now }];
    return {
      name,
      timesAway,
      extraLateDays: 0,
      hasLeft: joinsLate,
      team: joinsLate ? null : (teams[at % 2] ?? null),
      teamBeforeLeaving: null,
      firstTeamAt: joinsLate ? Number.POSITIVE_INFINITY : now,
    };
  });
  const members = teams.map((team) =>
    players.filter((student) => student.team === team).map(({ name }) => name),
  );
  const timeZone = chance.pick(["Europe/Vienna", "America/New_York", "Australia/Sydney"]);
  const course = await addCourse(school, {
    code: `SEED${seed}`,
    title: `Seed ${seed}`,
    timeZone,
    teams: members,
  });
  const scheme = {
    isWeighted: false,
    countsMissingAsZero: false,
    categories: [],
    defaultCategory: null,
    lateDays: 0,
    lateDaysPerWork: null,
    absences: null,
  };
  const record: Term = { timeZone, students: players, works: [], scheme };
  const play = playIn(course, chance, record, players, teams);
  play.tell(
    `The course is in ${timeZone}. The teams are ${members.map((each) => each.join(" and ")).join("; ")}`,
  );
  return play;
}

async function addPieces(play: Play): Promise<Piece[]> {
  const { chance } = play;
  await changeScheme(play);
  const chosen = [
    chance.pick(assignments),
    chance.pick(assignments),
    ...chance.shuffled(kinds).slice(0, chance.between(2, 5)),
  ];
  const pieces: Piece[] = [];
  for (const [name, add] of chance.shuffled(chosen)) {
    play.waitUntil(play.now() + minuteMs);
    const piece = await add(play, `${name} ${pieces.length + 1}`);
    if (!chance.oneIn(4)) await categorize(play, piece.work);
    pieces.push(piece);
  }
  return pieces;
}

function stepsOf(play: Play, pieces: readonly Piece[]): Step[] {
  const { chance, startsAt } = play;
  const day = (number: number) => startsAt + number * dayMs;
  /** Never on a full minute, so that only students meet a due date exactly. */
  const sometime = (action: Action, from: number, to: number): Step => ({
    at: day(from) + chance.below((to - from) * 24 * 60) * minuteMs + 30_000,
    action,
  });
  const some = (count: number, actions: readonly Action[], from: number, to: number) =>
    Array.from({ length: actions.length > 0 ? count : 0 }, () => sometime(chance.pick(actions), from, to));
  async function check() {
    play.tell("Check");
    await checkGrades(play);
    if (play.disagreements.length === 0) await checkPages(play, pieces, chance.pick(play.enrolled()));
  }
  const leaver = chance.pick(play.enrolled());
  // While peer reviews are open, leaving gives classmates other reviews with other dates, which the record can't follow.
  const leavesOn = chance.between(pieces.some(({ work }) => work.reviewed) ? 4 : 1, 7);
  return [
    ...pieces.flatMap((piece) => [
      ...(piece.planned ?? []),
      ...play.players.flatMap((student) => submissionsOf(play, piece, student)),
      ...some(Math.ceil(piece.actions.length / 2), piece.actions, 1, 8),
      ...some(1, columnActions(play, piece.work), 1, 10),
      sometime(
        async () => {
          for (const action of piece.finishing?.() ?? []) await attempt(play, action);
        },
        8,
        9,
      ),
      ...some(Math.ceil(piece.actions.length / 6), piece.actions, 9, 10),
    ]),
    ...some(chance.below(3), [() => changeScheme(play)], 1, 10),
    ...some(chance.below(3), [() => changeTeam(play)], 1, 7),
    ...some(chance.below(3), [() => giveLateDays(play)], 1, 10),
    ...some(
      chance.below(3),
      [
        () =>
          replaceWork(
            play,
            pieces.map(({ work }) => work),
          ),
      ],
      1,
      10,
    ),
    ...play.players
      .filter(({ hasLeft }) => hasLeft)
      .map((student) => sometime(() => joinLate(play, student), 1, 5)),
    // The guides don't say which reviews are owed, and when, after those of someone who left are reassigned.
    ...(chance.oneIn(2)
      ? []
      : [
          sometime(() => leave(play, leaver), leavesOn, leavesOn + 1),
          sometime(() => comeBack(play, leaver), leavesOn + 1, termDays),
        ]),
    sometime(check, 3, 6),
    sometime(check, 6, 9),
    { at: day(10), action: check },
    { at: day(10), action: () => checkFiles(play) },
  ].filter(({ at }) => at <= day(10));
}

function submissionsOf(
  play: Play,
  { work, submit, attemptsMax = 1, closesWhenDue }: Piece,
  student: Player,
): Step[] {
  const { chance } = play;
  if (!submit || chance.oneIn(work.isForTeams ? 2 : 6)) return [];
  const dueAt = work.dueAt ?? play.someDueDate();
  const likely = closesWhenDue ? delays.slice(0, 5) : delays;
  const own = new Set(Array.from({ length: chance.between(1, attemptsMax) }, () => chance.pick(likely)));
  return [...own].map((delay) => ({
    at: dueAt + delay,
    action: async () => (student.hasLeft ? undefined : submit(student)),
  }));
}

/** A refusal is part of a term, such as for an attempt after the closing date. Any other error is a failure. */
async function attempt(play: Play, action: Action): Promise<void> {
  try {
    await action();
  } catch (error) {
    const cause = error instanceof Error && error.cause;
    if (!(cause instanceof Refusal) || cause.kind !== "failed_precondition") throw error;
    play.story.push(`${play.story.pop()} (refused: ${cause.message})`);
  }
}

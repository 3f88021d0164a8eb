/** What staff do in the gradebook, and with the course's members. */
import { present } from "#base/assert.ts";
import { gradeStateOf } from "./calculation/grades.ts";
import { rounded } from "./calculation/points.ts";
import type { Curve, Scheme, Work } from "./calculation/record.ts";
import type { Action, Play, Player } from "./play.ts";
import { recordTeam } from "./recording.ts";

const categoryNames = ["Homework", "Exams", "Practice"];

const schemeIn = async (play: Play) =>
  (await play.read("grace", "grades.getGradebook", { courseId: play.course.courseId })).scheme;

export async function changeScheme(play: Play): Promise<void> {
  const { chance } = play;
  const weights = [chance.pick([20, 50]), chance.pick([30, 50]), chance.pick([0, 0, 15])];
  const defaultCategoryIndex = chance.below(2);
  const scheme: Scheme = {
    isWeighted: chance.oneIn(2),
    countsMissingAsZero: chance.oneIn(2),
    categories: categoryNames.map((name, at) => ({
      name,
      weight: weights[at] ?? 0,
      drops: chance.pick([0, 0, 1, 2]),
      rankWeights: chance.pick([[], [], [], [25, 20, 10], [3, 1, 0]]),
    })),
    defaultCategory: categoryNames[defaultCategoryIndex] ?? null,
    lateDays: chance.pick([0, 1, 2, 3, 5]),
    lateDaysPerWork: chance.pick([null, null, 1, 2]),
    absences: chance.oneIn(2)
      ? null
      : { allowed: chance.below(2), deductionEach: 2.5, deductionMax: chance.pick([null, 4]) },
  };
  play.tell(`The scheme is ${JSON.stringify(scheme)}`);
  const { categories } = await schemeIn(play);
  await play.course.setScheme({
    method: scheme.isWeighted ? "weighted" : "points",
    missing: scheme.countsMissingAsZero ? "zero" : "ignored",
    categories: scheme.categories.map(({ name, weight, drops, rankWeights }, at) => ({
      ...(categories[at] && { categoryId: categories[at].categoryId }),
      title: name,
      weight,
      dropLowest: drops,
      rankWeights: [...rankWeights],
    })),
    ...(scheme.isWeighted && { defaultCategoryIndex }),
    lateDays: scheme.lateDays,
    lateDaysEach: scheme.lateDaysPerWork,
    absences: scheme.absences && { ...scheme.absences },
  });
  play.record.scheme = scheme;
}

export async function categorize(play: Play, work: Work): Promise<void> {
  const category = play.chance.pick([...categoryNames, ...categoryNames.slice(0, 2)]);
  play.tell(`${work.title}: goes in ${category}`);
  await play.course.categorize(category, work.title);
  work.category = category;
}

export async function enterGrade(play: Play, work: Work, student: Player): Promise<void> {
  const { chance } = play;
  const isCleared = work.entered.has(student) && chance.oneIn(2);
  const grade = isCleared ? null : chance.oneIn(4) ? "excused" : play.somePoints(work.maximum || 5);
  play.tell(`${work.title}: the gradebook gets ${grade ?? "nothing"} for ${student.name}`);
  const [{ courseId }, columnId, studentId] = [play.course, play.idOf(work), play.personId(student)];
  const { items } = await play.read("grace", "grades.listGradebookRows", { courseId });
  const { cells = [] } = items.find((row) => row.student.personId === studentId) ?? {};
  const { version } = present(
    cells.find((cell) => cell.columnId === columnId),
    `${work.title} has a column`,
  );
  const excused = grade === "excused";
  await play.teach("grades.setGradeCells", {
    courseId,
    cells: [{ columnId, studentId, version, points: excused ? null : grade, excused }],
  });
  const states = play.players.map((each) => gradeStateOf(work, each));
  const hasAllGrades =
    work.showsGrades === "on_release" && states.includes("released") && !states.includes("unreleased");
  if (typeof work.entered.get(student) !== "number") work.held[hasAllGrades ? "delete" : "add"](student);
  if (grade === null) work.entered.delete(student);
  else work.entered.set(student, grade);
}

/** Call it before someone grades, and what it returns once that is recorded. Other points replace an entered grade. */
export function watchEntered(play: Play, work: Work): () => void {
  const students = play.players.filter((student) => typeof work.entered.get(student) === "number");
  const ownPoints = () => students.map((student) => play.gradeOf(student, "staff", work).ownPoints);
  const before = ownPoints();
  return () => {
    const after = ownPoints();
    for (const [at, student] of students.entries())
      if (before[at] !== null && after[at] !== null && after[at] !== before[at]) work.entered.delete(student);
  };
}

export function recordMaximum(work: Work, maximum: number, scalesGrades: boolean): void {
  const ratio = maximum / work.maximum;
  const scale = scalesGrades ? ratio : 1;
  work.maximum = maximum;
  if (work.curve?.method === "add")
    work.curve = {
      ...work.curve,
      amount: scalesGrades ? work.curve.amount * ratio : rounded(work.curve.amount),
    };
  for (const [student, grade] of work.entered)
    if (grade !== "excused") work.entered.set(student, grade * scale);
}

export function columnActions(play: Play, work: Work): Action[] {
  const { chance, course } = play;
  const enter = () => enterGrade(play, work, chance.pick(play.enrolled()));
  async function curve() {
    const isCapped = chance.oneIn(2);
    const curve = chance.pick<Curve | null>([
      null,
      { method: "add", amount: chance.pick([-1, 2.5]), isCapped },
      { method: "multiply", amount: 1.15, isCapped },
    ]);
    play.tell(`${work.title}: gets the curve ${JSON.stringify(curve)}`);
    await play.teach("grades.curveGradeColumn", {
      courseId: course.courseId,
      columnId: play.idOf(work),
      curve: curve && { ...curve },
    });
    work.curve = curve;
  }
  async function changeColumn() {
    const [counts, posted] = [!chance.oneIn(3), !chance.oneIn(3)];
    play.tell(
      `${work.title}: ${counts ? "counts" : "doesn't count"}, and its column is ${posted ? "visible" : "hidden"}`,
    );
    await course.updateColumn(work.title, { counts, posted });
    work.isCounted = counts;
    work.isHidden = !posted;
  }
  return [enter, enter, enter, curve, changeColumn, () => categorize(play, work)];
}

/** Lets one of the works be a make-up, or replace a lower grade. Lyceum allows no chains of make-ups. */
export async function replaceWork(play: Play, works: readonly Work[]): Promise<void> {
  const { chance } = play;
  const work = chance.pick(works);
  const isMakeUp = chance.oneIn(2) && !works.some(({ replaces }) => replaces?.works.includes(work));
  const others = chance
    .shuffled(works.filter((other) => other !== work && !other.replaces?.isMakeUp))
    .slice(0, isMakeUp ? 1 : chance.between(1, 3));
  const titles = others.map(({ title }) => title).join(", ");
  play.tell(`${work.title}: ${isMakeUp ? "is a make-up for" : "replaces a lower grade of"} ${titles}`);
  await play.teach("activities.updateActivity", {
    activityId: play.idOf(work),
    replaces: { rule: isMakeUp ? "make_up" : "if_better", activityIds: others.map(play.idOf) },
  });
  work.replaces = { isMakeUp, works: others };
}

export async function changeTeam(play: Play): Promise<void> {
  const student = play.chance.pick(play.enrolled());
  const team = play.chance.pick(play.teams.filter((each) => each !== student.team));
  play.tell(`${student.name} moves to ${team.name}`);
  await play.course.putInTeam(student.name, play.teams.indexOf(team));
  recordTeam(play, student, team);
}

export async function leave(play: Play, student: Player): Promise<void> {
  play.tell(`${student.name} leaves`);
  await play.course.remove(student.name);
  student.hasLeft = true;
  student.teamBeforeLeaving = student.team;
  recordTeam(play, student, null);
  student.timesAway.push({ from: play.now(), until: Number.POSITIVE_INFINITY });
}

function recordArrival(play: Play, student: Player): void {
  student.hasLeft = false;
  present(student.timesAway.at(-1), "they were away").until = play.now();
  recordTeam(play, student, student.teamBeforeLeaving);
}

/** "Add back to course" also restores their team. */
export async function comeBack(play: Play, student: Player): Promise<void> {
  play.tell(`${student.name} comes back`);
  await play.course.restore(student.name);
  recordArrival(play, student);
}

export async function joinLate(play: Play, student: Player): Promise<void> {
  play.tell(`${student.name} joins, without a team`);
  await play.course.enroll(student.name);
  recordArrival(play, student);
}

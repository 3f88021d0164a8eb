/** Due dates, extensions and late policies, with the law that leniency never lowers a grade. */
import { dayMs, hourMs } from "#base/time-units.ts";
import { amountOff, dueDateOf } from "./calculation/lateness.ts";
import type { LatePolicy, Owner, Work } from "./calculation/record.ts";
import type { Action, Play } from "./play.ts";
import { describePolicy, noLatePolicy, recordDeadlines } from "./recording.ts";

export function somePolicy({ chance }: Play): LatePolicy {
  if (chance.oneIn(6)) return noLatePolicy;
  const unit = chance.pick(["percent_of_grade", "percent_of_grade", "percent_of_maximum", "points"] as const);
  const amount = chance.pick(unit === "points" ? [0.75, 2, 5, 30] : [7, 10, 25, 50, 100]);
  if (chance.oneIn(3)) return { kind: "fixed", unit, amount, floorPercent: 0 };
  return { kind: "per_day", unit, amount, floorPercent: chance.pick([0, 0, 60, 80]) };
}

export const policyInput = ({ kind, unit, amount, floorPercent }: LatePolicy) => ({
  latePolicy: kind,
  lateUnit: unit,
  [unit === "points" ? "latePoints" : "latePercent"]: amount,
  lateFloorPercent: floorPercent,
});

export async function giveLateDays(play: Play): Promise<void> {
  if (play.record.scheme.lateDays === 0) return;
  const [student, extraLateDays] = [play.chance.pick(play.enrolled()), play.chance.between(1, 3)];
  play.tell(`${student.name} now has ${extraLateDays} more late days than the others`);
  await play.teach("activities.setExtension", {
    courseId: play.course.courseId,
    studentId: play.personId(student),
    extraLateDays,
  });
  student.extraLateDays = extraLateDays;
}

/** Compares Lyceum with itself, so this holds whatever the independent calculation says. */
async function neverLowering(play: Play, work: Work, change: Action): Promise<void> {
  async function grades() {
    const { items } = await play.read("grace", "grades.listGradebookRows", {
      courseId: play.course.courseId,
    });
    return new Map(
      items.map(({ student, cells }) => [
        student.name,
        cells.find(({ columnId }) => columnId === play.idOf(work))?.points ?? -1,
      ]),
    );
  }
  const before = await grades();
  await change();
  for (const [name, points] of await grades())
    if (points < (before.get(name) ?? -1))
      play.disagreements.push(
        `${work.title}, ${name}: an extension or less deduction lowered ${before.get(name)} to ${points}`,
      );
}

export async function changePolicy(play: Play, work: Work): Promise<void> {
  const policy = somePolicy(play);
  play.tell(`${work.title}: now deducts ${describePolicy(policy)}`);
  const isMilder =
    (policy.kind === "none" || policy.unit === work.latePolicy.unit) &&
    [1, 2, 3, 4, 5, 100].every(
      (days) => amountOff({ ...work, latePolicy: policy }, days) <= amountOff(work, days),
    );
  async function change() {
    await play.teach("activities.updateActivity", { activityId: play.idOf(work), ...policyInput(policy) });
    work.latePolicy = policy;
  }
  await (isMilder ? neverLowering(play, work, change) : change());
}

/** Work that accepts nothing late has only a closing date, which is then its due date. */
export function dateActions(play: Play, work: Work, field: "dueAt" | "closesAt"): Action[] {
  const { chance, course } = play;
  const activityId = play.idOf(work);
  const extensionIds = new Map<Owner, string>();
  async function move() {
    const dueAt = play.someDueDate();
    play.tell(`${work.title}: is now due ${play.dateOf(dueAt)}`);
    await play.teach("activities.updateActivity", { activityId, [field]: dueAt });
    work.dueAt = dueAt;
  }
  async function extend() {
    const student = chance.pick(play.enrolled());
    const team = work.isForTeams ? chance.pick(play.teams) : null;
    const owner = team ?? student;
    const dueAt = (dueDateOf(work, owner) ?? play.now()) + chance.pick([5 * hourMs, dayMs, 2 * dayMs]);
    play.tell(`${work.title}: ${owner.name} gets an extension until ${play.dateOf(dueAt)}`);
    const whose = team ? { groupId: play.teamId(team) } : { studentId: play.personId(student) };
    await neverLowering(play, work, async () => {
      const { extensionId } = await play.teach<{ extensionId: string }>("activities.setExtension", {
        courseId: course.courseId,
        activityId,
        ...whose,
        [field]: dueAt,
      });
      const students = team ? play.enrolled().filter((each) => each.team === team) : [student];
      recordDeadlines(play, [work], students, () => work.extensions.set(owner, dueAt));
      extensionIds.set(owner, extensionId);
    });
  }
  async function removeExtension() {
    if (extensionIds.size === 0) return;
    const [owner, extensionId] = chance.pick([...extensionIds]);
    play.tell(`${work.title}: ${owner.name} loses their extension`);
    await play.teach("activities.removeExtension", { extensionId });
    extensionIds.delete(owner);
    work.extensions.delete(owner);
  }
  const changeExtension = () => (chance.oneIn(4) ? removeExtension() : extend());
  return field === "dueAt"
    ? [move, changeExtension, () => changePolicy(play, work)]
    : [move, changeExtension];
}

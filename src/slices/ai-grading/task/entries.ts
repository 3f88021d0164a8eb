/** Joins answers with their copies and proposals. Only this file decides whether a proposal can still be used. */

import type { GivenGrade, GradableAnswer } from "#contributions/gradable.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { type Concern, type Grade, type GradingTask, levelIn } from "../grader/task.ts";
import type { AnswerLine } from "../schema.ts";
import type { StoredProposal } from "../stored-values.ts";
import { type Db, hasPassed, type Task } from "./task.ts";

export interface Entry extends GradableAnswer {
  /** Null until this edition has been read. */
  readonly copyId: string | null;
  /** Whether models can get it: it has been read, and nothing suspicious was found in it. */
  readonly isClean: boolean;
  /** Whether its grade is a person's own. Learning from accepted proposals would only confirm them. */
  readonly isExample: boolean;
  /** Null if there is none, or it's outdated. */
  readonly proposal: StoredProposal | null;
  readonly concerns: readonly Concern[];
  readonly state: AnswerLine["state"];
}

/** Equal for grades with the same levels, or without a rubric, the same points. */
export function gradeKey({ points, levels, details }: Grade): string {
  // The same deductions stay the same grade, also if they take off other points later.
  if (details !== undefined) return [details.startPoints, ...details.deductionIds.toSorted()].join();
  return (
    levels
      .map(({ criterionId, levelId }) => `${criterionId}:${levelId}`)
      .sort()
      .join() || String(points)
  );
}

/** The keys under which a decision can have this grade. A decision that only names points fits any deductions that lead to them. */
export const keysOf = (grade: Grade) => [gradeKey(grade), ...(grade.details ? [String(grade.points)] : [])];

/** The answers of a task, or those of `ids`, by label. Any other order could reveal whose they are. */
export async function loadEntries(db: Db, task: Task, ids?: readonly string[]): Promise<Entry[]> {
  const rows = await db
    .selectFrom("ai_grading_copies")
    .select(["id", "answer_id", "edition", "concerns", "proposal"])
    .where("task_id", "=", task.row.id)
    .$if(ids !== undefined, (all) => all.where("answer_id", "in", ids ?? []))
    .execute();
  const decisions = await db
    .selectFrom("ai_grading_decisions")
    .select(["answer_id", "edition", "proposed"])
    .where("task_id", "=", task.row.id)
    .$if(ids !== undefined, (all) => all.where("answer_id", "in", ids ?? []))
    .execute();
  const accepted = new Set(decisions.map((each) => `${each.answer_id} ${each.edition} ${each.proposed}`));
  const copies = new Map(
    rows.map((row) => {
      const proposal: StoredProposal | null = row.proposal ?? null;
      const { concerns } = row;
      return [`${row.answer_id} ${row.edition}`, { id: row.id, proposal, concerns }];
    }),
  );
  const neighborIds = [...copies.values()]
    .flatMap(({ proposal }) => proposal?.neighbors ?? [])
    .map(({ answerId }) => answerId);
  const answers = await task.owner.answers(ids && [...ids, ...neighborIds]);
  const gradeKeys = new Map(answers.map(({ id, grade }) => [id, grade && gradeKey(grade)]));
  const isCurrent = ({ basis, model, neighbors }: StoredProposal, { grade }: GradableAnswer) =>
    task.bases.includes(basis) &&
    // Proposals for graded answers show where a trial disagreed, also if it failed.
    (grade !== null || hasPassed(task, model)) &&
    task.owner.byHandBecause === null &&
    neighbors.every((neighbor) => gradeKeys.get(neighbor.answerId) === neighbor.gradeKey);

  function entryOf(answer: GradableAnswer): Entry {
    const { id, edition, grade } = answer;
    const copy = copies.get(`${id} ${edition}`);
    const proposal = copy?.proposal && isCurrent(copy.proposal, answer) ? copy.proposal : null;
    const concerns = [...(copy?.concerns ?? []), ...(proposal?.concerns ?? [])];
    const isClean =
      copy?.concerns.every((concern) => concern === "unchecked" || concern === "drawing") ?? false;
    const isExample =
      isClean &&
      grade !== null &&
      fitsRubric(task.grading, grade) &&
      !keysOf(grade).some((key) => accepted.has(`${id} ${edition} ${key}`));
    const stateOf = () => {
      if (grade !== null) return "graded";
      if (copy === undefined) return "unread";
      if (concerns.length > 0) return "flagged";
      if (proposal?.grade) return "proposed";
      return copy.proposal === null ? "open" : "outdated";
    };
    return { ...answer, copyId: copy?.id ?? null, isClean, isExample, proposal, concerns, state: stateOf() };
  }

  const { compare } = new Intl.Collator("en", { numeric: true });
  return answers
    .filter(({ id }) => ids?.includes(id) ?? true)
    .map(entryOf)
    .sort((one, other) => compare(one.label, other.label) || compare(one.id, other.id));
}

/** False for a grade from before the rubric was added or changed, and for one that no proposal could give. */
function fitsRubric({ criteria, deductions }: GradingTask, grade: GivenGrade): boolean {
  const isExplained =
    grade.details === undefined ||
    (deductions !== undefined && grade.levels.every(({ points }) => points === undefined));
  return criteria.every((criterion) => isExplained && levelIn(grade, criterion) !== undefined);
}

/** Whether the next step reads it. A picture is tried again, because its student may have given their consent since. */
export const awaitsReading = ({ copyId, concerns, grade }: Entry) =>
  copyId === null || (grade === null && concerns.includes("not_read"));

/** Refuses an id that isn't among them. */
export function requireEntry(entries: readonly Entry[], answerId: string): Entry {
  const entry = entries.find(({ id }) => id === answerId);
  if (entry === undefined) throw refusalOfDecision(denyNotFound("answer"));
  return entry;
}

/** The entries that have been read, by the id of their copy. */
export function byCopy(entries: readonly Entry[]): Map<string, Entry> {
  return new Map(entries.flatMap((entry) => (entry.copyId === null ? [] : [[entry.copyId, entry]])));
}

/** A doubt is about the proposal, not the work. It doesn't matter if a person's grade is used instead. */
const isDoubt = (concern: Concern) => concern === "low_confidence" || concern === "runs_disagree";
const canJoinGroup = ({ grade, concerns }: Entry) => grade === null && concerns.every(isDoubt);

/** The ungraded entries that can take the grade of `entry`, because they say the same. */
export function groupOf({ sorting }: Task, entry: Entry, entries: readonly Entry[]): Entry[] {
  const group = new Set<string | null>(sorting.groups.find((ids) => ids.some((id) => id === entry.copyId)));
  return entries.filter((each) => each.id !== entry.id && group.has(each.copyId) && canJoinGroup(each));
}

/** The sets of ungraded entries that can be graded together, the largest first. */
export function openGroups({ sorting }: Task, entries: readonly Entry[]): Entry[][] {
  const open = byCopy(entries.filter(canJoinGroup));
  return sorting.groups
    .map((ids) => ids.flatMap((id) => open.get(id) ?? []))
    .filter((group) => group.length > 1)
    .sort((one, other) => other.length - one.length);
}

/** The texts of up to a few hundred entries, by answer. */
export async function textsOf(db: Db, entries: readonly Entry[]): Promise<Map<string, string>> {
  const ids = [...byCopy(entries).keys()];
  if (ids.length === 0) return new Map();
  const rows = await db
    .selectFrom("ai_grading_copies")
    .select(["answer_id", "text"])
    .where("id", "in", ids)
    .execute();
  return new Map(rows.map((row) => [row.answer_id, row.text]));
}

export function lineOf({ id, version, label, state, concerns, grade, proposal }: Entry): AnswerLine {
  return {
    answerId: id,
    version,
    label,
    state,
    concerns: [...concerns],
    points: grade?.points ?? null,
    proposedPoints: proposal?.grade?.points ?? null,
    runId: proposal?.runId ?? null,
    model: proposal?.model ?? null,
  };
}

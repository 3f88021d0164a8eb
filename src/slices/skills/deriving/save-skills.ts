/** Brings the stored skills in line with what was derived, without undoing anything that an instructor did. */
import { isSameJson } from "#base/json.ts";
import type { Step } from "#kernel/declare/step.ts";
import { cycleThrough } from "../map/prerequisites.ts";
import { skillOfPassage } from "../map/sections.ts";
import { skillRows } from "../map/skills.ts";
import { skillsMax } from "../schema.ts";
import type { SkillsTable, SkillsTables } from "../tables.ts";
import type { ProposedSkill } from "./propose-skills.ts";

/** Adds, updates and deletes derived skills. Returns whether anything has changed. */
export async function saveProposedSkills(
  step: Step<SkillsTables>,
  courseId: string,
  proposed: readonly ProposedSkill[],
): Promise<boolean> {
  const { tx, now, newId } = step;
  await followRenamedTopics(step, courseId, proposed);
  const rows = await skillRows(tx, courseId);
  const obsolete = await obsoleteIds(step, rows, new Set(proposed.map(({ origin }) => origin)));
  if (obsolete.length > 0) await tx.deleteFrom("skills").where("id", "in", obsolete).execute();
  const byOrigin = new Map(rows.map((row) => [row.origin, row]));
  let room = skillsMax - rows.length + obsolete.length;
  let hasChanged = obsolete.length > 0;
  for (const [position, { origin, moduleId, title, sources, outline }] of proposed.entries()) {
    const derived = {
      module_id: moduleId,
      position,
      title,
      sources,
      outline,
    };
    const row = byOrigin.get(origin);
    if (row !== undefined) {
      const { edited } = row;
      if (edited.includes("title")) derived.title = row.title;
      if (edited.includes("sources")) derived.sources = row.sources;
      if (isSameJson({ ...row, ...derived }, row)) continue;
      await tx.updateTable("skills").set(derived).where("id", "=", row.id).execute();
    } else if (room-- > 0) {
      const unedited = { prerequisites: [], edited: [], removed_at: null, version: 1, updated_by: "" };
      await tx
        .insertInto("skills")
        .values({ ...derived, ...unedited, id: newId(), course_id: courseId, origin, updated_at: now })
        .execute();
    } else continue;
    hasChanged = true;
  }
  return hasChanged;
}

/** A new topic that starts where a vanished one was takes over its skill, with its answers, pins and edits. */
async function followRenamedTopics(
  { tx }: Step<SkillsTables>,
  courseId: string,
  proposed: readonly ProposedSkill[],
): Promise<void> {
  const rows = await skillRows(tx, courseId);
  const [stored, current] = [
    new Set(rows.map(({ origin }) => origin)),
    new Set(proposed.map(({ origin }) => origin)),
  ];
  let orphans = rows
    .filter(({ origin }) => origin !== "" && !origin.startsWith("split:") && !current.has(origin))
    .map((row) => ({ id: row.id, sources: row.sources }));
  for (const { origin, sources } of proposed) {
    if (stored.has(origin) || !origin.startsWith("heading:")) continue;
    const [former] = sources.flatMap((source) => skillOfPassage(orphans, source) ?? []);
    if (former === undefined) continue;
    orphans = orphans.filter((each) => each !== former);
    await tx.updateTable("skills").set({ origin }).where("id", "=", former.id).execute();
  }
}

/** Skills whose origin is gone. They stay if an instructor has edited them, or chosen them for a question or skill. */
async function obsoleteIds(
  { tx }: Step<SkillsTables>,
  rows: readonly SkillsTable[],
  origins: ReadonlySet<string>,
): Promise<string[]> {
  const orphans = rows.filter(({ origin }) => origin !== "" && !origins.has(origin));
  const [first] = orphans;
  if (first === undefined) return [];
  const matches = await tx
    .selectFrom("skill_matches")
    .select("skill_id")
    .distinct()
    .where("course_id", "=", first.course_id)
    .where("is_manual", "=", true)
    .execute();
  const chosen = new Set([
    ...matches.map((row) => row.skill_id),
    ...rows.map((row) => row.merged_into),
    ...rows.filter((row) => row.edited.includes("prerequisites")).flatMap((row) => row.prerequisites),
  ]);
  return orphans
    .filter((row) => row.removed_at === null && row.edited.length === 0 && !chosen.has(row.id))
    .map(({ id }) => id);
}

/** Gives each skill its likely prerequisite, unless an instructor has set them or it would close a cycle. */
export async function saveLikelyPrerequisites(
  { tx }: Step<SkillsTables>,
  courseId: string,
  likely: ReadonlyMap<string, string>,
): Promise<void> {
  const rows = await skillRows(tx, courseId);
  const isEdited = (row: SkillsTable) => row.edited.includes("prerequisites");
  const graph = new Map(rows.filter(isEdited).map((row) => [row.id, row.prerequisites]));
  for (const row of rows.filter((each) => !isEdited(each))) {
    const requiredId = likely.get(row.id);
    const ids =
      requiredId === undefined || cycleThrough(graph, row.id, requiredId) !== null ? [] : [requiredId];
    graph.set(row.id, ids);
    if (!isSameJson(ids, row.prerequisites))
      await tx.updateTable("skills").set({ prerequisites: ids }).where("id", "=", row.id).execute();
  }
}

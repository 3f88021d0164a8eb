/** Matches the questions, problems and rubric criteria of a course to its skills. An instructor's choice is never changed. */

import { type GradedCriterion, learningEvidence } from "#contributions/evidence.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import { activityPositions } from "#slices/activities/api.ts";
import { isLiveCourse } from "#slices/courses/api.ts";
import { itemTexts } from "#slices/question-bank/api.ts";
import type { SkillMatchesTable, SkillsTables } from "../tables.ts";
import { skillOfProblem } from "./file-problems.ts";
import { createMatcher, type DescribedSkill, type MatchedText, type WordScores } from "./similarity.ts";

type Run = JobRun<SkillsTables, { readonly courseId: string }>;
type Task = MatchedText &
  Pick<GradedCriterion, "lookup"> & { readonly id: string; readonly kind: SkillMatchesTable["kind"] };

const tasksPerStep = 48;
const taskCharactersMax = 1_000;

/** The criteria of all rubrics in a course. */
export async function courseCriteria(
  database: Database,
  slices: Contributors,
  courseId: string,
): Promise<GradedCriterion[]> {
  const sources = learningEvidence.of(slices);
  return gather(sources, async ({ criteria }) => (await criteria?.inCourse(database, courseId)) ?? []);
}

/** Only looks at tasks that are new or changed, or all of them if the skills are. Returns whether a match has changed. */
export async function matchTasks(
  run: Run,
  skills: readonly DescribedSkill[],
  byWords: WordScores,
): Promise<boolean> {
  const { courseId } = run.input;
  const matcher = await createMatcher(run.services.embedder, skills, byWords);
  const skillsEdition = editionOf(...skills.flatMap(({ skillId, title }) => [skillId, title]));
  const fingerprintOf = ({ text, moduleId = "", lookup }: Task, modelId: string) =>
    editionOf(skillsEdition, modelId, moduleId, text, ...(lookup ? [lookup.moduleId, lookup.question] : []));
  let hasChanged = false;
  for await (const tasks of taskPages(run, skills)) {
    const rows = await run.read((db) =>
      db
        .selectFrom("skill_matches")
        .selectAll()
        .where("course_id", "=", courseId)
        .where(
          "task_id",
          "in",
          tasks.map(({ id }) => id),
        )
        .execute(),
    );
    const known = new Map(rows.map((row) => [row.task_id, row]));
    const stale = tasks.filter((task) => {
      const row = known.get(task.id);
      return row?.is_manual !== true && row?.fingerprint !== fingerprintOf(task, matcher.modelId);
    });
    if (stale.length === 0) continue;
    const { skillIds, modelId } = await matcher.match(stale);
    for (const [at, { lookup }] of stale.entries())
      if (lookup !== undefined) skillIds[at] = await skillOfProblem(run, skills, lookup);
    const matches = stale.map((task, at) => ({
      course_id: courseId,
      task_id: task.id,
      kind: task.kind,
      skill_id: skillIds[at] ?? null,
      is_manual: false,
      fingerprint: fingerprintOf(task, modelId),
    }));
    hasChanged ||= matches.some((match) => match.skill_id !== (known.get(match.task_id)?.skill_id ?? null));
    await run.write(async ({ tx }) => {
      if (!(await isLiveCourse(tx, courseId))) return;
      await tx
        .insertInto("skill_matches")
        .values(matches)
        .onConflict((conflict) =>
          conflict
            .columns(["course_id", "task_id"])
            .doUpdateSet(({ ref }) => ({
              skill_id: ref("excluded.skill_id"),
              fingerprint: ref("excluded.fingerprint"),
            }))
            .where("skill_matches.is_manual", "=", false),
        )
        .execute();
    });
  }
  return hasChanged;
}

async function* taskPages(run: Run, skills: readonly DescribedSkill[]): AsyncGenerator<Task[]> {
  const { courseId } = run.input;
  const { slices } = run.services;
  for (let after = ""; ;) {
    const items = await run.read((db) => itemTexts(db, courseId, { after, limit: tasksPerStep }));
    const last = items.at(-1);
    if (last === undefined) break;
    yield items.map(({ itemId, text }) => ({
      id: itemId,
      kind: "question",
      text: text.slice(0, taskCharactersMax),
    }));
    after = last.itemId;
  }
  const { criteria, positions } = await run.read(async (db) => ({
    criteria: await courseCriteria(db, slices, courseId),
    positions: await activityPositions(db, courseId),
  }));
  for (let start = 0; start < criteria.length; start += tasksPerStep)
    yield criteria
      .slice(start, start + tasksPerStep)
      .map(({ id, activityId, title, description, lookup }) => ({
        id,
        ...(lookup && { lookup }),
        kind: "criterion",
        text: `${title} ${description}`.slice(0, taskCharactersMax),
        moduleId: skills.find(({ moduleId }) => moduleId === positions.get(activityId)?.moduleId)?.moduleId,
      }));
}

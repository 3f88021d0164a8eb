/** Classifies new content in the background, so that posting never waits for a model. It only opens cases. */
import { tablesOf } from "#engines/store/port.ts";
import { type ScheduleRun, scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { rolesIn } from "#slices/courses/api.ts";
import { findCase, openCase, updateCase } from "../cases.ts";
import { findContent, moderatedContent } from "../content.ts";
import { hasModeration } from "../migrations/0001-moderation.ts";
import { type BacklogTable, caseTexts, type Db, type ModerationTables } from "../tables.ts";
import { classifyPost, type Decision, type Flag, prepareClassifier } from "./classify-post.ts";

/** A busy chat must not keep a cry for help in another course waiting. */
const contentsPerTurn = 10;
/** The latest decisions of a course that correct the classifier. */
const decisionsMax = 100;

export const noteNewContent: ClusterSubscriber = {
  where: "once",
  name: "moderation.noteNewContent",
  events: (slices) => moderatedContent.of(slices).flatMap(({ written }) => written.events),
  async take({ database, slices, event, newId }) {
    if (!(await hasModeration(database))) return;
    const rows = moderatedContent.of(slices).flatMap(({ kind, written }) => {
      const { courseId = "", ids = [] } = written.read(event) ?? {};
      return ids.map((contentId) => ({ id: newId(), course_id: courseId, kind, content_id: contentId }));
    });
    if (rows.length > 0)
      await tablesOf<ModerationTables>(database).insertInto("moderation_backlog").values(rows).execute();
  },
};

export const classifyBacklog = scheduleFor<ModerationTables>()({
  name: "moderation.classifyBacklog",
  everyMs: 5_000,
  async run(run) {
    const courses = await run.read((db) =>
      db.selectFrom("moderation_backlog").select("course_id").distinct().orderBy("course_id").execute(),
    );
    for (const { course_id } of courses) await takeTurn(run, course_id);
    return courses.length > 0;
  },
});

async function takeTurn(run: ScheduleRun<ModerationTables>, courseId: string): Promise<void> {
  const { slices, embedder } = run.services;
  const { waiting, decisions } = await run.read(async (db) => ({
    waiting: await db
      .selectFrom("moderation_backlog")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("id")
      .limit(contentsPerTurn)
      .execute(),
    decisions: await decisionsIn(db, courseId),
  }));
  const results: { entry: BacklogTable; text: string; flags: Flag[] }[] = [];
  for (const entry of waiting) {
    const text = await run.read(async (db) => {
      const content = (await findContent(db, slices, addressOf(entry)))?.content;
      if (content === undefined || content.isPrivate || content.isHidden) return null;
      // Instructors write about distress and abuse in order to help.
      const roles = await rolesIn(db, courseId, [content.authorId]);
      return roles.get(content.authorId) === "student" ? content.text : null;
    });
    if (text !== null) await prepareClassifier(embedder);
    results.push({
      entry,
      text: text ?? "",
      flags: text === null ? [] : await classifyPost(text, embedder, decisions),
    });
  }
  await run.write(async (step) => {
    for (const { entry, text, flags } of results) {
      await step.tx.deleteFrom("moderation_backlog").where("id", "=", entry.id).execute();
      for (const flag of flags) await saveFlag(step, run, { entry, text, flag });
    }
  });
}

/** Opens a case, unless the text has changed since it was read, or a moderator has already seen this passage. */
async function saveFlag(
  step: Step<ModerationTables>,
  { services: { slices } }: ScheduleRun<ModerationTables>,
  { entry, text, flag }: { readonly entry: BacklogTable; readonly text: string; readonly flag: Flag },
): Promise<void> {
  const address = { ...addressOf(entry), concern: flag.concern };
  const found = await findContent(step.tx, slices, address);
  if (found?.content.text !== text || !found.source.looksFor.includes(flag.concern)) return;
  const known = await findCase(step.tx, address);
  const isSeen = known?.flagged_text === flag.text || (known?.body === text && known.state !== "open");
  if (isSeen) return;
  const row = await openCase(step, address, found.content);
  await updateCase(step.tx, row, { flagged_text: flag.text, is_example: 1 });
}

function addressOf({ course_id, kind, content_id }: BacklogTable) {
  return { courseId: course_id, kind, contentId: content_id };
}

async function decisionsIn(db: Db, courseId: string): Promise<Decision[]> {
  const rows = await db
    .selectFrom("moderation_cases")
    .select(["id", "concern", "state", "body", "flagged_text"])
    .where("course_id", "=", courseId)
    .where("state", "!=", "open")
    .where("is_example", "=", 1)
    .orderBy("id", "desc")
    .limit(decisionsMax)
    .execute();
  return (await caseTexts.decrypt(db, rows)).map(({ concern, state, body, flagged_text }) => ({
    concern,
    text: flagged_text ?? body,
    isConfirmed: state !== "dismissed",
  }));
}

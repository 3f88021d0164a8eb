/** Classifies new content in the background, so that posting never waits for a model. It only opens cases. */

import { tablesOf } from "#engines/store/port.ts";
import { mutedPosts } from "#kernel/access/posting.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { restUntilChange, type ScheduleRun, scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { roleOf } from "#slices/courses/api.ts";
import { findCase, mutedPostKind, openCase, updateCase } from "../cases.ts";
import { findContent, moderatedContent } from "../content.ts";
import { type BacklogTable, caseTexts, type Db, type ModerationTables } from "../tables.ts";
import { classifyPost, crisisIn, type Decision, type Flag, prepareClassifier } from "./classify-post.ts";

/** A busy chat must not keep a cry for help in another course waiting. */
const contentsPerTurn = 10;
/** The latest decisions of a course that correct the classifier. */
const decisionsMax = 100;

/** The patterns for a crisis need no model, so they run here, before the post joins the backlog. */
export const noteNewContent: ClusterSubscriber = {
  where: "once",
  name: "moderation.noteNewContent",
  events: (slices) => moderatedContent.of(slices).flatMap(({ written }) => written.events),
  async take({ database, slices, event, inStep }) {
    for (const source of moderatedContent.of(slices)) {
      const { courseId = "", ids = [] } = source.written.read(event) ?? {};
      if (ids.length === 0) continue;
      for (const [contentId, { authorId, text, isPrivate, isHidden }] of await source.load(
        database,
        courseId,
        ids,
      )) {
        // Instructors write about distress and abuse in order to help.
        if (isPrivate || isHidden || (await roleOf(database, courseId, authorId)) !== "student") continue;
        await inStep<ModerationTables>(async (step) => {
          const entry = {
            id: step.newId(),
            course_id: courseId,
            kind: source.kind,
            content_id: contentId,
            author_id: authorId,
          };
          await step.tx.insertInto("moderation_backlog").values(entry).execute();
          const flag = crisisIn(text);
          if (flag !== null) await saveFlag(step, slices, { entry, text, flag });
        });
      }
    }
  },
};

/** A muted student has one such case in a course, however often they try. It has the only copy of the text. */
export const flagMutedPost = mutedPosts(async (step, { courseId, authorId, texts }) => {
  const text = texts.find((each) => crisisIn(each) !== null);
  if (text === undefined) return;
  const address = { courseId, kind: mutedPostKind, contentId: authorId, concern: "distress" } as const;
  await openCase({ ...step, tx: tablesOf<ModerationTables>(step.tx) }, address, { authorId, text });
});

export const classifyBacklog = scheduleFor<ModerationTables>()({
  name: "moderation.classifyBacklog",
  everyMs: 5_000,
  async run(run) {
    const courses = await run.read((db) =>
      db.selectFrom("moderation_backlog").select("course_id").distinct().orderBy("course_id").execute(),
    );
    for (const { course_id } of courses) await takeTurn(run, course_id);
    return courses.length > 0 || restUntilChange;
  },
});

async function takeTurn(run: ScheduleRun<ModerationTables>, courseId: string): Promise<void> {
  const { slices, embedder } = run.services;
  const { waiting, decisions } = await run.read(async (db) => ({
    waiting: await nextIn(db, courseId),
    decisions: await decisionsIn(db, courseId),
  }));
  const results: { entry: BacklogTable; text: string; flags: Flag[] }[] = [];
  for (const entry of waiting) {
    const content = (await run.read((db) => findContent(db, slices, addressOf(entry))))?.content;
    const text = content?.isHidden === false ? content.text : "";
    if (text !== "") await prepareClassifier(embedder);
    results.push({ entry, text, flags: text === "" ? [] : await classifyPost(text, embedder, decisions) });
  }
  await run.write(async (step) => {
    for (const { entry, text, flags } of results) {
      await step.tx.deleteFrom("moderation_backlog").where("id", "=", entry.id).execute();
      for (const flag of flags) await saveFlag(step, slices, { entry, text, flag });
    }
  });
}

/** The oldest entry of each author. People who have written least go first, so a flood only delays itself. */
export function nextIn(db: Db, courseId: string): Promise<BacklogTable[]> {
  const oldest = db
    .selectFrom("moderation_backlog")
    .select(({ fn }) => fn.min<string>("id").as("oldest_id"))
    .where("course_id", "=", courseId)
    .groupBy("author_id")
    .orderBy(({ fn }) => fn.countAll())
    .orderBy("oldest_id")
    .limit(contentsPerTurn);
  return db.selectFrom("moderation_backlog").selectAll().where("id", "in", oldest).orderBy("id").execute();
}

/** Opens a case, unless the text has changed since it was read, or a moderator has already seen this passage. */
async function saveFlag(
  step: Step<ModerationTables>,
  slices: Contributors,
  { entry, text, flag }: { readonly entry: BacklogTable; readonly text: string; readonly flag: Flag },
): Promise<void> {
  const address = { ...addressOf(entry), concern: flag.concern };
  const found = await findContent(step.tx, slices, address);
  if (found?.content.text !== text || !found.source.looksFor.includes(flag.concern)) return;
  const known = await findCase(step.tx, address);
  const isSeen = known?.flagged_text === flag.text || (known?.body === text && known.state !== "open");
  if (isSeen) return;
  const row = await openCase(step, address, found.content);
  await updateCase(step.tx, row, { flagged_text: flag.text, is_example: true });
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
    .where("is_example", "=", true)
    .orderBy("id", "desc")
    .limit(decisionsMax)
    .execute();
  return (await caseTexts.decrypt(db, rows)).map(({ concern, state, body, flagged_text }) => ({
    concern,
    text: flagged_text ?? body,
    isConfirmed: state !== "dismissed",
  }));
}

import type { Kysely } from "kysely";
import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import type { Viewing } from "#contributions/subject.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { assignmentIdField, assignmentsSeenBy } from "#slices/assignments/api.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { materialIdField, openMaterials } from "#slices/materials/api.ts";
import { threadFiles } from "./attachments/attachments.ts";
import { requireAllowed } from "./discussions/settings.ts";
import { threadCreated } from "./events.ts";
import { asksInCourse } from "./policy.ts";
import { notifyMentioned } from "./posting.ts";
import {
  anonymousField,
  attachmentIdsField,
  bodyField,
  categoryIdField,
  openThreadsMax,
  Thread,
  titleField,
  Visibility,
} from "./schema.ts";
import { type ForumTables, operation } from "./tables.ts";
import { ask } from "./thread.ts";
import { askerFacts, newThreadRow, threadOf } from "./threads.ts";

/** Asks a question about a course, or about one of its materials, pages or assignments. */
export const createThread = operation({
  name: "forum.createThread",
  grpcMethod: "CreateQuery",
  summary: "Asks a question about a course, one of its materials or an assignment.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    materialId: materialIdField.optional(),
    page: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .meta({ description: "The page of the material that the question is about." }),
    assignmentId: assignmentIdField.optional(),
    title: titleField,
    body: bodyField,
    visibility: Visibility.default("staff"),
    anonymous: anonymousField.default(false),
    attachmentIds: attachmentIdsField,
    categoryId: categoryIdField.optional(),
  }),
  output: Thread,
  policy: asksInCourse,
  audience: ({ input }) => input.visibility,
  refusals: { too_many_open_threads: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, now, newId, emit } = context;
    const { courseId, materialId, page, assignmentId } = input;
    const askerId = personOf(actor).personId;
    await requireSubject(tx, input, context);
    await requireAllowed(tx, courseId, input);
    await requireRoom(tx, courseId, askerId);
    const row = {
      ...newThreadRow({ id: newId(), courseId, personId: askerId, life: ask(now), now }),
      material_id: materialId ?? null,
      page: page ?? null,
      assignment_id: assignmentId ?? null,
      title: cleanLine(input.title),
      body: input.body,
      visibility: input.visibility,
      anonymous: input.anonymous,
      category_id: input.categoryId ?? null,
    } as const;
    await tx.insertInto("threads").values(row).execute();
    emit(threadCreated, { ...askerFacts(row), courseId });
    await notifyMentioned(context, row, { id: row.id, authorId: askerId, body: row.body });
    await threadFiles.send(tx, input.attachmentIds, {
      courseId,
      personId: askerId,
      to: { thread_id: row.id, reply_id: null },
    });
    return threadOf(tx, row, actor);
  },
});

/** Refuses things of another course and things that the student can't open, and names the field. */
async function requireSubject(
  tx: Kysely<ForumTables>,
  subject: {
    readonly courseId: string;
    readonly materialId?: string | undefined;
    readonly page?: number | undefined;
    readonly assignmentId?: string | undefined;
  },
  { actor, now, slices }: Omit<Viewing, "database">,
): Promise<void> {
  const { courseId, materialId, page, assignmentId } = subject;
  if (materialId !== undefined && assignmentId !== undefined)
    throw invalidField("assignmentId", "A question can be about a material or an assignment, not both.");
  if (page !== undefined && materialId === undefined)
    throw invalidField("page", "To ask about a page, send its materialId too.");
  if (assignmentId !== undefined) {
    const seen = await assignmentsSeenBy(tx, actor, { assignmentIds: [assignmentId], now });
    if (seen.get(assignmentId)?.courseId !== courseId)
      throw invalidField("assignmentId", "This course doesn't have this assignment, or you can't see it.");
  }
  if (materialId === undefined) return;
  const open = await openMaterials(tx, actor, { materialIds: [materialId], now, slices });
  const material = open.get(materialId);
  if (material === undefined || material.courseId !== courseId)
    throw invalidField("materialId", "This course doesn't have this material, or you can't see it.");
  if (page !== undefined && (material.pages === null || page > material.pages))
    throw invalidField(
      "page",
      material.pages === null
        ? "This material has no pages."
        : `This material has ${material.pages} ${material.pages === 1 ? "page" : "pages"}.`,
    );
}

async function requireRoom(tx: Kysely<ForumTables>, courseId: string, askerId: string): Promise<void> {
  const { count } = await tx
    .selectFrom("threads")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("asker_id", "=", askerId)
    .where("state_rank", "=", 0)
    .where("course_id", "=", courseId)
    .executeTakeFirstOrThrow();
  if (Number(count) >= openThreadsMax)
    throw new Refusal(
      "too_many_open_threads",
      `You have ${openThreadsMax} unanswered questions in this course. Close some that no longer need an answer.`,
    );
}

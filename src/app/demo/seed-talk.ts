/** Creates the demo school's announcements and class questions. */

import { basename } from "node:path";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { PersonKey } from "./school.ts";
import { announcements, classThreads } from "./talk.ts";

/** How the demo is created: calls as its people, and uploads of its files. */
export interface DemoCalls {
  readonly kernel: Kernel;
  readonly now: number;
  idOf(who: PersonKey): string;
  call<Output>(who: PersonKey, operation: string, input: JsonObject): Promise<Output>;
  upload(who: PersonKey, file: string, fileName: string): Promise<string>;
}

export async function seedAnnouncements(calls: DemoCalls, code: string, courseId: string): Promise<void> {
  const { call, upload, now } = calls;
  for (const { by, title, body, pinned = false, file, inDays, readBy } of announcements[code] ?? []) {
    const fileIds: string[] = [];
    if (file !== undefined) {
      const uploadId = await upload(by, file, basename(file));
      const added = await call<{ fileId: string }>(by, "courses.addAnnouncementFile", { courseId, uploadId });
      fileIds.push(added.fileId);
    }
    const { announcementId } = await call<{ announcementId: string }>(by, "courses.postAnnouncement", {
      courseId,
      title,
      body,
      pinned,
      fileIds,
      ...(inDays === undefined ? {} : { publishAt: now + inDays * dayMs }),
    });
    for (const reader of readBy)
      await call(reader, "courses.markAnnouncementsRead", { courseId, announcementIds: [announcementId] });
  }
}

export async function seedClassThreads({ call }: DemoCalls, code: string, courseId: string): Promise<void> {
  for (const thread of classThreads[code] ?? []) {
    const { by, title, body, before } = thread;
    const { threadId } = await call<{ threadId: string }>(by, "forum.createThread", {
      courseId,
      title: before ?? title,
      body: before ?? body,
      visibility: thread.forClass === true ? "class" : "staff",
      anonymous: thread.anonymous ?? false,
    });
    if (before !== undefined) await call(by, "forum.editThread", { threadId, version: 1, title, body });
    for (const who of thread.sameAs ?? []) await call(who, "forum.askSameQuestion", { threadId });
    for (const answer of thread.replies ?? []) {
      const { replies } = await call<{ replies: { replyId: string }[] }>(answer.by, "forum.replyToThread", {
        threadId,
        body: answer.body,
      });
      const { replyId } = present(replies.at(-1), "the reply was added");
      if (answer.endorsedBy !== undefined) await call(answer.endorsedBy, "forum.endorseReply", { replyId });
    }
    if (thread.followUp !== undefined)
      await call(by, "forum.followUpThread", { threadId, body: thread.followUp });
  }
}

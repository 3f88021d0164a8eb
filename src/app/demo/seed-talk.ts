/** Creates the demo school's announcements and class questions. */

import { basename } from "node:path";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { PersonKey } from "./school.ts";
import { announcements, classQueries } from "./talk.ts";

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

export async function seedClassQueries({ call }: DemoCalls, code: string, courseId: string): Promise<void> {
  for (const query of classQueries[code] ?? []) {
    const { by, title, body, before } = query;
    const { queryId } = await call<{ queryId: string }>(by, "queries.createQuery", {
      courseId,
      title: before ?? title,
      body: before ?? body,
      visibility: query.forClass === true ? "class" : "staff",
      anonymous: query.anonymous ?? false,
    });
    if (before !== undefined) await call(by, "queries.editQuery", { queryId, version: 1, title, body });
    for (const who of query.sameAs ?? []) await call(who, "queries.askSameQuery", { queryId });
    for (const answer of query.answers ?? []) {
      const { answers } = await call<{ answers: { answerId: string }[] }>(answer.by, "queries.answerQuery", {
        queryId,
        body: answer.body,
      });
      const answerId = answers.at(-1)?.answerId ?? "";
      if (answer.endorsedBy !== undefined)
        await call(answer.endorsedBy, "queries.endorseAnswer", { answerId });
    }
    if (query.followUp !== undefined)
      await call(by, "queries.followUpQuery", { queryId, body: query.followUp });
  }
}

/** A task can be in an attached file. Each process reads such a file once, when the tutor first needs it. */
import { LRUCache } from "lru-cache";
import { taskFiles } from "#contributions/grades.ts";
import { BlobError } from "#engines/blobs/port.ts";
import { textOfFile } from "#engines/documents/passages/read-file.ts";
import { readableKindOf, readingTypeOf, UnreadableFile } from "#engines/documents/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { courseLanguage } from "#slices/courses/api.ts";
import type { MessageOptions } from "../answer.ts";
import type { ToolContext } from "../conversations/bind-tools.ts";
import { restrictedWork } from "../hints/tasks.ts";

const charactersMax = 12_000;
const texts = new LRUCache<string, Promise<string>>({ max: 1_000 });

/** Adds the text of their files to the tasks that the tutor may not solve. A reply to distress only waits if an answer may follow. */
export async function withTaskFiles(context: ToolContext, options: MessageOptions): Promise<MessageOptions> {
  if (options.distress?.distress && !options.mayOverrule) return options;
  const { courseId } = context.input;
  const files = await context.read(async (db) => {
    const lists = taskFiles.of(context.services.slices);
    return gather(restrictedWork(options), async ({ id }) =>
      (await gather(lists, (list) => list(db, { courseId, id }))).map((file) => ({ ...file, workId: id })),
    );
  });
  const gradedWork = await gather(options.gradedWork ?? [], async (work) => {
    let { text } = work;
    for (const file of files.filter(({ workId }) => workId === work.id)) {
      if (readableKindOf(readingTypeOf(file.mediaType, file.fileName)) === null) continue;
      if (!texts.has(file.sha256)) texts.set(file.sha256, readText(context, file));
      text += `\n\n${await texts.get(file.sha256)}`;
    }
    return [{ ...work, text }];
  });
  return { ...options, gradedWork };
}

async function readText({ services, read, input }: ToolContext, file: FileReference): Promise<string> {
  try {
    const language = await read((db) => courseLanguage(db, input.courseId));
    const local = { ...file, path: await services.blobs.localPath(file.sha256) };
    return await textOfFile(services.documents, local, { sentBy: input.courseId, charactersMax, language });
  } catch (error) {
    if (error instanceof UnreadableFile) return "";
    texts.delete(file.sha256);
    // One lost file must not stop the tutor for the whole course.
    if (error instanceof BlobError) return "";
    throw error;
  }
}

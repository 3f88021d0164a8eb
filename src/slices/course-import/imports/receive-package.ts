/** Takes what `read-process.ts` finds in a package, and stores its files. The server's own process never parses it. */
import { hash } from "node:crypto";
import type { Kysely } from "kysely";
import type { PortableKind } from "#contributions/portable.ts";
import type { FinishedUpload } from "#engines/blobs/port.ts";
import { UnreadableFile } from "#engines/documents/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { storeInChunks } from "#kernel/files/store-bytes.ts";
import { type PreviewContext, UnreadableImport } from "#kernel/imports/spec.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { type Chunk, type FoundItem, hashesOf, keyOfId } from "../formats/found-item.ts";
import type { CourseImportLinesTable, CourseImportsTable, CourseImportTables } from "../tables.ts";

export type Context = PreviewContext<CourseImportTables, CourseImportsTable, CourseImportLinesTable>;

export interface ReceivedItem extends FoundItem {
  readonly fingerprint: string;
  /** The version of this item that the course already has, if any. */
  earlier: Earlier | undefined;
}

interface Earlier {
  readonly id: string;
  /** Null for something that was made in this course, and exported from it. */
  readonly fingerprint: string | null;
}

export interface ReceivedPackage {
  readonly items: readonly ReceivedItem[];
  /** By their hashes, as the server has computed them. */
  readonly files: ReadonlyMap<string, FinishedUpload>;
  readonly ignored: readonly string[];
}

const program = new URL("../formats/read-process.ts", import.meta.url);

export async function receivePackage(
  context: Context,
  kinds: readonly PortableKind[],
): Promise<ReceivedPackage> {
  const { row, services, read, save, signal } = context;
  const earlier = await read((db) => earlierItems(db, row.course_id, kinds));
  const items: ReceivedItem[] = [];
  const files = new Map<string, FinishedUpload>();
  const wanted = new Set<string | null>();
  let ignored: readonly string[] = [];
  let bytesStored = 0;
  let append: Awaited<ReturnType<typeof storeInChunks>> | null = null;

  async function requireRoom(bytes: number): Promise<void> {
    bytesStored += bytes;
    await read((tx) => requireStorage({ tx, slices: services.slices }, row.course_id, bytesStored));
  }

  async function onChunk(chunk: Chunk): Promise<void> {
    switch (chunk.kind) {
      case "refused":
        throw new UnreadableImport(chunk.reason);
      case "course":
        ignored = chunk.ignored;
        return save([], { format: chunk.format, title: chunk.title });
      case "items":
        for (const item of chunk.items) {
          // Details don't count, because an earlier export of the same item had none.
          const ownRows = item.rows.filter(({ part }) => part === item.kind);
          const fingerprint = hash(
            "sha256",
            JSON.stringify([item.title, item.text, item.file, item.settings, ...ownRows]),
          );
          items.push({ ...item, fingerprint, earlier: earlier.get(item.key) });
          if (!earlier.has(item.key)) for (const sha256 of hashesOf(item)) wanted.add(sha256);
        }
        return;
      case "file":
        append = null;
        if (!wanted.delete(chunk.sha256)) return;
        await requireRoom(chunk.bytes);
        append = await storeInChunks(services, `system:import:${row.id}`, chunk.bytes);
        return;
      case "bytes": {
        const stored = await append?.(chunk.bytes);
        if (stored) files.set(stored.sha256, stored);
      }
    }
  }

  try {
    await services.documents.readWith(
      await services.blobs.localPath(row.sha256),
      { program, onChunk },
      signal,
    );
    const upload = wanted.has(null) ? await services.blobs.stat(row.sha256) : null;
    if (upload !== null) {
      await requireRoom(upload.bytes);
      files.set(upload.sha256, { ...upload, mediaType: "application/zip" });
    }
  } catch (error) {
    throw error instanceof UnreadableFile || error instanceof Refusal
      ? new UnreadableImport(error.message, { cause: error })
      : error;
  }
  return { items, files, ignored };
}

/** What the course has now, by key. Something that was imported and then removed can be imported again. */
async function earlierItems(
  db: Kysely<CourseImportTables>,
  courseId: string,
  kinds: readonly PortableKind[],
) {
  const earlier = new Map<string, Earlier>();
  for (const kind of kinds)
    for (const { id } of await kind.existing(db as never, courseId))
      earlier.set(keyOfId(id), { id, fingerprint: null });
  const imported = await db
    .selectFrom("imported_items")
    .selectAll()
    .where("course_id", "=", courseId)
    .execute();
  for (const { id, item_id, fingerprint } of imported)
    if (earlier.has(keyOfId(item_id)))
      earlier.set(id.slice(courseId.length + 1), { id: item_id, fingerprint });
  return earlier;
}

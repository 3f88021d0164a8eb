/**
 * Keeps converted office documents up to date: converts those that are missing or were made by an older reader, and
 * deletes those without a file.
 */
import type { Kysely } from "kysely";
import { hourMs, minuteMs } from "#base/time-units.ts";
import { documentMediaTypes, readerVersion } from "#engines/documents/port.ts";
import type { Step } from "#kernel/declare/step.ts";
import { type MaterialsTables, schedule } from "../tables.ts";
import { documentHolder, wantDocument } from "./documents.ts";
import { readDocumentType } from "./read-document-type.ts";

type Db = Kysely<MaterialsTables>;

const atOnceMax = 50;
/** After this time, the job has failed too often and ended. */
const waitedMsMax = 6 * hourMs;

export const keepDocuments = schedule({
  name: "materials.keepDocuments",
  everyMs: 10 * minuteMs,
  async run({ now, read, write }) {
    const unread = await read(unreadFiles);
    const unwanted = await read(unwantedDocuments);
    const outdated = await read((db) => outdatedDocuments(db, now - waitedMsMax));
    if (unread.length + unwanted.length + outdated.length === 0) return false;
    await write(async (step) => {
      for (const file of unread) await wantDocument(step, file);
      for (const document of unwanted) await forget(step, document);
      for (const { sha256 } of outdated) await askAgain(step, sha256);
    });
    return [unread, unwanted, outdated].some(({ length }) => length === atOnceMax);
  },
});

/** Office documents of materials and their revisions that no one has requested yet. */
async function unreadFiles(db: Db) {
  const found = [];
  for (const table of ["materials", "material_revisions"] as const)
    found.push(
      ...(await db
        .selectFrom(table)
        .leftJoin("material_documents", "material_documents.sha256", `${table}.sha256`)
        .select([`${table}.sha256 as sha256`, `${table}.media_type as media_type`])
        .select(`${table}.file_name as file_name`)
        .where((each) =>
          each.or([
            each(`${table}.media_type`, "in", documentMediaTypes),
            // Only its name tells a notebook from other text.
            each.and([
              each(`${table}.media_type`, "like", "text/%"),
              each(`${table}.file_name`, "like", "%.ipynb"),
            ]),
          ]),
        )
        .where("material_documents.sha256", "is", null)
        .limit(atOnceMax)
        .execute()),
    );
  return found.slice(0, atOnceMax);
}

interface Kept {
  readonly sha256: string;
  readonly html: string;
}

function unwantedDocuments(db: Db): Promise<Kept[]> {
  return db
    .selectFrom("material_documents")
    .leftJoin("materials", "materials.sha256", "material_documents.sha256")
    .leftJoin("material_revisions", "material_revisions.sha256", "material_documents.sha256")
    .select(["material_documents.sha256 as sha256", "material_documents.html_sha256 as html"])
    .where("materials.id", "is", null)
    .where("material_revisions.material_id", "is", null)
    .limit(atOnceMax)
    .execute();
}

function outdatedDocuments(db: Db, waitingSince: number): Promise<Pick<Kept, "sha256">[]> {
  return db
    .selectFrom("material_documents")
    .select("sha256")
    .where((each) =>
      each.or([
        each("reader_version", "<", readerVersion),
        each.and([each("state", "=", "waiting"), each("asked_at", "<", waitingSince)]),
      ]),
    )
    .limit(atOnceMax)
    .execute();
}

async function forget({ tx, blobs }: Step<MaterialsTables>, { sha256, html }: Kept): Promise<void> {
  await tx.deleteFrom("material_documents").where("sha256", "=", sha256).execute();
  if (html !== "") await blobs.release(html, documentHolder(sha256));
}

/** The earlier HTML stays, so that students can read it until the job has replaced it. */
async function askAgain({ tx, now, enqueue }: Step<MaterialsTables>, sha256: string): Promise<void> {
  const { numUpdatedRows } = await tx
    .updateTable("material_documents")
    .set({ state: "waiting", problem: "", reader_version: readerVersion, asked_at: now })
    .where("sha256", "=", sha256)
    .executeTakeFirstOrThrow();
  // An outdated document without a file was deleted a moment ago.
  if (numUpdatedRows > 0) await enqueue(readDocumentType, { sha256 });
}

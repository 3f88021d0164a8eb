/** Files that people add while they write a text in a course, and send with it. Unsent files are deleted after a day. */
import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { changedBy } from "../declare/actor.ts";
import { integer, type RowOf, text } from "../declare/column.ts";
import { invalidField, type Problem } from "../declare/errors.ts";
import type { CommandContext } from "../declare/operation.ts";
import type { ScheduleRun } from "../declare/slice-schedule.ts";
import type { TablesWith } from "../declare/table.ts";
import { uploadOf } from "../files/held-blobs.ts";
import { type AnyTables, attachments, type Match, matching } from "./attachments.ts";
import { fileColumns } from "./file-columns.ts";
import { type OwnStorage, requireOwnStorage } from "./own-storage.ts";

/** Unsent files of one kind that a person can have in a course. */
export const unsentFilesMax = 20;
const unsentMsMax = dayMs;
const droppedAtOnce = 50;

/** The columns of such a table, besides those that name the text. */
export const textAttachmentColumns = {
  ...fileColumns,
  id: text,
  course_id: text,
  added_by: text,
  added_at: integer,
};
export type TextAttachmentColumns = RowOf<typeof textAttachmentColumns>;

type TextColumns<Row> = Omit<Row, keyof TextAttachmentColumns>;

export interface TextAttachmentSpec<Tables, Row> {
  readonly table: TablesWith<Tables, Row>;
  /** The columns that name the text, as they are until it's sent. */
  readonly unsent: Record<keyof TextColumns<Row>, null>;
  /** The refusal for more than `unsentFilesMax`. */
  readonly tooMany: { readonly code: string; readonly message: string };
  /** Limits what each person adds in a course. Null if the files count toward the course's limit instead. */
  readonly ownStorage: (OwnStorage & { bytesMax(db: Kysely<Tables>): Promise<number> }) | null;
  /** What to say if a file isn't the author's, is in another course, or was already sent. */
  readonly unusable: Problem;
}

/** Declares the attachments of a kind of text. Call `dropUnsent` from an hourly schedule. */
export function textAttachments<Tables, Row extends TextAttachmentColumns>(
  spec: TextAttachmentSpec<Tables, Row>,
) {
  type Db = Kysely<Tables>;
  const table: string = spec.table;
  const untyped = (db: Db) => db as unknown as Kysely<AnyTables>;
  const files = attachments<Tables, Row>({
    table: spec.table,
    key: ["id"],
    holder: ({ id }) => `${table}:${id}`,
  });

  return {
    ...files,

    /** Keeps the command's upload for a text that the person is writing. */
    async add(context: CommandContext<Tables, { readonly courseId: string }, unknown>): Promise<Row> {
      const { input, actor, tx, now, newId } = context;
      const own = { course_id: input.courseId, added_by: changedBy(actor) };
      if (spec.ownStorage !== null) {
        const used = await files.sumBytes(tx, own as Match<Row>);
        requireOwnStorage(
          used + uploadOf(context).bytes,
          await spec.ownStorage.bytesMax(tx),
          spec.ownStorage,
        );
      }
      const theirs = { ...spec.unsent, ...own };
      const per = Object.keys(theirs) as (keyof Row & string)[];
      const columns: object = { ...theirs, id: newId(), added_at: now };
      return files.add(context, columns as Row, { ...spec.tooMany, per, max: unsentFilesMax });
    },

    /** Attaches the author's unsent files to a text. */
    async send(
      tx: Db,
      fileIds: readonly string[],
      {
        courseId,
        personId,
        to,
      }: { readonly courseId: string; readonly personId: string; readonly to: TextColumns<Row> },
    ): Promise<void> {
      if (fileIds.length === 0) return;
      const { numUpdatedRows } = await untyped(tx)
        .updateTable(table)
        .set(to as AnyTables[string])
        .where(matching({ ...spec.unsent, id: fileIds, course_id: courseId, added_by: personId }))
        .executeTakeFirstOrThrow();
      if (Number(numUpdatedRows) !== new Set(fileIds).size)
        throw invalidField(spec.unusable.field, spec.unusable.message);
    },

    /** Deletes some files that were never sent. Returns whether there may be more. */
    async dropUnsent({ read, write, now }: ScheduleRun<Tables>): Promise<boolean> {
      const oldest = (db: Db) =>
        untyped(db)
          .selectFrom(table)
          .selectAll()
          .where("added_at", "<", now - unsentMsMax)
          .where(matching(spec.unsent))
          .orderBy("added_at")
          .limit(droppedAtOnce)
          .$castTo<Row>()
          .execute();
      const { length } = await read(oldest);
      // Looks again, because one of them may have been sent in the meantime.
      if (length > 0) await write(async (step) => files.remove(step, await oldest(step.tx)));
      return length === droppedAtOnce;
    },

    /** The bytes in each course. Courses without files are missing. */
    async bytes(db: Db, courseIds: readonly string[]): Promise<ReadonlyMap<string, number>> {
      const rows = await untyped(db)
        .selectFrom(table)
        .select((each) => ["course_id", each.fn.sum<number>("bytes").as("bytes")])
        .where(matching({ course_id: courseIds }))
        .groupBy("course_id")
        .execute();
      return new Map(rows.map((row) => [String(row.course_id), Number(row.bytes)]));
    },
  };
}

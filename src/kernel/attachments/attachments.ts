/**
 * Files that are attached to something. Each kind has a table in its own slice. Rows are added and deleted here, together
 * with the holds on their blobs, so that no file is lost or kept forever. Policies decide who sees them, as always.
 */

import { type Expression, type ExpressionBuilder, isExpression, type Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { minuteMs } from "#base/time-units.ts";
import { Refusal } from "../declare/errors.ts";
import type { PrepareContext } from "../declare/operation.ts";
import type { Step } from "../declare/step.ts";
import type { TablesWith } from "../declare/table.ts";
import { type FileKindName, pagesOf, requireFile, requireKind } from "../files/file-kinds.ts";
import { type UploadedBlob, uploadOf } from "../files/held-blobs.ts";
import { columnsOfFile, type FileColumns } from "./file-columns.ts";

type Column<Row> = keyof Row & string;

/** If `sha256` is empty, the row has no file, like a submission that is only text. */
type FileRow = Omit<FileColumns, "media_type">;

export interface AttachmentSpec<Tables, Row> {
  readonly table: TablesWith<Tables, Row>;
  /** The primary key. Files are listed in this order. */
  readonly key: readonly Column<Row>[];
  /**
   * The name under which a row holds its blob. It's stored, so never change it. Rows that share one must be deleted
   * together, or declare `isStillUsed`.
   */
  holder(row: Row): string;
  /** Whether another row with the same holder has the file that this row just gave up. */
  isStillUsed?(db: Kysely<Tables>, row: Row): Promise<boolean>;
  /** For a table without the column `media_type`, because all its files have the same type. */
  readonly withoutMediaType?: true;
}

/** Chooses rows: each column has this value, or one from this list or subquery. */
export type Match<Row> = {
  readonly [Name in keyof Row]?: Row[Name] | readonly Row[Name][] | Expression<{ id: string }>;
};

/** How many files can have the same values in the columns `per`, and the refusal for one more. */
export interface CountLimit<Row> {
  readonly per: readonly Column<Row>[];
  readonly max: number;
  readonly code: string;
  readonly message: string;
}

/** Which files can be attached. */
export interface FileRule {
  /** Default: any kind. */
  readonly kinds?: readonly FileKindName[];
  readonly bytesMax: number;
  /** The message for a larger file. */
  readonly tooLarge: string;
  /** Takes a PDF without opening it. See `isNearDeadline`. */
  readonly isUrgent?: boolean;
}

/** Opening a PDF can take many seconds on a busy server. Just before one of a student's deadlines, that could make them late. */
export const isNearDeadline = (deadlines: readonly (number | null)[], now: number): boolean =>
  deadlines.some((at) => at !== null && now <= at && at - now < 2 * minuteMs);

/** For `prepare`: refuses an upload that breaks the rule, or that readers couldn't open later. */
export async function requireAttachable(
  context: Pick<PrepareContext<unknown, unknown>, "blob" | "services">,
  { kinds, bytesMax, tooLarge, isUrgent }: FileRule,
): Promise<void> {
  const file = uploadOf(context);
  if (kinds === undefined) requireFile(file);
  else requireKind(file, kinds);
  if (file.bytes > bytesMax) throw new Refusal("too_large", tooLarge);
  if (!isUrgent) await pagesOf(file, context.services);
}

/** How many files one step deletes. Each changes three rows, and a step may only change a few hundred. */
const droppedAtOnce = 100;

/** Kysely can't check a table whose name is a parameter. `AttachmentSpec` and `Match` check it instead. */
export type AnyTables = Record<string, Record<string, unknown>>;

/** The condition for a `Match`. */
export function matching(match: object) {
  return (each: ExpressionBuilder<AnyTables, string>) =>
    each.and(
      Object.entries(match).map(([column, value]: [string, unknown]) => {
        if (Array.isArray(value)) return value.length === 0 ? each.or([]) : each(column, "in", value);
        if (isExpression(value)) return each(column, "in", value);
        return each(column, value === null ? "is" : "=", value);
      }),
    );
}

/** Declares a kind of attachment. For files that people add while they write, use `textAttachments`. */
export function attachments<Tables, Row extends FileRow>(spec: AttachmentSpec<Tables, Row>) {
  type Db = Kysely<Tables>;
  type Writer = Pick<Step<Tables>, "tx" | "blobs">;
  const table: string = spec.table;
  const key: readonly string[] = spec.key;
  const untyped = (db: Db) => db as unknown as Kysely<AnyTables>;
  const select = (db: Db, match: object) =>
    untyped(db).selectFrom(table).selectAll().where(matching(match)).$castTo<Row>();
  const pick = (row: Row, columns: readonly Column<Row>[]) =>
    Object.fromEntries(columns.map((column) => [column, row[column]]));
  const itself = (row: Row) => matching(pick(row, spec.key));

  async function hold({ blobs }: Writer, row: Row): Promise<void> {
    if (row.sha256 !== "") await blobs.hold(row, spec.holder(row));
  }

  async function release({ tx, blobs }: Writer, row: Row): Promise<void> {
    if (row.sha256 === "" || (await spec.isStillUsed?.(tx, row))) return;
    await blobs.release(row.sha256, spec.holder(row));
  }

  /** Adds a row for a file that is already stored, as in a copy of a course. */
  async function insert(step: Writer, row: Row): Promise<void> {
    await hold(step, row);
    await untyped(step.tx)
      .insertInto(table)
      .values(row as AnyTables[string])
      .execute();
  }

  /** Deletes these files permanently. */
  async function remove(step: Writer, rows: readonly Row[]): Promise<void> {
    for (const row of rows) {
      await untyped(step.tx).deleteFrom(table).where(itself(row)).execute();
      await release(step, row);
    }
  }

  return {
    insert,
    remove,

    /** Gives a row another file or another holder, and returns the new row. */
    async update(step: Writer, row: Row, changes: Partial<Row>): Promise<Row> {
      const updated = { ...row, ...changes };
      await hold(step, updated);
      await untyped(step.tx)
        .updateTable(table)
        .set(changes as AnyTables[string])
        .where(itself(row))
        .execute();
      if (updated.sha256 !== row.sha256 || spec.holder(updated) !== spec.holder(row))
        await release(step, row);
      return updated;
    },

    /** Attaches the command's upload, and returns its row. */
    async add(
      context: Writer & { readonly blob: UploadedBlob | null },
      columns: Omit<Row, keyof FileColumns>,
      limit?: CountLimit<Row>,
    ): Promise<Row> {
      const { media_type, ...file } = columnsOfFile(uploadOf(context));
      const row = { ...columns, ...file, ...(spec.withoutMediaType ? {} : { media_type }) } as Row;
      if (limit !== undefined) {
        const others = await select(context.tx, pick(row, limit.per)).limit(limit.max).execute();
        if (others.length >= limit.max) throw new Refusal(limit.code, limit.message);
      }
      await insert(context, row);
      return row;
    },

    /** The matching files, in the order in which they were added. */
    list(db: Db, match: Match<Row>): Promise<Row[]> {
      return key.reduce((rows, column) => rows.orderBy(column), select(db, match)).execute();
    },

    /** The size of the matching files together. */
    async sumBytes(db: Db, match: Match<Row>): Promise<number> {
      const { bytes } = await untyped(db)
        .selectFrom(table)
        .select((each) => each.fn.sum<number | null>("bytes").as("bytes"))
        .where(matching(match))
        .executeTakeFirstOrThrow();
      return Number(bytes ?? 0);
    },

    /** One file that is known to exist. */
    async get(db: Db, match: Match<Row>): Promise<Row> {
      const [row] = await select(db, match).execute();
      return present(row, "the file exists");
    },

    /** Deletes as many matching files as fit into a step. Returns how many. */
    async drop(step: Writer, match: Match<Row>): Promise<number> {
      const rows = await select(step.tx, match).limit(droppedAtOnce).execute();
      await remove(step, rows);
      return rows.length;
    },
  };
}

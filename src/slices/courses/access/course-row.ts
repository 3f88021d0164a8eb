/**
 * A kind of row that belongs to a course, declared once. Its policies look up the row, answer "not found", load the
 * person's role and hand all that to the handler:
 *
 *     const headingRows = courseRow<CoursesTables>()({ table: "course_headings", noun: "heading", idField: "headingId" });
 *
 *     policy: headingRows.policy("teaches the heading's course", onlyStaff),
 *     async handle({ input, found: { row }, actor, tx, now }) {
 *       await headingRows.requireVersion(tx, row, input.version);
 *       return headingOfRow(await headingRows.update({ tx, actor, now }, row, { title: input.title }));
 *     }
 */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { withReasons } from "#kernel/access/explain-policy.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { denyNotFound, type Policy, signedInPolicy } from "#kernel/declare/policy.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import { changedBy, nextVersion, requireVersion, type Versioned } from "../versions.ts";
import { belongs, teaches } from "./course-access.ts";
import { type CourseRule, decideInCourse, type InCourse } from "./decide-in-course.ts";

/** What the policy of a row finds for its rule and the handler. */
export interface FoundRow<Row> extends InCourse {
  readonly row: Row;
}

/** The same for a row that belongs to another, such as an answer to a question. */
export interface FoundChild<Row, Parent> extends FoundRow<Row> {
  readonly parent: Parent;
}

interface RowOptions<Table, IdField> {
  readonly table: Table;
  /** Its name in "This heading doesn't exist". */
  readonly noun: string;
  /** The field of the input that has its id. */
  readonly idField: IdField;
  /** Its name in "Ada changed the heading", if that isn't "the" and the noun. */
  readonly called?: string;
}

interface RowKind<Row, IdField extends string, Found> {
  /** A policy for operations on one row. A row that fails `exists`, such as a removed one, is not found by anyone. */
  policy(
    claim: string,
    rule: CourseRule<Found>,
    options?: {
      readonly exists?: (found: Omit<Found, "access">) => boolean;
      readonly evenIfArchived?: boolean;
    },
  ): Policy<Readonly<Record<IdField, string>>, Found>;
  /** Refuses with `stale_version` unless the row still has the version that was `seen`. */
  requireVersion(database: Database, row: Row & Versioned, seen: number): Promise<void>;
  /** Saves `changes` as the next version, records who made them and when, and returns the new row. */
  update(
    context: { readonly tx: Database; readonly actor: Actor; readonly now: number },
    row: Row & Versioned & WithId,
    changes: Partial<Omit<Row, "id" | "course_id" | keyof Versioned>>,
  ): Promise<Row>;
}

/** A kind of row that other rows can belong to. */
export interface ParentRowKind<Tables, Row> {
  /**
   * Declares rows that belong to one of these, and so to its course. Their rules can reuse the parent's. Another slice passes its own
   * tables as `Own`.
   */
  child<Table extends NamesOf<Own, WithId>, ChildIdField extends string, Own = Tables>(
    options: RowOptions<Table, ChildIdField> & { readonly parentId: (row: Own[Table]) => string },
  ): RowKind<Own[Table], ChildIdField, FoundChild<Own[Table], Row>>;
}

interface CourseRowKind<Tables, Row, IdField extends string>
  extends RowKind<Row, IdField, FoundRow<Row>>,
    ParentRowKind<Tables, Row> {}

type WithId = { readonly id: string };
type WithCourse = WithId & { readonly course_id: string };
/** The names of the tables that have these columns. */
type NamesOf<Tables, Columns> = {
  [Name in keyof Tables]: Tables[Name] extends Columns ? Name : never;
}[keyof Tables] &
  string;

/** Declares a kind of row in one of `Tables` that has an `id` and a `course_id`. */
export function courseRow<Tables>() {
  return <Table extends NamesOf<Tables, WithCourse>, IdField extends string>(
    options: CourseRowOptions<Table, Tables[Table], IdField> & {
      /** Whether the row can still be found, if that depends on another table. */
      readonly isThere?: (database: Database, row: Tables[Table]) => Promise<boolean>;
    },
  ): CourseRowKind<Tables, Tables[Table], IdField> => {
    const byId = lookUpIn<Tables[Table] & WithCourse>(options.table);
    return courseRowFrom<Tables, Tables[Table], IdField>({
      ...options,
      async load(database, id) {
        const row = await byId(database, id);
        return row && (await options.isThere?.(database, row)) !== false ? row : undefined;
      },
    });
  };
}

interface CourseRowOptions<Table, Row, IdField> extends RowOptions<Table, IdField> {
  /**
   * The id of the activity that a row, such as a submission, is part of. The row is hidden when the activity is, and stays open
   * when the activity does.
   */
  readonly partOf?: (row: Row) => string | null;
}

/** The same for rows that take more than one table to load. */
export function courseRowFrom<Tables, Row, IdField extends string>(
  options: CourseRowOptions<string, Row, IdField> & {
    readonly load: (database: Database, id: string) => Promise<(Row & WithCourse) | undefined>;
  },
): CourseRowKind<Tables, Row, IdField> {
  const byId = options.load;
  const placeOf = (row: Row & WithCourse) => ({
    courseId: row.course_id,
    activityId: options.partOf?.(row) ?? row.id,
  });
  return {
    ...versionsOf<Row>(options),
    policy: policiesOf(options, async (database, id) => {
      const row = await byId(database, id);
      return row && { row, ...placeOf(row) };
    }),
    child(child) {
      type Child = Parameters<typeof child.parentId>[0];
      const childById = lookUpIn<Child>(child.table);
      const policy = policiesOf(child, async (database, id) => {
        const row = await childById(database, id);
        if (row === undefined) return undefined;
        const parent = await byId(database, child.parentId(row));
        return parent && { row, parent, ...placeOf(parent) };
      });
      return {
        ...versionsOf<Child>(child),
        policy: (claim, rule, more) => policy(claim, notFoundAs(child.noun, rule), more),
      };
    },
  };
}

function lookUpIn<Row>(table: string): (database: Database, id: string) => Promise<Row | undefined> {
  const byId = prepared<Record<string, WithId>>()((db, p: Parameter<WithId>) =>
    db.selectFrom(table).selectAll().where("id", "=", p("id")),
  );
  return async (database, id) => (await byId(database, { id }))[0] as Row | undefined;
}

function policiesOf<
  IdField extends string,
  Rows extends { readonly courseId: string; readonly activityId: string },
>(
  { noun, idField }: RowOptions<string, IdField>,
  find: (database: Database, id: string) => Promise<Rows | undefined>,
) {
  return (
    claim: string,
    rule: CourseRule<Rows & InCourse>,
    {
      exists,
      evenIfArchived = false,
    }: { readonly exists?: (rows: Rows) => boolean; readonly evenIfArchived?: boolean } = {},
  ) =>
    signedInPolicy<Readonly<Record<IdField, string>>, Rows & InCourse>(claim, async (question) => {
      const rows = await find(question.database, question.input[idField]);
      if (rows === undefined || exists?.(rows) === false) return denyNotFound(noun);
      const decision = await decideInCourse(
        question,
        { courseId: rows.courseId, noun, evenIfArchived },
        async ({ courseId, access }) => ({
          ...(belongs(access) && !teaches(access) && { activity: { id: rows.activityId, courseId, noun } }),
          ...(await rule({ ...rows, access }, question)),
        }),
      );
      return decision.allowed ? { ...decision, noun, found: { ...rows, ...decision.found } } : decision;
    });
}

/** "There is no question" for the id of an answer would reveal that the answer exists. */
function notFoundAs<Found>(noun: string, rule: CourseRule<Found>): CourseRule<Found> {
  return async (found, question) => {
    const decision = await rule(found, question);
    return decision.allowed || decision.kind !== "not_found"
      ? decision
      : withReasons(denyNotFound(noun), decision);
  };
}

function versionsOf<Row>({
  table,
  noun,
  called = `the ${noun}`,
}: RowOptions<string, string>): Omit<RowKind<Row, never, never>, "policy"> {
  return {
    requireVersion: (database, row, seen) => requireVersion(database, called, row, seen),
    async update({ tx, actor, now }, row, changes) {
      const columns: Versioned = { ...changes, ...nextVersion(row, changedBy(actor), now) };
      await tablesOf<Record<string, WithId & Versioned>>(tx)
        .updateTable(table)
        .set(columns)
        .where("id", "=", row.id)
        .execute();
      return { ...row, ...columns };
    },
  };
}

/**
 * How a slice takes part in copying a course, deleting it for good, and measuring its storage. The courses slice calls
 * the others in the order of the list of slices, without knowing their tables.
 */

import type { Kysely } from "kysely";
import { z } from "zod";
import type { Contributors } from "../contributions/point.ts";
import type { PortablePart } from "../imports/portable-part.ts";
import type { Step } from "./step.ts";

/** The maximum number of rows that one step of a copy changes. */
export const copiedRowsPerStepMax = 400;

/** A date that a copy moves, for the preview. */
export interface CourseDate {
  /** The title of the item, such as an assignment. */
  readonly title: string;
  /** The name of the field in snake case: `due_at`. The app translates it. */
  readonly field: string;
  /** Milliseconds UTC. */
  readonly at: number;
}

/** Something that can't be copied as it is. People see this before and after the copy. */
export const CopyNote = z.object({
  /** One of the `notes` of a copy choice. */
  kind: z.string(),
  /** The title of the item. */
  title: z.string(),
});
export type CopyNote = z.output<typeof CopyNote>;

/** What a copy step needs, and how ids of the old course map to the new one. */
export interface CopyStep<Tables> extends Step<Tables> {
  /** The new course. No one can see it until the copy is complete. */
  readonly courseId: string;
  /** The person who copies, for columns such as `created_by`. */
  readonly by: string;
  /** The new id of a copied row. Throws for any other. */
  newIdOf(id: string): string;
  /** The same, but null if the row isn't copied. */
  newIdIfCopied(id: string | null): string | null;
  /** Moves a time by a number of days, in the course's time zone. */
  shift(at: number): number;
  shift(at: number | null): number | null;
  /** Replaces the ids of copied items in the links of `text`. */
  relinked<Value>(textOrJson: Value): Value;
}

/** What a part reads from. */
export interface CopySource<Db> {
  readonly db: Db;
  readonly courseId: string;
  /** Set if a whole course is copied or exported. */
  readonly slices?: Contributors;
  /** Set if only one activity is copied. */
  readonly only?:
    | {
        /** The ids of that activity and of everything that belongs to it. */
        readonly activityIds: readonly string[];
        /** The rows of these activities as JSON, in which `if_mentioned` parts look for their items. */
        readonly mentioned: string;
        readonly slices: Contributors;
        readonly now: number;
      }
    | undefined;
}

/**
 * Rows to copy, from one table or with related ones. All parts are read on one snapshot, then written in small steps,
 * in the order of the list.
 */
export interface CoursePartSpec<Tables, Row, Carried> {
  /** The name of its copy choice, or a name in the `needs` of some. Null if copies of a whole course leave it out. */
  readonly choice: string | null;
  /** Whether a row is an item, such as an assignment, and not a detail of one. The preview only counts items. */
  readonly isItem?: boolean;
  /** The maximum number of rows that writing one item changes, including holds on files. Default: 4. */
  readonly rowsEach?: number;
  /**
   * For parts that are also copied with a single activity, and then only read what belongs to it. `if_mentioned` is for
   * what a whole course shares, such as images, which only a copy in another course needs.
   */
  readonly withActivity?: "always" | "if_mentioned";
  /** What to copy, in the order in which new ids are created. Leaves out removed items. */
  read(source: CopySource<Kysely<Tables>>): Promise<readonly Row[]>;
  /** The id of a row for the map of ids, or null if nothing refers to it. */
  idOf(row: Row): string | null;
  /** All dates that `write` shifts. */
  dates?(row: Row): readonly CourseDate[];
  /** What will differ in the copy. `isCopied` knows all copied ids. */
  notes?(row: Row, isCopied: (id: string) => boolean): readonly CopyNote[];
  /**
   * Writes the rows of the new course. Files get another hold and aren't copied. No events, because no one can see the
   * course yet.
   */
  write(step: CopyStep<Tables>, rows: readonly Row[]): Promise<void>;
  /** How its rows travel in an export, or a sentence that says why they needn't. */
  readonly portable: PortablePart<Tables, NoInfer<Row>, Carried> | string;
}

/** The storage that a course uses. */
export interface CourseBytes {
  /** Files from the people who teach. The course's limit applies to these. */
  readonly taught: number;
  /** Files from students, and those in conversations. They are only shown, because each person has their own limit. */
  readonly submitted: number;
}

export interface CourseLifeSpec<Tables> {
  readonly parts?: readonly CoursePart[];
  /**
   * Only for rows that need more than deleting, such as those with files or rooms. The rest is deleted afterward, as the
   * tables declare. Changes up to 400 rows and returns whether there is more. Safe to repeat.
   */
  purge?(step: Step<Tables>, courseId: string): Promise<boolean>;
  /** The bytes of each course. Courses without files can be missing. */
  bytes?(db: Kysely<Tables>, courseIds: readonly string[]): Promise<ReadonlyMap<string, CourseBytes>>;
}

/** A part without its types. */
export interface CoursePart {
  readonly choice: string | null;
  readonly isItem: boolean;
  readonly rowsEach: number;
  readonly withActivity: "always" | "if_mentioned" | undefined;
  readonly read: (source: CopySource<never>) => Promise<readonly unknown[]>;
  readonly idOf: (row: never) => string | null;
  readonly dates: (row: never) => readonly CourseDate[];
  readonly notes: (row: never, isCopied: (id: string) => boolean) => readonly CopyNote[];
  readonly write: (step: never, rows: never) => Promise<void>;
  readonly portable: PortablePart | string;
}

/** What a slice declares under `course`. */
export interface CourseLife {
  readonly parts: readonly CoursePart[];
  readonly purge: (step: never, courseId: string) => Promise<boolean>;
  readonly bytes: (db: never, courseIds: readonly string[]) => Promise<ReadonlyMap<string, CourseBytes>>;
}

/**
 * Rounds the sizes of private files down to 100 MB, for a slice's `bytes`. An exact count would show when a student adds a file,
 * and how large it is.
 */
export function privateBytes(byCourse: ReadonlyMap<string, number>) {
  const step = 100_000_000;
  return new Map([...byCourse].map(([id, exact]) => [id, { taught: 0, submitted: exact - (exact % step) }]));
}

/** Declares a part of a slice: `coursePartFor<MaterialsTables>()({ … })`. */
export function coursePartFor<Tables>() {
  return <Row, Carried = Row>(spec: CoursePartSpec<Tables, Row, Carried>): CoursePart => ({
    choice: spec.choice,
    isItem: spec.isItem ?? false,
    rowsEach: spec.rowsEach ?? 4,
    withActivity: spec.withActivity,
    read: spec.read.bind(spec),
    idOf: spec.idOf.bind(spec),
    dates: spec.dates?.bind(spec) ?? (() => []),
    notes: spec.notes?.bind(spec) ?? (() => []),
    write: spec.write.bind(spec),
    portable: spec.portable as unknown as PortablePart | string,
  });
}

/** Declares how a slice takes part in the life of courses. */
export function courseLifeFor<Tables>() {
  return (spec: CourseLifeSpec<Tables>): CourseLife => ({
    parts: spec.parts ?? [],
    purge: spec.purge?.bind(spec) ?? (async () => false),
    bytes: spec.bytes?.bind(spec) ?? (async () => new Map<string, CourseBytes>()),
  });
}

/**
 * How the rows of a copy's part travel to another school, in Lyceum's own export. Every part has to say so, so that no
 * slice is forgotten. Anyone can write such a file: the import checks each row with `schema`, replaces every id, and
 * only accepts files that the package has brought. Then the part writes the rows as it would in a copy.
 */
import type { z } from "zod";
import type { Actor } from "../declare/actor.ts";
import type { CopyStep } from "../declare/course-life.ts";
import { Refusal } from "../declare/errors.ts";
import type { Slice } from "../declare/slice.ts";

/** A step of an import. Unlike in a copy, the course may be running, and the rows already have their new ids. */
export interface ArrivalStep<Tables> extends CopyStep<Tables> {
  readonly actor: Actor;
  readonly slices: readonly Slice[];
  /** False if a teaching assistant imports. */
  readonly isInstructor: boolean;
  /** False if the item has to arrive as a draft. */
  readonly mayPublish: boolean;
  /** False if work arrives without its dates. */
  readonly keepsDates: boolean;
  /** Tells the person who imports how this item differs from the original. */
  note(sentence: string): void;
}

interface PortableRows<Tables, Row, Carried> {
  /**
   * The name of these rows in an export. It's stored in files, so never change it. For items (but not details), it's one of
   * `portableKinds`.
   */
  readonly name: string;
  /** What the file has of a row, with the limits of the slice's operations. Make it with `rowSchema`. */
  readonly schema: z.ZodType<Carried>;
  /** The most items in a course, or the most details of one item. */
  readonly max: number;
  /** Set if teaching assistants can't make these by hand. Then they can't import them either. */
  readonly needsInstructor?: true;
  /** The names of fields, at any depth, that are never looked up as ids. What looks like an id in them stays as it is. */
  readonly literalFields?: readonly string[];
  /** Whether this row is exported. By default, all are. */
  isExported?(row: Row): boolean;
  /**
   * What no two items of a course, or details of an item, may share. Rows without an id need it, unless there can only
   * be one.
   */
  nameOf?(row: Carried): string;
  /** Fits a row into the course before it's written. Returns null to leave it out, or throws a `Refusal` that says why. */
  adapt?(step: ArrivalStep<Tables>, row: Carried): Promise<Carried | null> | Carried | null;
  /** Replaces the part's `write`, for rows that only complete what `portableContent` has added. */
  complete?(step: ArrivalStep<Tables>, row: Carried): Promise<void>;
}

/** Each row is a line of the preview. Rows without ids, such as a course's settings, are one line together. */
export interface PortableItems<Tables, Row, Carried> extends PortableRows<Tables, Row, Carried> {
  titleOf(row: Carried): string;
  /** Its page in the web app. By default, the course's. */
  path?(address: { readonly courseId: string; readonly id: string }): string;
  /** Set if students see it as soon as it exists. It's skipped if it has to arrive as a draft. */
  readonly hasNoDrafts?: true;
  /** Set if it makes no sense without its date, like an event. It's skipped if the import removes the dates. */
  readonly needsDates?: true;
  /** Undoes the import. To keep it, for example with students' work, throw a `Refusal` before writing anything. */
  remove(step: ArrivalStep<Tables>, id: string): Promise<void>;
}

/** Each row belongs to an item, and is written in the same transaction, so that no one sees the item without it. */
export interface PortableDetails<Tables, Row, Carried> extends PortableRows<Tables, Row, Carried> {
  /** The kinds of items that have such rows. With `any`, they can also belong to another detail. */
  readonly owners: readonly string[] | "any";
  /** Null if the row names none. An import then refuses it. */
  ownerOf(row: Carried): string | null;
  /** Set if it has nothing that teaching assistants can't see. Their exports have no other rows. */
  readonly isForAssistants?: true;
  /** The id of an item without which this row would no longer keep students out. If the file lacks it, the owner is a draft. */
  requiredIdOf?(row: Carried): string;
  /** Whether this row says that its owner is only for some students by name. A discussion, or an owner that can't be a draft, is then not exported. */
  isForNamedStudents?(row: Carried): boolean;
  /** Runs after undoing has removed the item, for rows whose files would stay otherwise. */
  remove?(step: ArrivalStep<Tables>, ownerId: string): Promise<void>;
}

export type PortablePart<Tables = never, Row = never, Carried = unknown> =
  PortableItems<Tables, Row, Carried> | PortableDetails<Tables, Row, Carried>;

/**
 * Refuses if someone has edited the row since the import, which created it at version 1. Call it in a `remove` that
 * deletes permanently.
 */
export function requireUnchanged(row: { readonly version: number } | undefined): void {
  if (row !== undefined && row.version > 1)
    throw new Refusal("failed_precondition", "Someone has changed it since the import.");
}

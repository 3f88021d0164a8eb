/**
 * What is read in the school, and which fields are compared. A field is a path in the answer. `list{a,b}` takes two fields
 * of each item, in any order.
 */
import type { WorkKind } from "./kept-term.ts";

export interface Reading {
  /** The fields that are compared, with spaces between them. No update may change their values. */
  readonly facts: string;
  readonly operation: string;
  /** It is read once for each work of these kinds. Without any, once for the course. */
  readonly about?: readonly WorkKind[];
  readonly by: "instructor" | "students" | "both";
  /** The fields of its input. Work is named by the one that isn't `courseId`, `limit`, `from` or `to`. */
  readonly input: string;
  /** The path of a list, if each of its items is a row. An item also has the fields of what it is in. */
  readonly rows?: string;
  /** The fields that tell rows apart. */
  readonly key?: string;
  /** The field with the student of a row, if the instructor reads about them. */
  readonly student?: string;
}

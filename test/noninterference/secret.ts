/** What secrets are written with. */

import type { Role as Reader } from "#app/testing/marked-course.ts";
import type { JsonObject } from "#base/json.ts";
import type { CallOptions, TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** `friend` is a third student, for secrets about which of two people did something. `exam browser` is another session of `student`. */
export type Role = Exclude<Reader, "nobody"> | "friend" | "exam browser";

export const staff = ["admin", "teacher", "assistant"] as const;
export const staffAndStudent = [...staff, "student"] as const;
export const wholeClass = [...staffAndStudent, "classmate"] as const;

/** Only the secret texts of the second school have this word. */
export const secretWord = "narwhal";

/** Gives each id in an answer by its name, however deep it is. Of several with the same name, the outermost or first. */
export type Ids = Readonly<Record<string, string>>;

/** Someone who acts in the school. Refusals are thrown. */
export interface Person extends BuiltPerson {
  /** Where their calls come from. */
  options?: CallOptions;
  /** Calls an operation. If that needs a `courseId`, the default is the course that everyone is in. */
  does(operation: string, input?: Readonly<Record<string, unknown>>): Promise<Ids>;
  /** Returns the id of the upload. */
  uploads(text: string | Uint8Array, fileName?: string): Promise<string>;
  /** Sends a message in a room, and returns the ids that the room then shows. */
  sends(room: { room: string; id: string | undefined }, name: string, data?: object): Promise<Ids>;
}

export interface Scene extends Readonly<Record<Role, Person>> {
  readonly test: TestKernel;
  readonly courseId: string;
  /** A time that the test never reaches. */
  readonly later: number;
  /** The value in the first school, or in the second. */
  either<Value>(first: Value, second: Value): Value;
  /** A text that differs between the schools, also in its length. */
  text(): string;
  /** Does this only in the second school. Put it last, because it changes the times and ids of what follows. */
  maybe(act: () => Promise<unknown>): Promise<void>;
  /** Runs an operation as Lyceum itself. */
  system(operation: string, input: JsonObject): Promise<Ids>;
}

export interface Secret {
  readonly name: string;
  /** For everyone else, the two schools must look the same. */
  readonly knownTo: readonly Role[];
  readonly make: (scene: Scene) => Promise<unknown>;
}

/** Declares a difference between two schools. `make` runs in both. */
export function secret(name: string, knownTo: readonly Role[], make: Secret["make"]): Secret {
  return { name, knownTo, make };
}

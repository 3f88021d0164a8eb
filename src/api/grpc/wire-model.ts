/**
 * The gRPC contract as plain values: messages, enums and methods, without numbers and text. It's derived from the Zod
 * schemas, and the descriptors, `.proto` files and codecs are made from it.
 */

export const packageName = "lyceum.v1";

export type ScalarKind = "string" | "bool" | "int64" | "double" | "bytes" | "json";

export type SingleType =
  | { readonly kind: ScalarKind }
  | { readonly kind: "enum"; readonly enum: WireEnum }
  | { readonly kind: "message"; readonly message: WireMessage };

/** The type of a field: one value, a list, or a map. */
export interface FieldType {
  readonly shape: "one" | "list" | "map";
  readonly of: SingleType;
}

/** What a missing field means. */
export type Absence =
  /** Never missing. Lists and maps can be empty. */
  | "never"
  /** Missing in the input. A required field is then refused by name. */
  | "missing"
  /** Missing in the JSON value. */
  | "left out"
  /** Null in the JSON value. */
  | "null";

export interface WireField {
  /** The name in JSON: `courseId`. */
  readonly jsonName: string;
  /** The name in the `.proto` file: `course_id`. */
  readonly name: string;
  readonly comment: string;
  readonly type: FieldType;
  readonly absence: Absence;
  /** If the field can be both missing and null: the bool that sets it to null. */
  readonly clearedBy: WireField | null;
  /** Whether a list or map is wrapped in a message, to distinguish "empty" from "missing". */
  readonly wrapped: boolean;
  readonly oneof: string | null;
}

export interface WireMessage {
  /** With the names of the messages around it: `GetGradesResponse.Row`. */
  readonly name: string;
  readonly comment: string;
  readonly fields: WireField[];
  readonly messages: WireMessage[];
  readonly enums: WireEnum[];
  /** Whether a schema defines the fields. False for messages that the transport creates. */
  readonly explicit: boolean;
}

export interface WireEnum {
  readonly name: string;
  readonly comment: string;
  /** The value in JSON and the constant in the `.proto` file, without the zero value. */
  readonly values: readonly { readonly json: string; readonly name: string }[];
}

/** How files and chunks are sent with a call. */
export type MethodShape = "unary" | "stream" | "upload" | "download" | "archive" | "answer with files";

export interface WireMethod {
  readonly operation: string;
  readonly name: string;
  readonly comment: string;
  readonly shape: MethodShape;
  readonly request: WireMessage;
  readonly response: WireMessage;
  /** The message with the operation's input: the request itself, or its first part. */
  readonly input: WireMessage;
  /** The message with the operation's output. */
  readonly output: WireMessage;
  /** Whether the output is a list or map, which is in the field `value` of `output`. */
  readonly outputBoxed: boolean;
}

export interface WireService {
  readonly name: string;
  /** `courses_service.proto` */
  readonly fileName: string;
  readonly comment: string;
  readonly methods: readonly WireMethod[];
  /** Requests and responses, in the order of the methods. */
  readonly messages: readonly WireMessage[];
}

export interface WireContract {
  readonly services: readonly WireService[];
  /** Messages that several others use. They are in one file, so that files never import each other. */
  readonly nouns: readonly WireMessage[];
  readonly nounEnums: readonly WireEnum[];
}

/** `courseId` as `course_id`. */
export function snakeCase(name: string): string {
  return name.replaceAll(/([A-Z])/g, "_$1").toLowerCase();
}

/** `course-state` and `courseState` as `CourseState`. */
export function pascalCase(name: string): string {
  return name
    .replaceAll(/[^A-Za-z0-9]+(.)?/g, (_match, next: string | undefined) => (next ?? "").toUpperCase())
    .replace(/^./, (first) => first.toUpperCase());
}

/** `teachingAssistant` and `teaching-assistant` as `TEACHING_ASSISTANT`. */
export function constantCase(name: string): string {
  return name
    .replaceAll(/([a-z0-9])([A-Z])/g, "$1_$2")
    .replaceAll(/[^A-Za-z0-9]+/g, "_")
    .toUpperCase();
}

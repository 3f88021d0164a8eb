/** What the reading process sends to the server. The server imports this file, so it loads no parser. */

import type { JsonObject } from "#base/json.ts";
import type { PortableKindName } from "#contributions/portable.ts";
import { type CarriedRow, filesIn } from "../carried-rows.ts";
import type { CourseFormat } from "../schema.ts";

/** One piece of content in a package. */
export interface FoundItem {
  /** 32 hex digits, the same in every export of its course. That is how a second import finds what it has already. */
  readonly key: string;
  /** `other` has no counterpart in Lyceum. */
  kind: PortableKindName | "other";
  title: string;
  /** Markdown, with `linkTo` for links to other items. */
  text: string;
  /** The SHA-256 of each image that it shows. */
  readonly images: string[];
  isPublished: boolean;
  /** For a file outside the outline: when the first item that links to it opens, in milliseconds UTC. */
  readonly opensAt?: number;
  /** The key of its module. Null for the general contents, undefined if the outline doesn't have it. */
  moduleKey: string | null | undefined;
  /** Without a hash, it's the uploaded package itself. */
  file: { readonly sha256: string | null; readonly fileName: string } | null;
  /** As in a `PortableItem`, but a quiz names its questions by their keys. */
  settings: JsonObject;
  /** Its column in the gradebook, if the package says anything about that. */
  column?: { readonly categoryKey: string | null; readonly counts: boolean };
  /** What only Lyceum's own exports have. They aren't checked yet. */
  rows: readonly CarriedRow[];
  /** Only in Lyceum's own exports, whose items stay in this order and need no tidying. */
  position?: number | undefined;
  /** What is different from the original. If it's refused, the reason. */
  notes: string[];
  isRefused: boolean;
}

export type Chunk =
  | { readonly kind: "refused"; readonly reason: string }
  | {
      readonly kind: "course";
      readonly format: CourseFormat;
      readonly title: string;
      readonly ignored: readonly string[];
    }
  | { readonly kind: "items"; readonly items: readonly FoundItem[] }
  /** After the items: each file that they use, followed by its bytes. */
  | { readonly kind: "file"; readonly sha256: string; readonly bytes: number }
  | { readonly kind: "bytes"; readonly bytes: Uint8Array };

/** The address of another item until its id is known. No host has this name (RFC 2606). */
export const linkTo = (key: string): string => `https://package.invalid/${key}`;
export const linkPattern = /https:\/\/package\.invalid\/(\w*)/g;

/** The key of an item that Lyceum has exported is its id. */
export const keyOfId = (id: string): string => id.replaceAll("-", "");

/** The hashes of the files that an item uses. Null is the uploaded package itself. */
export function hashesOf({ images, file, rows }: FoundItem): (string | null)[] {
  const ofRows = rows.flatMap(({ row }) => filesIn(row)).map(({ sha256 }) => String(sha256));
  return [...images, ...(file === null ? [] : [file.sha256]), ...ofRows];
}

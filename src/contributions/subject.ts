/** What contributions are about: a kind of thing in a course that has a title and a page, such as an assignment. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";

/** Who is looking, and when. */
export interface Viewing {
  readonly database: Database;
  readonly actor: Actor;
  readonly now: Time;
  /** The slices that contribute. Policies and notifications pass them. A rule that needs them refuses access if they're missing. */
  readonly slices?: Contributors;
}

/** A snapshot or transaction, with the slices that contribute to it. */
export interface School {
  readonly database: Database;
  readonly slices: Contributors;
}

/** The same at some time, without an actor. */
export type Looking = School & { readonly now: Time };

/** Who is looking, where the slices are always known. */
export type Asking = Viewing & School;

export interface SubjectAddress {
  readonly courseId: string;
  readonly id: string;
  /** The `parentId` from `seenBy`. Not every caller passes it on. */
  readonly parentId?: string | undefined;
}

export interface SeenSubject {
  readonly title: string;
  /** The id of the thing that this one is part of, if it's shown on that thing's page. */
  readonly parentId?: string;
  /** What it is and its page, if the subject stands for several kinds of things. */
  readonly as?: { readonly kind: string; readonly path: string };
  /** As in `Subject`, for this one thing. */
  readonly keepsTitle?: boolean;
}

export interface Subject {
  /** As in `things`: `assignment`, `office_hour`. */
  readonly kind: string;
  /** Whether notifications show its title during closed-book work. Only if no classmate can have written that. */
  readonly keepsTitle?: true;
  /** Its page in the web app. Emails and the pages of other slices link to it. */
  path(address: SubjectAddress): string;
  /** Those of `ids` that the actor may see, by id. Must decide like the slice's own reads. `ids` is never empty. */
  readonly seenBy: (viewing: Viewing, ids: readonly string[]) => Promise<ReadonlyMap<string, SeenSubject>>;
}

/** A subject's kind and path in outputs. */
export const subjectKindField = z.string().meta({ description: "The kind of thing, such as `assignment`." });
export const pathField = z.string().meta({ description: "The path of its page in the web app." });

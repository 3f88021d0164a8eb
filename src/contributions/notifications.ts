/** The notifications that a slice sends. The notifications slice stores, shows and emails them. */

import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { EventRule } from "#kernel/declare/event.ts";
import type { CourseRole } from "./membership.ts";
import type { Looking, Subject } from "./subject.ts";

/** One person, a few people, or everyone in the course with one of these roles. They must be able to see the subject. */
export type Recipients =
  | { readonly personId: string }
  | { readonly people: (database: Database) => Promise<readonly string[]> }
  | { readonly roles: readonly CourseRole[]; readonly except?: string | null };

/** Something to notify people about. */
export interface Occasion {
  readonly courseId: string;
  /** The id of the subject. */
  readonly id: string;
  readonly to: Recipients;
  /** People normally get one notification of a kind per subject. If this is set, they get one for each different value. */
  readonly oncePer?: string | number;
  /**
   * A person who has already seen the event. Their notification arrives as read, so it's neither emailed nor pushed. Only works
   * if the recipients are a few named people.
   */
  readonly seenBy?: string;
}

export interface DueDate {
  readonly courseId: string;
  readonly id: string;
  /** Milliseconds UTC. */
  readonly dueAt: number;
}

/** Sends a notification a day before a due date. */
export interface Reminder {
  /** Anyone's due dates after `from` and up to `to`, earliest first. */
  dates(
    looking: Looking,
    period: { readonly from: number; readonly to: number },
  ): Promise<readonly DueDate[]>;
  /** Those of `studentIds` who still owe the work by this date. No one if the id isn't one of this slice. */
  owing(looking: Looking, date: DueDate, studentIds: readonly string[]): Promise<readonly string[]>;
}

export interface NotificationKind {
  /** The name of the kind, such as `grade_released`. It's stored and part of the API, so it must never change. */
  readonly kind: string;
  readonly about: Subject;
  /** After an event, or before a due date. */
  readonly when: EventRule<Occasion> | Reminder;
  /** More events that send this notification, which other slices declare. */
  alsoWhen?(slices: Contributors): readonly EventRule<Occasion>[];
  /** Those of `personIds` that it's meant for, if roles alone can't say that. */
  meantFor?(database: Database, courseId: string, personIds: readonly string[]): Promise<readonly string[]>;
  /** When it's emailed by default: soon if people have to act on it, otherwise in the digest. */
  readonly mail: "at_once" | "digest";
  /** Only the reader may know that they got one. It's left out of an admin's export, and of a view as the reader. */
  readonly isPrivate?: true;
  /** For a private notification that can't wait: it's shown even in a locked session. */
  readonly showsWhileLocked?: true;
  /** It can go to people who aren't in the course, such as admins. They must still be able to see the subject. */
  readonly reachesNonMembers?: true;
  /** The line in an email, given the subject's title. */
  line(title: string): string;
  /** Completes "You're getting this email because". */
  readonly because: string;
  /** The person's due dates for these subjects with the course's time zone, if the notification shows them. */
  dueFor?(
    looking: Looking,
    personId: string,
    ids: readonly string[],
  ): Promise<ReadonlyMap<string, { readonly at: number; readonly timeZone: string }>>;
}

/** Declares a kind of notification. */
export const notification = contributionPoint<NotificationKind>();

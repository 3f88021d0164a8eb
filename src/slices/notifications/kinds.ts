/** The kinds of notifications, from the slices that send them. */
import { present } from "#base/assert.ts";
import { type NotificationKind, notification, type Occasion } from "#contributions/notifications.ts";
import type { Contributors } from "#kernel/contributions/point.ts";

/** Something to notify people about. */
export interface News {
  readonly kind: string;
  readonly courseId: string;
  readonly subjectId: string;
  /** Each person gets one notification per key. */
  readonly eventKey: string;
}

/** The kinds that this node knows. During an upgrade, newer nodes can store others. */
export function kindNames(slices: Contributors): string[] {
  return notification.of(slices).map(({ kind }) => kind);
}

/** Throws for a kind from a newer node, so that a job tries again later. */
export function kindNamed(slices: Contributors, name: string): NotificationKind {
  return present(
    notification.of(slices).find(({ kind }) => kind === name),
    `no slice declares the notification ${name}`,
  );
}

/** Whether people get only one notification of this kind about the subject. */
export function isOncePerSubject({ kind, courseId, subjectId: id, eventKey }: News): boolean {
  return eventKey === newsOf(kind, { courseId, id }).eventKey;
}

export function newsOf(kind: string, { courseId, id, oncePer }: Omit<Occasion, "to">): News {
  const eventKey = oncePer === undefined ? `${kind}:${id}` : `${kind}:${id}:${oncePer}`;
  return { kind, courseId, subjectId: id, eventKey };
}

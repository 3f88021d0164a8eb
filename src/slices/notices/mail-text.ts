/** Writes notification emails. Plain text, which every program shows and no filter distrusts. */
import { dueText } from "#base/due-text.ts";
import { type Notice, noticesPerMailMax } from "./schema.ts";

/** A notification with what happened, and why the reader gets it. */
export type WordedNotice = Notice & { readonly line: string; readonly because: string };

export interface MailFacts {
  readonly person: { readonly name: string };
  /** The reader's time zone. */
  readonly timeZone: string;
  readonly notices: readonly WordedNotice[];
  readonly isDigest: boolean;
  readonly schoolName: string;
  readonly links: { readonly home: string; readonly unsubscribe: string };
}

export function mailText({ person, timeZone, notices, isDigest, schoolName, links }: MailFacts): {
  readonly subject: string;
  readonly text: string;
} {
  const shown = notices.slice(0, noticesPerMailMax);
  const more = notices.length - shown.length;
  const lines = [
    `Hello ${person.name},`,
    ...byCourse(shown).flatMap(([course, ofCourse]) => [
      "",
      course,
      ...ofCourse.flatMap((notice) => [
        `  - ${notice.line}`,
        ...(notice.due === null
          ? []
          : [`    Due ${dueText(notice.due.at, { own: timeZone, course: notice.due.timeZone })}`]),
        `    ${links.home}${notice.path}`,
      ]),
    ]),
    ...(more > 0 ? ["", `And ${more} more: ${links.home}/notices`] : []),
    "",
    "-- ",
    `${schoolName}. You're getting this email because ${reasonsOf(shown)}.`,
    `Change your notification settings: ${links.home}/notices/preferences`,
    `Unsubscribe from emails like this one: ${links.unsubscribe}`,
  ];
  return { subject: subjectOf(shown, { isDigest, more, schoolName }), text: `${lines.join("\n")}\n` };
}

function subjectOf(
  shown: readonly WordedNotice[],
  {
    isDigest,
    more,
    schoolName,
  }: { readonly isDigest: boolean; readonly more: number; readonly schoolName: string },
): string {
  const [first] = shown;
  const count = shown.length + more;
  if (first !== undefined && count === 1) return `${first.course.code}: ${first.line}`;
  return isDigest ? `${schoolName}: ${count} notifications today` : `${schoolName}: ${count} notifications`;
}

function byCourse(notices: readonly WordedNotice[]): readonly (readonly [string, readonly WordedNotice[]])[] {
  const groups = Map.groupBy(notices, ({ course }) => course.courseId);
  return [...groups.values()].map((group) => {
    const [{ course }] = group as [WordedNotice];
    return [`${course.code} ${course.title}`, group] as const;
  });
}

function reasonsOf(notices: readonly WordedNotice[]): string {
  const all = [...new Set(notices.map(({ because }) => because))];
  const last = all.pop() ?? "";
  return all.length === 0 ? last : `${all.join(", ")} and ${last}`;
}

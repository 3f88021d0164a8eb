/** Writes notification emails. Plain text, which every program shows and no filter distrusts. */

import { dueText } from "#base/due-text.ts";
import { type Language, serverLocale } from "#base/languages.ts";
import { type Translate, translator } from "#engines/translations/translations.ts";
import { type Notice, noticesPerMailMax } from "./schema.ts";

/** A notification with what happened, and why the reader gets it, in their language. */
export type WordedNotice = Notice & { readonly line: string; readonly because: string };

export interface MailFacts {
  readonly person: { readonly name: string };
  /** The reader's time zone. */
  readonly timeZone: string;
  readonly language: Language;
  readonly notices: readonly WordedNotice[];
  readonly isDigest: boolean;
  readonly schoolName: string;
  readonly links: { readonly home: string; readonly unsubscribe: string };
}

export function mailText({ person, timeZone, language, notices, isDigest, schoolName, links }: MailFacts): {
  readonly subject: string;
  readonly text: string;
} {
  const translate = translator(language);
  const shown = notices.slice(0, noticesPerMailMax);
  const more = notices.length - shown.length;
  const reasons = new Intl.ListFormat(serverLocale(language)).format(
    new Set(shown.map(({ because }) => because)),
  );
  const [notificationsUrl, settingsUrl] = [`${links.home}/notices`, `${links.home}/notices/preferences`];
  const lines = [
    translate(`Hello ${person.name},`),
    ...byCourse(shown).flatMap(([course, ofCourse]) => [
      "",
      course,
      ...ofCourse.flatMap((notice) => [
        `  - ${notice.line}`,
        ...(notice.due === null ? [] : [dueLine(notice.due, timeZone, language)]),
        `    ${links.home}${notice.path}`,
      ]),
    ]),
    ...(more > 0 ? ["", translate(`And ${more} more: ${notificationsUrl}`)] : []),
    "",
    "-- ",
    `${schoolName}. ${translate(`You're getting this email because ${reasons}.`)}`,
    translate(`Change your notification settings: ${settingsUrl}`),
    translate(`Unsubscribe from emails like this one: ${links.unsubscribe}`),
  ];
  return {
    subject: subjectOf(shown, { isDigest, more, schoolName }, translate),
    text: `${lines.join("\n")}\n`,
  };
}

function subjectOf(
  shown: readonly WordedNotice[],
  {
    isDigest,
    more,
    schoolName,
  }: { readonly isDigest: boolean; readonly more: number; readonly schoolName: string },
  translate: Translate,
): string {
  const [first] = shown;
  const count = shown.length + more;
  if (first !== undefined && count === 1) return `${first.course.code}: ${first.line}`;
  return `${schoolName}: ${translate(isDigest ? `${count} notifications today` : `${count} notifications`)}`;
}

function byCourse(notices: readonly WordedNotice[]): readonly (readonly [string, readonly WordedNotice[]])[] {
  const groups = Map.groupBy(notices, ({ course }) => course.courseId);
  return [...groups.values()].map((group) => {
    const [{ course }] = group as [WordedNotice];
    return [`${course.code} ${course.title}`, group] as const;
  });
}

function dueLine(
  { at, timeZone: course }: NonNullable<Notice["due"]>,
  own: string,
  language: Language,
): string {
  const translate = translator(language);
  const date = dueText(at, { own, course }, language);
  return `    ${translate(`Due ${date}`)}`;
}

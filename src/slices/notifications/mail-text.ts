/** Writes notification emails. Plain text, which every program shows and no filter distrusts. */

import { dueText } from "#engines/translations/due-text.ts";
import { type Translate, translator } from "#engines/translations/translations.ts";
import { type Language, serverLocale } from "#shared/languages.ts";
import { type Notification, notificationsPerMailMax } from "./schema.ts";

/** A notification with what happened, and why the reader gets it, in their language. */
export type WordedNotification = Notification & { readonly line: string; readonly because: string };

export interface MailFacts {
  readonly person: { readonly name: string };
  /** The reader's time zone. */
  readonly timeZone: string;
  readonly language: Language;
  readonly notifications: readonly WordedNotification[];
  readonly isDigest: boolean;
  readonly schoolName: string;
  readonly links: { readonly home: string; readonly unsubscribe: string };
}

export function mailText({
  person,
  timeZone,
  language,
  notifications,
  isDigest,
  schoolName,
  links,
}: MailFacts): {
  readonly subject: string;
  readonly text: string;
} {
  const translate = translator(language);
  const shown = notifications.slice(0, notificationsPerMailMax);
  const more = notifications.length - shown.length;
  const reasons = new Intl.ListFormat(serverLocale(language)).format(
    new Set(shown.map(({ because }) => because)),
  );
  const [notificationsUrl, settingsUrl] = [
    `${links.home}/notifications`,
    `${links.home}/notifications/preferences`,
  ];
  const lines = [
    translate(`Hello ${person.name},`),
    ...byCourse(shown).flatMap(([course, ofCourse]) => [
      "",
      course,
      ...ofCourse.flatMap((notification) => [
        `  - ${notification.line}`,
        ...(notification.due === null ? [] : [dueLine(notification.due, timeZone, language)]),
        `    ${links.home}${notification.path}`,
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
  shown: readonly WordedNotification[],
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

function byCourse(
  notifications: readonly WordedNotification[],
): readonly (readonly [string, readonly WordedNotification[]])[] {
  const groups = Map.groupBy(notifications, ({ course }) => course.courseId);
  return [...groups.values()].map((group) => {
    const [{ course }] = group as [WordedNotification];
    return [`${course.code} ${course.title}`, group] as const;
  });
}

function dueLine(
  { at, timeZone: course }: NonNullable<Notification["due"]>,
  own: string,
  language: Language,
): string {
  const translate = translator(language);
  const date = dueText(at, { own, course }, language);
  return `    ${translate(`Due ${date}`)}`;
}

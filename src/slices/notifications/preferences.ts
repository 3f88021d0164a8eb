/** People's notification settings, with defaults for the rest. */

import { type NotificationKind, notification } from "#contributions/notifications.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { timeZonesOf } from "#slices/identity/api.ts";
import { defaultPreferences, type MailPreferences } from "./mail-time.ts";
import type { MailMode, NotificationPreferences } from "./schema.ts";
import type { NotificationSettingsTable, NotificationsTables } from "./tables.ts";

export interface Preferences extends MailPreferences {
  readonly mail: (kind: NotificationKind) => MailMode;
}

/** The settings of each person. */
export async function preferencesOfPeople(
  database: Database,
  personIds: readonly string[],
): Promise<ReadonlyMap<string, Preferences>> {
  const db = tablesOf<NotificationsTables>(database);
  const settings = await db
    .selectFrom("notification_settings")
    .selectAll()
    .where("person_id", "in", personIds)
    .execute();
  const preferences = await db
    .selectFrom("notification_preferences")
    .selectAll()
    .where("person_id", "in", personIds)
    .execute();
  const zones = await timeZonesOf(database, personIds);
  const settingsBy = new Map(settings.map((row) => [row.person_id, row]));
  const modeBy = new Map(preferences.map((row) => [`${row.person_id} ${row.kind}`, row.mail]));
  return new Map(
    personIds.map((id) => [
      id,
      {
        ...mailPreferences(settingsBy.get(id), zones.get(id) ?? "UTC"),
        mail: ({ kind, mail }) => modeBy.get(`${id} ${kind}`) ?? mail,
      },
    ]),
  );
}

/** The settings of one person for the API. */
export async function preferencesOf(
  database: Database,
  slices: Contributors,
  personId: string,
): Promise<NotificationPreferences> {
  const chosen = (await preferencesOfPeople(database, [personId])).get(personId);
  const row = await settingsOf(database, personId);
  const { digestMinute, quiet, timeZone } = chosen ?? { ...defaultPreferences, timeZone: "UTC" };
  return {
    kinds: notification
      .of(slices)
      .map((each) => ({ kind: each.kind, mail: chosen?.mail(each) ?? each.mail })),
    digestMinute,
    quietFrom: quiet?.from ?? null,
    quietTo: quiet?.to ?? null,
    timeZone,
    version: row?.version ?? 1,
  };
}

/** Someone's settings for times, or undefined if they never changed them. */
export function settingsOf(
  database: Database,
  personId: string,
): Promise<NotificationSettingsTable | undefined> {
  return tablesOf<NotificationsTables>(database)
    .selectFrom("notification_settings")
    .selectAll()
    .where("person_id", "=", personId)
    .executeTakeFirst();
}

function mailPreferences(row: NotificationSettingsTable | undefined, timeZone: string): MailPreferences {
  if (row === undefined) return { ...defaultPreferences, timeZone };
  const { digest_minute, quiet_from: from, quiet_to: to } = row;
  return { timeZone, digestMinute: digest_minute, quiet: from === null || to === null ? null : { from, to } };
}

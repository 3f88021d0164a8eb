/** The tables of the identity slice: people, their roles, and how they sign in. */
import { z } from "zod";
import type { SchoolRole } from "#kernel/declare/actor.ts";
import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { Language } from "#shared/languages.ts";
import { peopleImportTables } from "./imports/tables.ts";
import { personalDataTables } from "./personal-data/tables.ts";
import { MissingDemoCourse } from "./schema.ts";
import { signInTables } from "./sessions/tables.ts";
import { Credential } from "./stored-values.ts";

/** `message`: the text is in the row. All others are written and sealed while they are sent. */
export type MailKind =
  "message" | "invitation" | "password_reset" | "password_changed" | "confirm_address" | "address_changed";

export const identityTables = declareTables({
  ...personalDataTables,

  school: table({
    columns: {
      /** Always `school`, because each installation is one school. */
      id: text,
      name: text,
      instructors_create_courses: flag,
      demo: flag,
      set_up_at: integer,
      version: integer,
      /** The default time zone of courses, with its IANA name. */
      time_zone: text.withDefault("UTC"),
      /** Who must use a second step. */
      two_step_required_for: text.as<"nobody" | "admins" | "teachers">().withDefault("nobody"),
      /** See `school/storage-limits.ts`. Null for the default. */
      question_bytes_max: integer.orNull,
      tutor_bytes_max: integer.orNull,
      attempt_bytes_max: integer.orNull,
      /** See `Branding`. Null until they are first set. */
      color: text.orNull,
      logo: text.orNull,
      /** Null for English. */
      language: text.as<Language>().orNull,
      /** Null in a real school. */
      missing_demo_courses: json(z.array(MissingDemoCourse)).orNull,
      /** The IP addresses and CIDR ranges on campus. Null until an admin sets them. */
      networks: textList.orNull,
      /** Whether people can connect AI assistants. */
      allows_assistants: flag.withDefault(true),
      /** The only hosts that they can have. Null or empty for any. */
      assistant_hosts: json(z.array(z.string())).orNull,
      /** See `sign-up/sign-up-setting.ts`. Null, which is off, in a school that was set up before it existed. */
      sign_up: text.as<"automatic" | "on" | "off">().orNull,
    },
    key: ["id"],
    personal: [],
  }),

  person_roles: table({
    columns: {
      person_id: text,
      role: text.as<SchoolRole>(),
      /** The other system that gave it, and so can take it away. */
      source: text.orNull,
    },
    key: ["person_id", "role"],
    indexes: { person_roles_by_role: ["role", "person_id"] },
    personal: [],
    person: { theirs: ["person_id"], shown: "Roles in the school", inView: true },
  }),

  ...signInTables,

  /** An email to a person. Once it is sent, only that fact is kept. */
  mails: table({
    columns: {
      id: text,
      /** Unique, so that an email requested twice is sent once. */
      mail_key: text,
      person_id: text,
      kind: text.as<MailKind>(),
      /** The recipient, if not the person's address. */
      address: text.orNull,
      /** The invitation, reset or change of address that it is about. */
      about_id: text.orNull,
      subject: text.orNull,
      body: text.orNull,
      made_at: integer,
      sent_at: integer.orNull,
      /** When we stopped trying, and why. */
      failed_at: integer.orNull,
      reason: text.orNull,
    },
    key: ["id"],
    unique: { mails_by_key: ["mail_key"] },
    indexes: { mails_by_person: ["person_id", "id"], mails_by_time: ["made_at"] },
    personal: ["address", "subject", "body", "reason"],
    person: {
      theirs: ["person_id"],
      named: ["address"],
      shown: "Mails",
      leaveOut: ["mail_key", "about_id"],
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** An unconfirmed email address, one per person. */
  email_changes: table({
    columns: {
      id: text,
      person_id: text,
      email: text,
      asked_by: text,
      made_at: integer,
      expires_at: integer,
      used_at: integer.orNull,
    },
    key: ["id"],
    unique: { email_changes_by_person: ["person_id"] },
    personal: ["email"],
    person: {
      theirs: ["person_id"],
      authored: ["asked_by"],
      named: ["email"],
      shown: "Email address changes",
      whenMerged: "ended",
      inView: false,
    },
  }),

  ...peopleImportTables,

  /** People's own time zones. */
  person_time_zones: table({
    columns: { person_id: text, time_zone: text },
    key: ["person_id"],
    personal: ["person_id", "time_zone"],
    person: { theirs: ["person_id"], shown: "Time zone", inView: true },
  }),

  // Last, so that an erasure deletes the account after everything that refers to it.
  people: table({
    columns: {
      id: text,
      /** The name to show. */
      name: text,
      /** The sort key of names, the same on every engine (`names.ts`). */
      name_key: text,
      /** Normalized name and email address, for searching. */
      search_key: text,
      /** Normalized and unique. A username if the account has no address (`sign-up/usernames.ts`). */
      email: text,
      active: flag,
      /** A PHC string. Null until the person has joined, and `noPassword` if they only sign in elsewhere. */
      password_hash: text.orNull,
      /** Increases with every new password, so that a check before a transaction can be trusted inside it. */
      password_version: integer,
      demo: flag,
      added_at: integer,
      version: integer,
      /** The account that this one was merged into. A merged account stays closed. */
      merged_into: text.orNull,
      /** Null for the school's. */
      language: text.as<Language>().orNull,
      /** See `trust/trusted-credentials.ts`. Null until a credential changes. */
      trusted_credentials: json(z.array(Credential).readonly()).orNull,
      /** The name in the school's records. Null if it has always been `name`. */
      sort_name: text.orNull,
      /** The school's own student ID. Not unique, because a person can have two accounts until they're merged. */
      student_number: text.orNull,
      /** Whether only their own password or passkey opens their private data. */
      requires_own_sign_in: flag.withDefault(false),
    },
    key: ["id"],
    unique: { people_by_email: ["email"] },
    indexes: {
      people_by_name: ["name_key", "id"],
      people_by_merged_into: ["merged_into"],
      people_by_student_number: ["student_number"],
    },
    personal: [
      "name",
      "sort_name",
      "student_number",
      "name_key",
      "search_key",
      "email",
      "password_hash",
      "language",
      "trusted_credentials",
    ],
    person: {
      // Accounts that were merged into theirs belong to them too.
      theirs: ["id", "merged_into"],
      shown: "Account",
      whenMerged: "stays",
      leaveOut: [
        "name_key",
        "search_key",
        "password_hash",
        "password_version",
        "trusted_credentials",
        "demo",
      ],
      inView: true,
    },
  }),
});

export type IdentityTables = RowsOf<typeof identityTables>;
export type PersonMergesTable = IdentityTables["person_merges"];
export type SchoolTable = IdentityTables["school"];
export type PeopleTable = IdentityTables["people"];
export type SessionsTable = IdentityTables["sessions"];
export type AccessTokensTable = IdentityTables["access_tokens"];
export type InvitationsTable = IdentityTables["invitations"];
export type EmailChangesTable = IdentityTables["email_changes"];
export type PeopleImportsTable = IdentityTables["people_imports"];
export type PeopleImportRowsTable = IdentityTables["people_import_rows"];
export type PersonErasuresTable = IdentityTables["person_erasures"];
export type PasskeysTable = IdentityTables["passkeys"];
export type SignInChallengesTable = IdentityTables["sign_in_challenges"];
export type ExternalIdentitiesTable = IdentityTables["external_identities"];

/** Declares an operation with these tables. */
export const operation = operationFor<IdentityTables>();
/** Declares a job with these tables. */
export const job = jobFor<IdentityTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<IdentityTables>();

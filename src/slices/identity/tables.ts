/** The tables of the identity slice: people, their roles, and how they sign in. */
import type { Language } from "#base/languages.ts";
import type { SchoolRole, SessionScope } from "#kernel/declare/actor.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { ImportColumns, ImportLineColumns } from "#kernel/imports/tables.ts";
import type { ImportOutcome } from "./imports/decisions.ts";
import type { ErasureState } from "./personal-data/erasures.ts";

export interface SchoolTable {
  /** JSON: the IP addresses and CIDR ranges on campus. Null until an admin sets them. */
  networks: string | null;
  /** Always `school`, because each installation is one school. */
  id: string;
  name: string;
  instructors_create_courses: number;
  demo: number;
  /** The default time zone of courses, with its IANA name. */
  time_zone: string;
  set_up_at: number;
  version: number;
  /** Who must use a second step. */
  two_step_required_for: "nobody" | "admins" | "teachers";
  /** See `school/storage-limits.ts`. Null for the default, and missing during the upgrade that adds them. */
  question_bytes_max?: number | null | undefined;
  tutor_bytes_max?: number | null | undefined;
  attempt_bytes_max?: number | null | undefined;
  /** See `Branding`. Null until they are first set, and missing during the upgrade that adds them. */
  color?: string | null | undefined;
  logo?: string | null | undefined;
  /** Null for English, and missing during the upgrade that adds it. */
  language?: Language | null | undefined;
  /** A JSON list of `MissingDemoCourse`. Null in a real school. */
  missing_demo_courses?: string | null | undefined;
}

export interface PeopleTable {
  id: string;
  /** The name to show. */
  name: string;
  /** The name in the school's records. Null if it has always been `name`, and missing during the upgrade that adds it. */
  sort_name?: string | null | undefined;
  /** The school's own student ID. Not unique, because a person can have two accounts until they're merged. */
  student_number?: string | null | undefined;
  /** The sort key of names, the same on every engine (`names.ts`). */
  name_key: string;
  /** Normalized name and email address, for searching. */
  search_key: string;
  /** Normalized and unique. */
  email: string;
  active: number;
  /** A PHC string. Null until the person has joined, and `noPassword` if they only sign in elsewhere. */
  password_hash: string | null;
  /** Increases with every new password, so that a check before a transaction can be trusted inside it. */
  password_version: number;
  demo: number;
  added_at: number;
  version: number;
  /** The account that this one was merged into. A merged account stays closed. */
  merged_into: string | null;
  /** JSON (`trust/trusted-credentials.ts`). Null until a credential changes, and missing during the upgrade that adds it. */
  trusted_credentials?: string | null | undefined;
  /** Null for the school's, and missing during the upgrade that adds it. */
  language?: Language | null | undefined;
}

export interface PersonRolesTable {
  person_id: string;
  role: SchoolRole;
  /** The other system that gave it, and so can take it away. */
  source?: string | null | undefined;
}

export interface SessionsTable {
  id: string;
  person_id: string;
  scope: SessionScope;
  opened_at: number;
  renewed_at: number;
  /** When the newest token expires. Renewing moves it. */
  expires_at: number;
  /** When the session can no longer be renewed. */
  ends_at: number;
  revoked_at: number | null;
  /** The network that it was opened from (`guessing.ts`). */
  place: string;
  /** The name that the client sent. */
  device: string;
  signed_in_by: SignedInBy;
  /** JSON: the credentials that opened it, if they keep private data locked. */
  untrusted_credential?: string | null | undefined;
  /** 1 if the account was new on this device. */
  is_new_device: number;
  /** The last use, up to ten minutes old. Null until it is first recorded (`note-last-use.ts`). */
  seen_at: number | null;
  /** Who the owner is viewing the school as, until when, and in which course. Otherwise null. */
  view_person_id: string | null;
  view_course_id: string | null;
  view_until: number | null;
}

/** How someone proved who they are. `external`: through an identity provider or another platform. */
export type SignedInBy = "password" | "totp" | "recovery_code" | "passkey" | "invitation" | "external";

/** An account elsewhere that a person signs in with. Protocol, issuer and subject are unique together. */
export interface ExternalIdentitiesTable {
  id: string;
  protocol: "oidc" | "github" | "saml" | "ldap" | "lti";
  issuer: string;
  /** The issuer's lasting id of the account. */
  subject: string;
  person_id: string;
  /** The provider's name when it was linked. */
  label: string;
  linked_at: number;
  used_at: number | null;
}

/** An authenticator app. The secret is derived from the id and the master key, so it isn't stored. */
export interface TotpEnrollmentsTable {
  id: string;
  person_id: string;
  made_at: number;
  /** Null until the first correct code. */
  confirmed_at: number | null;
  /** The time step of the last accepted code. This one and earlier ones are refused. */
  last_step: number;
}

/** The ten codes of a set. Each works once. */
export interface RecoveryCodesTable {
  set_id: string;
  position: number;
  person_id: string;
  /** Keyed with the master key, like the input of an idempotency record. */
  code_hash: string;
  used_at: number | null;
}

export interface PasskeysTable {
  id: string;
  person_id: string;
  /** Chosen by the authenticator, in base64url. */
  credential_id: string;
  /** COSE, in base64url. */
  public_key: string;
  /** How often it has signed. Passkeys that don't count stay at 0. */
  counter: number;
  /** JSON: how the browser reaches it. */
  transports: string;
  name: string;
  /** 1 if it is copied to the person's other devices. */
  synced: number;
  made_at: number;
  used_at: number | null;
}

/** An open challenge for someone who is signing in or adding a passkey. Deleted when answered or expired. */
export interface SignInChallengesTable {
  id: string;
  purpose: "second_step" | "passkey_sign_in" | "add_passkey" | "cli_code";
  person_id: string | null;
  scope: SessionScope | null;
  password_version: number | null;
  /** For the session, from the first step. */
  untrusted_credential?: string | null | undefined;
  /** The app to confirm, if a second step is required and there was none. */
  enrollment_id: string | null;
  /** What a passkey has to sign, in base64url. */
  nonce: string;
  /** The known device on which it started. */
  device_id: string | null;
  expires_at: number;
}

export interface AccessTokensTable {
  id: string;
  person_id: string;
  name: string;
  scope: SessionScope;
  last_four: string;
  created_at: number;
  expires_at: number;
  revoked_at: number | null;
  /** As in sessions. */
  seen_at: number | null;
  /** JSON: the token's limits (`TokenLimits`), or null. */
  limits: string | null;
}

export interface InvitationsTable {
  id: string;
  person_id: string;
  made_at: number;
  expires_at: number;
  used_at: number | null;
}

/** `message`: the text is in the row. All others are written and sealed while they are sent. */
export type MailKind =
  | "message"
  | "invitation"
  | "password_reset"
  | "password_changed"
  | "confirm_address"
  | "address_changed";

/** An email to a person. Once it is sent, only that fact is kept. */
export interface MailsTable {
  id: string;
  /** Unique, so that an email requested twice is sent once. */
  mail_key: string;
  person_id: string;
  kind: MailKind;
  /** The recipient, if not the person's address. */
  address: string | null;
  /** The invitation, reset or change of address that it is about. */
  about_id: string | null;
  subject: string | null;
  body: string | null;
  made_at: number;
  sent_at: number | null;
  /** When we stopped trying, and why. */
  failed_at: number | null;
  reason: string | null;
}

export interface PasswordResetsTable {
  id: string;
  person_id: string;
  /** The admin who created it. Null if the person asked for it by email. */
  made_by: string | null;
  made_at: number;
  expires_at: number;
  used_at: number | null;
  /** 1 if the admin chose to keep the person's access tokens. */
  keeps_access_tokens: number;
}

/** Addresses that asked for a new password, until a job has looked them up. */
export interface PasswordResetRequestsTable {
  id: string;
  email: string;
  made_at: number;
}

/** An unconfirmed email address, one per person. */
export interface EmailChangesTable {
  id: string;
  person_id: string;
  email: string;
  asked_by: string;
  made_at: number;
  expires_at: number;
  used_at: number | null;
}

export interface PeopleImportsTable extends ImportColumns {
  deactivate_missing: number;
  by_mail: number;
  rows_read: number;
  /** The position of the next row to apply. */
  rows_applied: number;
  adds: number;
  changes: number;
  same: number;
  kept: number;
  deactivations: number;
  invalid: number;
  /** The number of active people at the time of the preview. */
  active_people: number;
}

/** What happens to one row, or to someone who isn't in the file. */
export interface PeopleImportRowsTable extends ImportLineColumns {
  line: number | null;
  outcome: ImportOutcome;
  person_id: string | null;
  /** The person's version at the time of the preview. */
  person_version: number | null;
  /** The new values. For invalid rows, what the file says. */
  name: string;
  email: string;
  roles: string;
  /** What the file says, to compare it with the next import. */
  said_name: string;
  said_roles: string;
  student_number?: string | null | undefined;
  reason: string | null;
}

/** What the last import with a person said about them, to compare it with the next one. */
export interface PeopleRosterTable {
  person_id: string;
  import_id: string;
  name: string;
  roles: string;
  /** 1 if an import deactivated the account because the person wasn't in its file. */
  deactivated: number;
}

/** People's own time zones. */
export interface PersonTimeZonesTable {
  person_id: string;
  time_zone: string;
}

/** Permission to download a person's data for a short time. */
export interface PersonExportsTable {
  id: string;
  person_id: string;
  asked_by: string;
  asked_at: number;
  expires_at: number;
}

/** The erasure of a person. Once it is done, the row no longer names them. */
export interface PersonErasuresTable {
  id: string;
  /** Null once it is done, like name and address, which identify the person until then. */
  person_id: string | null;
  name: string | null;
  email: string | null;
  /** JSON (`KnownAs`): their accounts, and what else identifies them. Null before the start and once forgotten. */
  known_as: string | null;
  state: ErasureState;
  /** JSON: the results for each slice, first expected, then actual. */
  shares: string;
  /** Why it couldn't be finished. */
  reason: string | null;
  asked_by: string;
  asked_at: number;
  confirmed_at: number | null;
  ended_at: number | null;
  /** JSON: what remains of the person, and until when. Empty until it is done. */
  remains: string;
  /** When name and address were removed from this row. Everything else was gone by then. */
  forgotten_at: number | null;
}

/** A merge of two accounts of one person. It can't be undone. */
export interface PersonMergesTable {
  id: string;
  from_id: string;
  from_name: string;
  into_id: string;
  state: "running" | "done";
  slices_done: number;
  slices_total: number;
  /** JSON: what was moved, by slice. */
  shares: string;
  asked_by: string;
  asked_at: number;
  ended_at: number | null;
}

export interface IdentityTables {
  person_merges: PersonMergesTable;
  school: SchoolTable;
  people: PeopleTable;
  person_roles: PersonRolesTable;
  sessions: SessionsTable;
  access_tokens: AccessTokensTable;
  invitations: InvitationsTable;
  mails: MailsTable;
  password_resets: PasswordResetsTable;
  password_reset_requests: PasswordResetRequestsTable;
  email_changes: EmailChangesTable;
  people_imports: PeopleImportsTable;
  people_import_rows: PeopleImportRowsTable;
  people_roster: PeopleRosterTable;
  person_time_zones: PersonTimeZonesTable;
  person_exports: PersonExportsTable;
  person_erasures: PersonErasuresTable;
  totp_enrollments: TotpEnrollmentsTable;
  recovery_codes: RecoveryCodesTable;
  passkeys: PasskeysTable;
  sign_in_challenges: SignInChallengesTable;
  external_identities: ExternalIdentitiesTable;
}

/** All tables, with the columns that contain personal data. */
export const identityTables: Readonly<Record<keyof IdentityTables, TableFacts>> = {
  school: { personal: [] },
  people: {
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
  },
  person_roles: { personal: [] },
  person_merges: { personal: ["from_name"] },
  sessions: { personal: ["place", "device"] },
  access_tokens: { personal: ["name"] },
  invitations: { personal: [] },
  mails: { personal: ["address", "subject", "body", "reason"] },
  password_resets: { personal: [] },
  password_reset_requests: { personal: ["email"] },
  email_changes: { personal: ["email"] },
  people_imports: { personal: ["file_name"] },
  people_import_rows: { personal: ["name", "email", "said_name", "student_number", "reason"] },
  people_roster: { personal: ["name"] },
  person_time_zones: { personal: ["person_id", "time_zone"] },
  person_exports: { personal: ["person_id", "asked_by"] },
  person_erasures: { personal: ["person_id", "name", "email", "known_as", "asked_by"] },
  totp_enrollments: { personal: [] },
  recovery_codes: { personal: ["code_hash"] },
  passkeys: { personal: ["credential_id", "public_key", "name"] },
  sign_in_challenges: { personal: [] },
  external_identities: { personal: ["subject"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<IdentityTables>();
/** Declares a job with these tables. */
export const job = jobFor<IdentityTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<IdentityTables>();

/** The tables of sessions, and of every way into an account. */
import { z } from "zod";
import { type SessionScope, TokenLimits } from "#kernel/declare/actor.ts";
import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { table } from "#kernel/declare/table.ts";
import { Credential } from "../stored-values.ts";

/** How someone proved who they are. `external`: through an identity provider or another platform. */
export type SignedInBy = "password" | "totp" | "recovery_code" | "passkey" | "invitation" | "external";

export const signInTables = {
  sessions: table({
    columns: {
      id: text,
      person_id: text,
      scope: text.as<SessionScope>(),
      opened_at: integer,
      renewed_at: integer,
      /** When the newest token expires. Renewing moves it. */
      expires_at: integer,
      /** When the session can no longer be renewed. */
      ends_at: integer,
      revoked_at: integer.orNull,
      /** The network that it was opened from (`guessing.ts`). */
      place: text,
      /** The name that the client sent. */
      device: text,
      signed_in_by: text.as<SignedInBy>().withDefault("password"),
      /** True if the account was new on this device. */
      is_new_device: flag.withDefault(false),
      /** The last use, up to ten minutes old. Null until it is first recorded (`note-last-use.ts`). */
      seen_at: integer.orNull,
      /** Who the owner is viewing the school as, until when, and in which course. Otherwise null. */
      view_person_id: text.orNull,
      view_course_id: text.orNull,
      view_until: integer.orNull,
      /** The credentials that opened it, if they keep private data locked. */
      untrusted_credential: json(z.array(Credential).readonly()).orNull,
    },
    key: ["id"],
    indexes: { sessions_by_person: ["person_id", "id"] },
    personal: ["place", "device"],
    person: {
      theirs: ["person_id"],
      authored: ["view_person_id"],
      shown: "Sessions",
      leaveOut: ["untrusted_credential"],
      whenMerged: "ended",
      inView: false,
    },
  }),

  access_tokens: table({
    columns: {
      id: text,
      person_id: text,
      name: text,
      scope: text.as<SessionScope>(),
      last_four: text,
      created_at: integer,
      expires_at: integer,
      revoked_at: integer.orNull,
      /** As in sessions. */
      seen_at: integer.orNull,
      /** Null if it has none. */
      limits: json(TokenLimits).orNull,
      /** How often an AI assistant has been given tokens. Only its newest code or refresh token has this number. */
      rotation: integer.withDefault(0),
    },
    key: ["id"],
    indexes: { access_tokens_by_person: ["person_id", "id"] },
    personal: ["name"],
    person: { theirs: ["person_id"], shown: "Access tokens", whenMerged: "ended", inView: false },
  }),

  invitations: table({
    columns: {
      id: text,
      person_id: text,
      made_at: integer,
      expires_at: integer,
      used_at: integer.orNull,
    },
    key: ["id"],
    indexes: { invitations_by_person: ["person_id"] },
    personal: [],
    person: { theirs: ["person_id"], shown: "Invitations", whenMerged: "ended", inView: false },
  }),

  password_resets: table({
    columns: {
      id: text,
      person_id: text,
      /** The admin or instructor who created it. Null if the person asked for it by email. */
      made_by: text.orNull,
      made_at: integer,
      expires_at: integer,
      used_at: integer.orNull,
      /** True if the admin chose to keep the person's access tokens. */
      keeps_access_tokens: flag.withDefault(false),
      /** Set when an instructor's link is used. See `requireNoInstructorReset`. */
      by_instructor: flag.withDefault(false),
    },
    key: ["id"],
    indexes: { password_resets_by_person: ["person_id"] },
    personal: [],
    person: {
      theirs: ["person_id"],
      authored: ["made_by"],
      shown: "Password resets",
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** Addresses that asked for a new password, until a job has looked them up. */
  password_reset_requests: table({
    columns: { id: text, email: text, made_at: integer },
    key: ["id"],
    personal: ["email"],
    person: { named: ["email"], inView: false },
  }),

  /** An authenticator app. The secret is derived from the id and the master key, so it isn't stored. */
  totp_enrollments: table({
    columns: {
      id: text,
      person_id: text,
      made_at: integer,
      /** Null until the first correct code. */
      confirmed_at: integer.orNull,
      /** The time step of the last accepted code. This one and earlier ones are refused. */
      last_step: integer,
    },
    key: ["id"],
    indexes: { totp_enrollments_by_person: ["person_id"] },
    personal: [],
    person: {
      theirs: ["person_id"],
      shown: "Authenticator apps",
      leaveOut: ["last_step"],
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** The ten codes of a set. Each works once. */
  recovery_codes: table({
    columns: {
      set_id: text,
      position: integer,
      person_id: text,
      /** Keyed with the master key, like the input of an idempotency record. */
      code_hash: text,
      used_at: integer.orNull,
    },
    key: ["set_id", "position"],
    indexes: { recovery_codes_by_person: ["person_id"] },
    personal: ["code_hash"],
    person: {
      theirs: ["person_id"],
      shown: { never: "a secret that only this school can use" },
      whenMerged: "ended",
      inView: false,
    },
  }),

  passkeys: table({
    columns: {
      id: text,
      person_id: text,
      /** Chosen by the authenticator, in base64url. */
      credential_id: text,
      /** COSE, in base64url. */
      public_key: text,
      /** How often it has signed. Passkeys that don't count stay at 0. */
      counter: integer,
      /** How the browser reaches it. */
      transports: textList,
      name: text,
      /** True if it is copied to the person's other devices. */
      synced: flag,
      made_at: integer,
      used_at: integer.orNull,
    },
    key: ["id"],
    unique: { passkeys_by_credential: ["credential_id"] },
    indexes: { passkeys_by_person: ["person_id"] },
    personal: ["credential_id", "public_key", "name"],
    person: {
      theirs: ["person_id"],
      shown: "Passkeys",
      leaveOut: ["credential_id", "public_key", "counter"],
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** An open challenge for someone who is signing in or adding a passkey. Deleted when answered or expired. */
  sign_in_challenges: table({
    columns: {
      id: text,
      purpose: text.as<"second_step" | "passkey_sign_in" | "add_passkey" | "cli_code">(),
      person_id: text.orNull,
      scope: text.as<SessionScope>().orNull,
      password_version: integer.orNull,
      /** The app to confirm, if a second step is required and there was none. */
      enrollment_id: text.orNull,
      /** What a passkey has to sign, in base64url. */
      nonce: text,
      /** The known device on which it started. */
      device_id: text.orNull,
      expires_at: integer,
      /** The untrusted credentials of the first step, which are passed on to the session. */
      untrusted_credential: json(z.array(Credential).readonly()).orNull,
    },
    key: ["id"],
    indexes: { sign_in_challenges_by_end: ["expires_at"] },
    personal: [],
    person: {
      theirs: ["person_id"],
      shown: { never: "a secret that only this school can use" },
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** An account elsewhere that a person signs in with. Protocol, issuer and subject are unique together. */
  external_identities: table({
    columns: {
      id: text,
      protocol: text.as<"oidc" | "github" | "saml" | "ldap" | "lti">(),
      issuer: text,
      /** The issuer's lasting id of the account. */
      subject: text,
      person_id: text,
      /** The provider's name when it was linked. */
      label: text,
      linked_at: integer,
      used_at: integer.orNull,
    },
    key: ["id"],
    unique: { external_identities_by_subject: ["protocol", "issuer", "subject"] },
    indexes: { external_identities_by_person: ["person_id"] },
    personal: ["subject"],
    person: { theirs: ["person_id"], shown: "Linked accounts", inView: false },
  }),
};

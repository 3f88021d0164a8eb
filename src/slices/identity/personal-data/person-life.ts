/** Deletes everything that identifies a person or lets them in with their account. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import { eraseImportRow } from "../imports/erase-line.ts";
import type { IdentityTables } from "../tables.ts";
import { mergeInIdentity } from "./merge-person.ts";

const secret = { never: "a secret that only this school can use" } as const;

export const identityPerson = personLifeFor<IdentityTables>()({
  merge: mergeInIdentity,
  tables: {
    person_merges: {
      key: ["id"],
      theirs: ["into_id"],
      authored: ["asked_by"],
      shown: "Merged accounts",
      leaveOut: ["shares", "slices_done", "slices_total"],
    },
    school: "nobody",
    person_roles: { key: ["person_id", "role"], theirs: ["person_id"], shown: "Roles in the school" },
    sessions: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["view_person_id"],
      shown: "Sessions",
      leaveOut: ["untrusted_credential"],
      whenMerged: "ended",
    },
    access_tokens: { key: ["id"], theirs: ["person_id"], shown: "Access tokens", whenMerged: "ended" },
    invitations: { key: ["id"], theirs: ["person_id"], shown: "Invitations", whenMerged: "ended" },
    mails: {
      key: ["id"],
      theirs: ["person_id"],
      named: ["address"],
      shown: "Mails",
      leaveOut: ["mail_key", "about_id"],
      whenMerged: "ended",
    },
    password_resets: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["made_by"],
      shown: "Password resets",
      whenMerged: "ended",
    },
    password_reset_requests: { key: ["id"], named: ["email"] },
    email_changes: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["asked_by"],
      named: ["email"],
      shown: "Email address changes",
      whenMerged: "ended",
    },
    people_imports: { key: ["id"], authored: ["made_by", "applied_by"] },
    people_import_rows: {
      key: ["import_id", "position"],
      theirs: ["person_id"],
      shown: { never: "the same for the account and the last import" },
      named: ["name", "email", "said_name"],
      erase: eraseImportRow,
    },
    people_roster: { key: ["person_id"], theirs: ["person_id"], shown: "Last import" },
    person_time_zones: { key: ["person_id"], theirs: ["person_id"], shown: "Time zone" },
    totp_enrollments: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Authenticator apps",
      leaveOut: ["last_step"],
      whenMerged: "ended",
    },
    recovery_codes: {
      key: ["set_id", "position"],
      theirs: ["person_id"],
      shown: secret,
      whenMerged: "ended",
    },
    passkeys: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Passkeys",
      leaveOut: ["credential_id", "public_key", "counter"],
      whenMerged: "ended",
    },
    sign_in_challenges: { key: ["id"], theirs: ["person_id"], shown: secret, whenMerged: "ended" },
    external_identities: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Linked accounts",
    },
    person_exports: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["asked_by"],
      shown: "Exports of this data",
      whenMerged: "ended",
    },
    // Its own row names the person until the end, so it isn't processed like the others.
    person_erasures: { key: ["id"], authored: ["asked_by"] },
    people: {
      key: ["id"],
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
    },
  },
});

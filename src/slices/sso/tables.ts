/** The tables of single sign-on: the providers, and the attempts that are under way. */

import { IdpMetadata } from "#engines/sign-in/saml-metadata.ts";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { Connection, type Preset, Rules } from "./schema.ts";
import { SignedProfile } from "./stored-values.ts";

/** Linked accounts belong to the identity slice. Here, people only appear in attempts, for minutes. */
export const ssoTables = declareTables({
  identity_providers: table({
    columns: {
      id: text,
      name: text,
      preset: text.as<Preset>(),
      is_enabled: flag,
      /** What people's links are bound to. Null until the connection is saved. */
      issuer: text.orNull,
      connection: json(Connection),
      /** The client secret, the bind password, or our SAML key (`providers/providers.ts`). */
      sealed_secret: text.orNull,
      /** SAML only. */
      idp_metadata: json(IdpMetadata).orNull,
      /** SAML only. Ours, in PEM. */
      certificate: text.orNull,
      rules: json(Rules),
      tested_at: integer.orNull,
      version: integer,
    },
    key: ["id"],
    personal: [],
  }),

  /** One visit to a provider. It's a row, so that any node can continue it, and only once. */
  sign_in_attempts: table({
    columns: {
      /** Random, because it's also the `state` and the RelayState. */
      id: text,
      provider_id: text,
      /** The provider's issuer when the attempt began. If the issuer changes, the attempt is void. */
      issuer: text,
      purpose: text.as<"sign_in" | "link" | "test">(),
      /** Who links or tests. */
      person_id: text.orNull,
      /** Null until the provider has vouched for someone. */
      profile: json(SignedProfile).orNull,
      /** The email address from `profile`, so that erasing a person finds this row. */
      email: text.orNull,
      /** What went wrong instead, and the details for admins. */
      failure: text.as<"unreachable" | "denied" | "invalid">().orNull,
      failure_detail: text.orNull,
      expires_at: integer,
    },
    key: ["id"],
    indexes: { sign_in_attempts_by_end: ["expires_at"], sign_in_attempts_by_person: ["person_id"] },
    personal: ["profile", "email"],
    person: {
      theirs: ["person_id"],
      named: ["email"],
      shown: { never: "a sign-in that is under way, deleted within an hour" },
      whenMerged: "ended",
      inView: false,
    },
  }),
});

export type SsoTables = RowsOf<typeof ssoTables>;
export type IdentityProvidersTable = SsoTables["identity_providers"];
export type SignInAttemptsTable = SsoTables["sign_in_attempts"];

/** Declares an operation with these tables. */
export const operation = operationFor<SsoTables>();
/** Declares a job with these tables. */
export const job = jobFor<SsoTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<SsoTables>();

/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("sso/0001-initial", [
    {
      createTable: "identity_providers",
      columns: {
        id: "text not null",
        name: "text not null",
        preset: "text not null",
        is_enabled: "flag not null",
        issuer: "text",
        connection: "json not null",
        sealed_secret: "text",
        idp_metadata: "json",
        certificate: "text",
        rules: "json not null",
        tested_at: "integer",
        version: "integer not null",
      },
      key: ["id"],
    },
    {
      createTable: "sign_in_attempts",
      columns: {
        id: "text not null",
        provider_id: "text not null",
        issuer: "text not null",
        purpose: "text not null",
        person_id: "text",
        profile: "json",
        email: "text",
        failure: "text",
        failure_detail: "text",
        expires_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "sign_in_attempts_by_end", on: "sign_in_attempts", columns: ["expires_at"] },
    { createIndex: "sign_in_attempts_by_person", on: "sign_in_attempts", columns: ["person_id"] },
  ]),
];

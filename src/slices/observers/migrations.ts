/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("observers/0001-initial", [
    {
      createTable: "observer_links",
      columns: {
        id: "text not null",
        observer_id: "text not null",
        student_id: "text not null",
        origin: "text not null",
        made_by: "text not null",
        made_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "observer_links_pair",
      on: "observer_links",
      columns: ["observer_id", "student_id"],
      isUnique: true,
    },
    { createIndex: "observer_links_by_observer", on: "observer_links", columns: ["observer_id", "id"] },
    { createIndex: "observer_links_by_student", on: "observer_links", columns: ["student_id", "id"] },
    {
      createTable: "pairing_codes",
      columns: {
        id: "text not null",
        student_id: "text not null",
        secret_id: "text not null",
        code_hash: "text not null",
        made_at: "integer not null",
        expires_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "pairing_codes_by_hash", on: "pairing_codes", columns: ["code_hash"], isUnique: true },
    { createIndex: "pairing_codes_by_student", on: "pairing_codes", columns: ["student_id", "id"] },
  ]),
];

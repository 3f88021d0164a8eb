/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("language-models/0001-initial", [
    {
      createTable: "language_model_servers",
      columns: {
        kind: "text not null",
        url: "text not null",
        name: "text not null",
        sealed_key: "text",
        is_hosted: "flag not null",
        sees_images: "flag not null",
        wait_seconds: "integer not null",
        input_price: "real not null",
        output_price: "real not null",
      },
      key: ["kind"],
    },
    {
      createTable: "language_model_rules",
      columns: { id: "text not null", rules: "json not null" },
      key: ["id"],
    },
    {
      createTable: "language_model_usage",
      columns: {
        id: "text not null",
        month: "text not null",
        person_id: "text",
        course_id: "text",
        answers: "integer not null",
        cost: "integer not null",
        day: "text not null",
        day_answers: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "language_model_usage_by_person", on: "language_model_usage", columns: ["person_id"] },
    { createIndex: "language_model_usage_by_course", on: "language_model_usage", columns: ["course_id"] },
    { createIndex: "language_model_usage_by_month", on: "language_model_usage", columns: ["month"] },
    {
      createTable: "language_model_requests",
      columns: {
        id: "text not null",
        person_id: "text not null",
        course_id: "text not null",
        kind: "text not null",
        host: "text not null",
        name: "text not null",
        purpose: "text not null",
        prompt: "text not null",
        characters: "integer not null",
        removed: "integer not null",
        text: "text",
        sent_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "language_model_requests_by_person",
      on: "language_model_requests",
      columns: ["person_id"],
    },
    {
      createIndex: "language_model_requests_by_course",
      on: "language_model_requests",
      columns: ["course_id"],
    },
    { createIndex: "language_model_requests_by_time", on: "language_model_requests", columns: ["sent_at"] },
    {
      createTable: "language_model_tests",
      columns: {
        model: "text not null",
        id: "text not null",
        fingerprint: "text not null",
        state: "text not null",
        failure: "text",
        detail: "text not null",
        started_at: "integer not null",
        ended_at: "integer",
      },
      key: ["model"],
    },
    {
      createTable: "language_model_trials",
      columns: {
        model: "text not null",
        ability: "text not null",
        version: "integer not null",
        outcome: "text not null",
        tried: "integer not null",
        mistakes: "json not null",
        duration_ms: "integer not null",
      },
      key: ["model", "ability"],
    },
    {
      createTable: "language_model_files",
      columns: {
        id: "text not null",
        kind: "text not null",
        label: "text not null",
        repository: "text not null",
        path: "text not null",
        revision: "text not null",
        sha256: "text not null",
        bytes: "integer not null",
        is_ready: "flag not null",
        is_used: "flag not null",
        is_next: "flag not null",
        requested_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createTable: "language_model_downloads",
      columns: {
        file_id: "text not null",
        machine_id: "text not null",
        machine: "text not null",
        bytes_done: "integer not null",
        problem: "text",
        reported_at: "integer not null",
      },
      key: ["file_id", "machine_id"],
    },
  ]),
  migration("language-models/0002-add-context-window", [
    { addColumn: "cached_price", to: "language_model_servers", as: "real" },
    { addColumn: "context_tokens", to: "language_model_servers", as: "integer" },
    { addColumn: "context_tokens", to: "language_model_tests", as: "integer" },
  ]),
  migration("language-models/0003-complete-rules", [
    // Budgets that were saved before this choice existed stay fixed limits.
    {
      moveRows: `update language_model_rules set rules = '{"addsStudentBudgets":false,' || substr(rules, 2)
        where rules not like '%"addsStudentBudgets":%'`,
    },
  ]),
  migration("language-models/0004-course-shares", [
    { dropIndex: "language_model_usage_by_month" },
    { addColumn: "students", to: "language_model_usage", as: "integer not null default 0" },
    {
      createIndex: "language_model_usage_by_month",
      on: "language_model_usage",
      columns: ["month", "course_id"],
    },
  ]),
];

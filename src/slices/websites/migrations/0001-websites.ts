/** Websites, their pages and runs, and who opened which page. */
import type { Migration } from "#engines/store/port.ts";

export const websites: Migration = {
  name: "websites/0001-websites",
  up: (schema) => [
    schema
      .createTable("websites")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("library_id", "text")
      .addColumn("url", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("check_interval", "text", (column) => column.notNull())
      .addColumn("pages_max", "integer", (column) => column.notNull())
      .addColumn("last_run_id", "text")
      .addColumn("checked_at", "integer")
      .addColumn("next_run_at", "integer")
      .addColumn("created_by", "text", (column) => column.notNull())
      .addColumn("removed_at", "integer"),
    schema.createIndex("websites_by_course").on("websites").columns(["course_id", "id"]),
    schema.createIndex("websites_by_next_run").on("websites").columns(["next_run_at"]),
    schema
      .createTable("web_pages")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("website_id", "text", (column) => column.notNull())
      .addColumn("url", "text", (column) => column.notNull())
      .addColumn("run_id", "text", (column) => column.notNull())
      .addColumn("fetched_at", "integer", (column) => column.notNull())
      .addColumn("final_url", "text", (column) => column.notNull())
      .addColumn("etag", "text", (column) => column.notNull())
      .addColumn("last_modified", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("fingerprint", "text", (column) => column.notNull())
      .addColumn("edition", "text", (column) => column.notNull())
      .addColumn("author", "text", (column) => column.notNull())
      .addColumn("published_at", "integer")
      .addColumn("language", "text", (column) => column.notNull())
      .addColumn("license", "text", (column) => column.notNull())
      .addColumn("topics", "text", (column) => column.notNull())
      .addColumn("difficulty", "integer")
      .addColumn("text", "text", (column) => column.notNull()),
    schema.createIndex("web_pages_by_address").unique().on("web_pages").columns(["website_id", "url"]),
    schema.createIndex("web_pages_by_fingerprint").on("web_pages").columns(["course_id", "fingerprint"]),
    schema
      .createTable("website_runs")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("website_id", "text", (column) => column.notNull())
      .addColumn("mode", "text", (column) => column.notNull())
      .addColumn("start_url", "text", (column) => column.notNull())
      .addColumn("addresses", "integer", (column) => column.notNull())
      .addColumn("is_cut", "integer", (column) => column.notNull())
      .addColumn("counts", "text", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("started_at", "integer", (column) => column.notNull())
      .addColumn("ended_at", "integer"),
    schema.createIndex("website_runs_by_website").on("website_runs").columns(["website_id", "id"]),
    schema
      .createTable("website_visits")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("run_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("url", "text", (column) => column.notNull())
      .addColumn("outcome", "text")
      .addColumn("reason", "text")
      .addColumn("detail", "text", (column) => column.notNull()),
    schema.createIndex("website_visits_by_run").unique().on("website_visits").columns(["run_id", "position"]),
    schema
      .createTable("web_page_readings")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("page_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("opened_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("web_page_readings_by_person")
      .unique()
      .on("web_page_readings")
      .columns(["course_id", "person_id", "page_id"]),
  ],
};

/** Tools and their links and scores, platforms and their courses, keys and launches. */
import type { Migration } from "#engines/store/port.ts";

export const lti: Migration = {
  name: "lti/0001-lti",
  up: (schema) => [
    schema
      .createTable("lti_keys")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("public_key", "text", (column) => column.notNull())
      .addColumn("private_key", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull()),
    schema
      .createTable("lti_tools")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("login_url", "text", (column) => column.notNull())
      .addColumn("launch_url", "text", (column) => column.notNull())
      .addColumn("deep_link_url", "text")
      .addColumn("redirect_urls", "text", (column) => column.notNull())
      .addColumn("jwks_url", "text", (column) => column.notNull())
      .addColumn("custom", "text", (column) => column.notNull())
      .addColumn("shares_identity", "integer", (column) => column.notNull())
      .addColumn("sends_grades", "integer", (column) => column.notNull())
      .addColumn("reads_members", "integer", (column) => column.notNull())
      .addColumn("enabled", "integer", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema
      .createTable("lti_links")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("tool_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("url", "text")
      .addColumn("custom", "text", (column) => column.notNull())
      .addColumn("published", "integer", (column) => column.notNull())
      .addColumn("source_id", "text")
      .addColumn("removed_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("lti_links_by_course").on("lti_links").columns(["course_id"]),
    schema.createIndex("lti_links_by_tool").on("lti_links").columns(["tool_id"]),
    schema
      .createTable("lti_line_items")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("tool_id", "text", (column) => column.notNull())
      .addColumn("link_id", "text")
      .addColumn("label", "text", (column) => column.notNull())
      .addColumn("hundredths_max", "integer", (column) => column.notNull())
      .addColumn("resource_id", "text")
      .addColumn("tag", "text")
      .addColumn("due_at", "integer")
      .addColumn("removed_at", "integer"),
    schema.createIndex("lti_line_items_by_course").on("lti_line_items").columns(["course_id"]),
    schema
      .createTable("lti_scores")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("line_item_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("fraction", "real")
      .addColumn("comment", "text")
      .addColumn("submitted_at", "integer")
      .addColumn("scored_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("lti_scores_unique")
      .unique()
      .on("lti_scores")
      .columns(["course_id", "line_item_id", "person_id"]),
    schema.createIndex("lti_scores_by_person").on("lti_scores").columns(["person_id"]),
    schema
      .createTable("lti_platforms")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("issuer", "text", (column) => column.notNull())
      .addColumn("client_id", "text", (column) => column.notNull())
      .addColumn("deployment_ids", "text", (column) => column.notNull())
      .addColumn("auth_url", "text", (column) => column.notNull())
      .addColumn("token_url", "text", (column) => column.notNull())
      .addColumn("token_audience", "text")
      .addColumn("jwks_url", "text", (column) => column.notNull())
      .addColumn("trusts_email", "integer", (column) => column.notNull())
      .addColumn("enabled", "integer", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("lti_platforms_unique").unique().on("lti_platforms").columns(["issuer", "client_id"]),
    schema
      .createTable("lti_contexts")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("platform_id", "text", (column) => column.notNull())
      .addColumn("context_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull()),
    schema
      .createIndex("lti_contexts_unique")
      .unique()
      .on("lti_contexts")
      .columns(["platform_id", "context_id"]),
    schema.createIndex("lti_contexts_by_course").on("lti_contexts").columns(["course_id"]),
    schema
      .createTable("lti_passbacks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("connection_id", "text", (column) => column.notNull())
      .addColumn("activity_id", "text", (column) => column.notNull())
      .addColumn("line_item_url", "text", (column) => column.notNull())
      .addColumn("launched_at", "integer", (column) => column.notNull())
      .addColumn("check_at", "integer", (column) => column.notNull())
      .addColumn("waits_until", "integer", (column) => column.notNull())
      .addColumn("is_stale", "integer", (column) => column.notNull())
      .addColumn("problem", "text"),
    schema
      .createIndex("lti_passbacks_unique")
      .unique()
      .on("lti_passbacks")
      .columns(["connection_id", "line_item_url"]),
    schema.createIndex("lti_passbacks_by_course").on("lti_passbacks").columns(["course_id"]),
    schema.createIndex("lti_passbacks_by_time").on("lti_passbacks").columns(["check_at"]),
    schema.createIndex("lti_passbacks_by_stale").on("lti_passbacks").columns(["is_stale"]),
    schema
      .createTable("lti_passback_scores")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("passback_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("subject", "text", (column) => column.notNull())
      .addColumn("sent", "text"),
    schema
      .createIndex("lti_passback_scores_unique")
      .unique()
      .on("lti_passback_scores")
      .columns(["course_id", "passback_id", "person_id"]),
    schema.createIndex("lti_passback_scores_by_person").on("lti_passback_scores").columns(["person_id"]),
    schema
      .createTable("lti_launches")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("direction", "text", (column) => column.notNull())
      .addColumn("registration_id", "text", (column) => column.notNull())
      .addColumn("message_type", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("course_id", "text")
      .addColumn("link_id", "text")
      .addColumn("person_id", "text")
      .addColumn("email", "text")
      .addColumn("claims", "text")
      .addColumn("response", "text")
      .addColumn("return_key", "text")
      .addColumn("created_at", "integer", (column) => column.notNull()),
    schema.createIndex("lti_launches_by_time").on("lti_launches").columns(["created_at"]),
    schema.createIndex("lti_launches_by_course").on("lti_launches").columns(["course_id"]),
    schema.createIndex("lti_launches_by_person").on("lti_launches").columns(["person_id"]),
    schema.createIndex("lti_launches_by_return_key").on("lti_launches").columns(["return_key"]),
    schema
      .createTable("lti_nonces")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("expires_at", "integer", (column) => column.notNull()),
    schema.createIndex("lti_nonces_by_time").on("lti_nonces").columns(["expires_at"]),
  ],
};

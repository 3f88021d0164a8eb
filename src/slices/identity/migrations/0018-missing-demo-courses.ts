/** A demo school opens before it has all its courses. */
import type { Migration } from "#engines/store/port.ts";

export const missingDemoCourses: Migration = {
  name: "identity/0018-missing-demo-courses",
  up: (schema) => [schema.alterTable("school").addColumn("missing_demo_courses", "text")],
};

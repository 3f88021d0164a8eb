/** What identity needs to know about courses. The composition root provides it. */
import type { Database } from "#engines/store/port.ts";
import type { TaughtCourse } from "./schema.ts";

/** The courses that a person teaches, by default in either role. */
export type CoursesTaughtBy = (
  database: Database,
  personId: string,
  roles?: readonly ("instructor" | "teaching_assistant")[],
) => Promise<readonly TaughtCourse[]>;

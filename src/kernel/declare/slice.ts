/** A slice is one area of the product, described in one table of contents. */

import type { Database, Migration } from "#engines/store/port.ts";
import type { OpenInExamRoom, StaysOpen, WithinSections } from "../access/guards.ts";
import type { Contribution } from "../contributions/point.ts";
import type { CourseLife } from "./course-life.ts";
import type { Endpoint } from "./endpoint.ts";
import type { Job } from "./job.ts";
import type { NodeSchedule } from "./node-schedule.ts";
import type { Operation } from "./operation.ts";
import type { PersonLife } from "./person-life.ts";
import type { Room } from "./room.ts";
import type { SliceSchedule } from "./slice-schedule.ts";
import type { Subscriber } from "./subscriber.ts";
import type { DeclaredTables } from "./table.ts";
import type { ThingKind } from "./things.ts";
import type { Topic } from "./topic.ts";

export interface Slice {
  /** The first part of its operations' names, and usually its folder in `src/slices`. */
  readonly name: string;
  /** The name of its gRPC service in the package `lyceum.v1`: `CoursesService`. */
  readonly grpcService: string;
  /** The folders of the slices whose `api.ts` it may import. `test/architecture/boundaries.test.ts` checks them, and refuses cycles. */
  readonly uses?: readonly string[];
  /** One sentence for the API reference. */
  readonly summary: string;
  /** For a slice in which students never write to each other: the default for its commands (`access/posting.ts`). */
  readonly audience?: "none";
  readonly operations: readonly Operation[];
  /** The fixed addresses of protocols that others have defined. */
  readonly endpoints?: readonly Endpoint[];
  /** Events that clients can listen to. */
  readonly topics?: readonly Topic[];
  /** What people share in real time. */
  readonly rooms?: readonly Room[];
  /** Everything else is refused while a student has closed-book work open. */
  readonly staysOpen?: readonly StaysOpen[];
  /** Everything else is refused to a student during an exam in a room, in every course. */
  readonly openInExamRoom?: readonly OpenInExamRoom[];
  /** Everything else is refused to teaching assistants who are limited to their sections. */
  readonly withinSections?: readonly WithinSections[];
  /** Generated from `tables` by `npm run migration`. */
  readonly migrations: readonly Migration[];
  readonly tables: DeclaredTables;
  readonly subscribers?: readonly Subscriber[];
  readonly jobs?: readonly Job[];
  readonly schedules?: readonly SliceSchedule[];
  readonly nodeSchedules?: readonly NodeSchedule[];
  /** What belongs to courses: how it's copied, deleted and counted with them. */
  readonly course?: CourseLife | undefined;
  /** What exporting, merging and erasing a person needs beyond what its tables declare. */
  readonly person?: PersonLife | undefined;
  /** The time zone of a course, or of the school for null. Only one slice has this. */
  readonly timeZone?: (database: Database, courseId: string | null) => Promise<string>;
  /** The names of its things. */
  readonly things?: readonly ThingKind[];
  /** What it adds to the features of other slices. docs/design/add-a-slice.md lists the contribution points. */
  readonly contributes?: readonly Contribution[];
}

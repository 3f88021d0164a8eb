/** Stores new classes. A term of labs for many sections is too much for one command, so jobs add the later weeks. */
import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Job, JobType } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { AssignTo, insertAssignTo, isLiveCourse } from "#slices/courses/api.ts";
import { classCreated } from "../events.ts";
import { classesMax } from "../schema.ts";
import { type ClassRow, job, type LiveClassesTables } from "../tables.ts";

const rowsAtOnce = 480;
/** The rows written for each class: the class itself, its event, and the row that its assignees belong to. */
const rowsPerClass = 3;

const NewClasses = z.object({
  courseId: z.string(),
  by: z.string(),
  title: z.string(),
  description: z.string(),
  meetingUrl: z.string(),
  isInRoom: z.boolean(),
  audiences: z.array(AssignTo),
  /** `audience` is a position in `audiences`. */
  meetings: z.array(z.object({ startsAt: z.int(), endsAt: z.int(), audience: z.int() })),
});
type NewClasses = z.output<typeof NewClasses>;

/** The columns of a class that hasn't taken place. */
export const neverHeld = {
  live_since: null,
  ended_at: null,
  chat_room_id: null,
  notes_id: null,
  recording_id: null,
  code_secret: null,
} as const;

/** Adds and returns the first of the meetings, and leaves the rest to a job. */
export async function addClasses(step: Step<LiveClassesTables>, input: NewClasses): Promise<ClassRow[]> {
  const { tx, now, newId, emit, enqueue } = step;
  const { courseId, meetings } = input;
  const { count } = await tx
    .selectFrom("live_classes")
    .select(({ fn }) => fn.countAll().as("count"))
    .where("course_id", "=", courseId)
    .executeTakeFirstOrThrow();
  if (Number(count) + meetings.length > classesMax)
    throw new Refusal("too_many_classes", `A course can have at most ${classesMax} live classes.`);
  const rows: ClassRow[] = [];
  let rowsLeft = rowsAtOnce;
  for (const { startsAt, endsAt, audience } of meetings) {
    const assignTo = present(input.audiences[audience], "each meeting is for someone");
    rowsLeft -= rowsPerClass + assignTo.assignees.length;
    if (rowsLeft < 0) break;
    const id = newId();
    rows.push({
      id,
      course_id: courseId,
      title: input.title,
      description: input.description,
      meeting_url: input.meetingUrl,
      in_room: input.isInRoom ?? false,
      network_only: null,
      starts_at: startsAt,
      ends_at: endsAt,
      ...neverHeld,
      version: 1,
      updated_by: input.by,
      updated_at: now,
    });
    await insertAssignTo(step, { courseId, id }, assignTo);
    emit(classCreated, { classId: id, courseId });
  }
  await tx.insertInto("live_classes").values(rows).execute();
  if (rows.length < meetings.length)
    await enqueue(addClassesJob, { ...input, meetings: meetings.slice(rows.length) });
  return rows;
}

/** Adds the remaining classes. It does its work in `finish`, which happens exactly once, so that no class is added twice. */
export const addClassesJob: Job & JobType<NewClasses> = job({
  name: "live-classes.addClasses",
  title: "Schedule weekly classes",
  inputSchema: NewClasses,
  run: async () => ({}),
  async finish(step) {
    if (await isLiveCourse(step.tx, step.input.courseId)) await addClasses(step, step.input);
  },
});

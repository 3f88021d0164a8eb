/** Creates a course from its data, with its people and their work. */

import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { backdateEnrollments } from "./backdate.ts";
import { createCourse } from "./create-course.ts";
import type { DemoCaller } from "./demo-caller.ts";
import { type DemoCourse, type PersonKey, people } from "./school.ts";
import { seedChat } from "./seed-chat.ts";
import { seedClasses } from "./seed-classes.ts";
import { seedDecks } from "./seed-decks.ts";
import { seedForum } from "./seed-forum.ts";
import { seedGames } from "./seed-games.ts";
import { seedQuiz } from "./seed-quiz.ts";
import { type DemoCalls, seedAnnouncements, seedClassThreads } from "./seed-talk.ts";
import { seedTutor } from "./seed-tutor.ts";
import { seedAssignment } from "./seed-work.ts";

const contentFolder = join(import.meta.dirname, "content");
/** Before the first due date. */
export const joinedDaysAgo = 4;

/** Returns the id of the course. */
export async function seedCourse(caller: DemoCaller, course: DemoCourse): Promise<string> {
  for (const { email } of Object.values(people)) await caller.signIn(email);
  const calls = callsOf(caller);
  const { code, title, summary, instructor: teacher } = course;
  const courseId = await createCourse(caller, people[teacher].email, { code, title, summary });
  const enroll = (who: PersonKey, role: string) =>
    calls.call(teacher, "courses.enrollPerson", { courseId, email: people[who].email, role });
  if (course.assistant !== undefined) await enroll(course.assistant, "teaching_assistant");
  for (const student of course.students) await enroll(student, "student");
  await addTimetable(calls, teacher, courseId, course.lectureHour);
  const moduleIds = await addModules(calls, course, courseId);
  const materialIds: string[] = [];
  for (const material of course.materials)
    materialIds.push(await addMaterial(calls, course, { courseId, moduleIds, materialIds }, material));
  for (const { module, ...link } of course.links ?? [])
    await calls.call(teacher, "materials.addLink", {
      ...link,
      courseId,
      moduleId: moduleIds.get(module) ?? null,
      published: true,
    });
  const assignmentIds = new Map<string, string>();
  for (const assignment of course.assignments)
    assignmentIds.set(assignment.title, await seedAssignment(calls, course, courseId, assignment));
  await placeAssignments(calls, course, { courseId, moduleIds, assignmentIds });
  for (const { by, material, page, finished } of course.readings)
    await calls.call(by, "materials.recordReading", {
      materialId: materialIds[material] ?? "",
      place: page,
      finished,
    });
  for (const thread of course.threads) await addQuery(calls, course, courseId, materialIds, thread);
  await seedAnnouncements(calls, code, courseId);
  await seedDecks(calls, course, courseId);
  await seedClassThreads(calls, code, courseId);
  await seedForum(calls, code, courseId);
  for (const seed of [seedQuiz, seedGames, seedChat, seedClasses]) await seed(calls, code, courseId);
  await seedTutor(calls, course, { courseId, materialIds });
  await backdateEnrollments(calls.kernel, courseId, calls.now - joinedDaysAgo * dayMs);
  return courseId;
}

export function callsOf(caller: DemoCaller): DemoCalls {
  return {
    kernel: caller.kernel,
    now: Date.now(),
    idOf: (who) => caller.idOf(people[who].email),
    call: (who, operation, input) => caller.call(people[who].email, operation, input),
    upload: async (who, file, fileName) =>
      caller.upload(people[who].email, fileName, await readFile(join(contentFolder, file))),
  };
}

/** A weekly lecture, starting next Monday, and lab groups for everyone. */
async function addTimetable(
  calls: DemoCalls,
  teacher: PersonKey,
  courseId: string,
  hour: number,
): Promise<void> {
  // The first day of 1970 was a Thursday, four days before a Monday.
  const today = Math.floor(calls.now / dayMs);
  const monday = today + 7 - ((today - 4) % 7);
  const startsAt = monday * dayMs + hour * hourMs;
  await calls.call(teacher, "calendar.createEvent", {
    courseId,
    title: "Lecture",
    place: "Room 204",
    startsAt,
    endsAt: startsAt + 90 * minuteMs,
    weeks: 10,
  });
  const { groupSetId } = await calls.call<{ groupSetId: string }>(teacher, "courses.createGroupSet", {
    courseId,
    name: "Lab groups",
    groupCount: 2,
    signUp: true,
  });
  await calls.call(teacher, "courses.distributeGroupMembers", { groupSetId, seed: 7 });
}

/** The course's modules, by title. */
async function addModules(
  calls: DemoCalls,
  course: DemoCourse,
  courseId: string,
): Promise<ReadonlyMap<string | undefined, string>> {
  const moduleIds = new Map<string | undefined, string>();
  for (const { title, published } of course.modules ?? []) {
    const { moduleId } = await calls.call<{ moduleId: string }>(course.instructor, "courses.createModule", {
      courseId,
      title,
      published,
    });
    moduleIds.set(title, moduleId);
  }
  return moduleIds;
}

async function placeAssignments(
  calls: DemoCalls,
  course: DemoCourse,
  {
    courseId,
    moduleIds,
    assignmentIds,
  }: {
    readonly courseId: string;
    readonly moduleIds: ReadonlyMap<string | undefined, string>;
    readonly assignmentIds: ReadonlyMap<string, string>;
  },
): Promise<void> {
  const placed = (course.modules ?? []).flatMap(({ title, assignments = [] }) =>
    assignments.map((name) => ({ moduleId: moduleIds.get(title) ?? null, name })),
  );
  for (const { moduleId, name } of placed)
    await calls.call(course.instructor, "materials.placeAssignment", {
      courseId,
      moduleId,
      assignmentId: assignmentIds.get(name) ?? "",
    });
}

async function addMaterial(
  calls: DemoCalls,
  course: DemoCourse,
  {
    courseId,
    moduleIds,
    materialIds,
  }: {
    readonly courseId: string;
    readonly moduleIds: ReadonlyMap<string | undefined, string>;
    /** The ids of the earlier materials. */
    readonly materialIds: readonly string[];
  },
  material: DemoCourse["materials"][number],
): Promise<string> {
  const teacher = course.instructor;
  const moduleId = moduleIds.get(material.module) ?? null;
  const uploadId = await calls.upload(course.instructor, material.file, basename(material.file));
  const { title, description, published, captions, after } = material;
  const input = { courseId, moduleId, title, description, published, uploadId };
  const { materialId, version } = await calls.call<{ materialId: string; version: number }>(
    teacher,
    "materials.courseMaterialUpload",
    input,
  );
  if (captions !== undefined)
    await calls.call(teacher, "materials.addCaptions", {
      materialId,
      language: captions.language,
      label: captions.label,
      uploadId: await calls.upload(course.instructor, captions.file, basename(captions.file)),
    });
  if (after !== undefined)
    await calls.call(teacher, "materials.setMaterialRelease", {
      materialId,
      version,
      after: [{ kind: "material", id: materialIds[after] ?? "" }],
    });
  return materialId;
}

async function addQuery(
  calls: DemoCalls,
  course: DemoCourse,
  courseId: string,
  materialIds: readonly string[],
  thread: DemoCourse["threads"][number],
): Promise<void> {
  const { title, body, material, page } = thread;
  const about = material === undefined ? {} : { materialId: materialIds[material] ?? "", page: page ?? 1 };
  const { threadId } = await calls.call<{ threadId: string }>(thread.by, "forum.createThread", {
    courseId,
    title,
    body,
    ...about,
  });
  if (thread.answer !== undefined)
    await calls.call(course.instructor, "forum.replyToThread", {
      threadId,
      body: thread.answer,
    });
}

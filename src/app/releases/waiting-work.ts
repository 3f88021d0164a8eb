/** A school in the middle of its day. If a feature leaves work for the background, add some of it here. */

import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { type BuiltPerson, buildSchool } from "#slices/identity/fixtures.ts";
import type { Call, OpenSchool } from "./kept-school.ts";

/** Fills an empty school and leaves jobs and events waiting. Returns the calls that show their effects. */
export async function leaveWorkWaiting(school: OpenSchool): Promise<Call[]> {
  const { admin, instructor, student, otherStudent, thirdStudent } = await buildSchool(school);
  const act = (who: BuiltPerson, operation: string, input: JsonObject) =>
    school.call<Record<string, string>>(who.token, operation, input);
  const create = async (field: string, ...call: Parameters<typeof act>) =>
    present((await act(...call))[field], `the ${field} from ${call[1]}`);
  const upload = async ({ id }: BuiltPerson, fileName: string, text: string) => {
    const { blobs } = school.kernel.services;
    const bytes = Buffer.from(text);
    const begun = await blobs.beginUpload({ owner: `person:${id}`, fileName, bytesExpected: bytes.length });
    await blobs.appendToUpload(begun.id, 0, Readable.from([bytes]));
    return begun.id;
  };

  const course = { code: "MAP-1", term: "Spring 2027", title: "Maps", summary: "" };
  const courseId = await create("courseId", instructor, "courses.createCourse", course);
  await act(instructor, "courses.enrollPerson", { courseId, email: student.email, role: "student" });
  await act(instructor, "grades.addGradeColumn", { courseId, title: "Oral", pointsMax: 10 });
  const startImports = async (newcomer: string, member: BuiltPerson, points: number) => ({
    people: await create("id", admin, "identity.uploadPeopleImport", {
      uploadId: await upload(admin, "people.csv", `name,email\n${newcomer},${newcomer}@lindenhof.example\n`),
    }),
    members: await create("importId", instructor, "courses.uploadRoster", {
      courseId,
      uploadId: await upload(instructor, "members.csv", `email,role\n${member.email},student\n`),
    }),
    grades: await create("importId", instructor, "grades.uploadGradeImport", {
      courseId,
      uploadId: await upload(instructor, "grades.csv", `email,Oral\n${student.email},${points}\n`),
    }),
  });
  const applying = await startImports("kim", otherStudent, 7);
  await school.finishWork();

  // From here on, nothing runs in the background.
  await act(admin, "identity.applyPeopleImport", { importId: applying.people });
  await act(instructor, "courses.applyRoster", { importId: applying.members });
  await act(instructor, "grades.applyGradeImport", { importId: applying.grades });
  const reading = await startImports("lou", thirdStudent, 9);
  const assignmentId = await create("assignmentId", instructor, "assignments.createAssignment", {
    courseId,
    title: "Draw a map",
    instructions: "Use a compass.",
    pointsMax: 10,
    dueAt: school.clock.now() + 7 * dayMs,
    published: true,
  });
  const uploadId = await upload(student, "map.md", "# My map\n");
  await act(student, "assignments.submitAssignment", { assignmentId, uploadId });
  await act(instructor, "courses.postAnnouncement", { courseId, title: "Bring a compass" });
  await act(student, "forum.createThread", { courseId, title: "Which compass?", body: "I have two." });
  await act(instructor, "courses.copyCourse", { courseId, code: "MAP-2", term: "Fall 2027" });

  return [
    ...[applying, reading].flatMap(({ people, members }): Call[] => [
      [admin.token, "identity.getPeopleImport", { importId: people }],
      [instructor.token, "courses.getRosterImport", { importId: members }],
    ]),
    [instructor.token, "grades.getGradeImport", { importId: applying.grades }],
    [instructor.token, "grades.getStudentGrades", { courseId, studentId: student.id }],
    [admin.token, "identity.applyPeopleImport", { importId: reading.people }],
    [instructor.token, "courses.applyRoster", { importId: reading.members }],
    [admin.token, "identity.listPeople", {}],
    [admin.token, "identity.getSchool", {}],
    [thirdStudent.token, "courses.listCourses", {}],
    [instructor.token, "courses.listCourses", {}],
    [instructor.token, "notifications.listNotifications", {}],
    [student.token, "notifications.listNotifications", {}],
    [student.token, "materials.getCourseContents", { courseId }],
    [student.token, "search.search", { text: "compass" }],
    ...["parked", "running"].map((state): Call => [admin.token, "system.listJobs", { state }]),
  ];
}

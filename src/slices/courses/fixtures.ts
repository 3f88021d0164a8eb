/**
 * A course for tests, with people in every role in it and around it, created through the operations. Tokens are those
 * of the test kernel's simple authenticator.
 */
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import type { CourseRole } from "#contributions/membership.ts";
import type { Person as PersonActor, SchoolRole, SessionScope } from "#kernel/declare/actor.ts";
import { type TestKernel, tokenOf } from "#kernel/testing.ts";
import { buildPerson, buildSchool } from "../identity/fixtures.ts";
import type { Course, Enrollment } from "./schema.ts";

export const personas = [
  "admin",
  "instructor",
  "assistant",
  "student",
  "classmate",
  "observer",
  "former",
  "otherInstructor",
  "outsider",
  "teacherAsStudent",
] as const;
/**
 * People around the course. `former` used to take it, `otherInstructor` and `outsider` only belong to the school, and
 * `teacherAsStudent` is its instructor with a session from StudentLogin.
 */
export type Persona = (typeof personas)[number];

export interface CoursePerson {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly actor: PersonActor;
  readonly token: string;
}

export interface BuiltCourse {
  readonly test: TestKernel;
  readonly people: Readonly<Record<Persona, CoursePerson>>;
  readonly course: Course;
  readonly studentEnrollment: Enrollment;
}

/** Sets up a school, with a course and people in every role. */
export async function buildCourse(test: TestKernel): Promise<BuiltCourse> {
  const people = await buildPeople(test);
  const course = await buildBareCourse(test, people.instructor);
  const enroll = (persona: Persona, role: CourseRole) =>
    test.must<Enrollment>(people.instructor.token, "courses.enrollPerson", {
      courseId: course.courseId,
      email: people[persona].email,
      role,
    });
  await enroll("assistant", "teaching_assistant");
  const studentEnrollment = await enroll("student", "student");
  await enroll("classmate", "student");
  await enroll("observer", "observer");
  const { enrollmentId } = await enroll("former", "student");
  await test.must(people.instructor.token, "courses.endEnrollment", { enrollmentId });
  return { test, people, course, studentEnrollment };
}

/** Another course with only its creator in it. */
export function buildBareCourse(
  test: TestKernel,
  maker: CoursePerson,
  { code = "ASTRO-101", term = "Autumn 2026" } = {},
): Promise<Course> {
  const title = "Measuring the sky";
  const summary = "How we know how far the stars are.";
  return test.must<Course>(maker.token, "courses.createCourse", { code, term, title, summary });
}

async function buildPeople(test: TestKernel): Promise<BuiltCourse["people"]> {
  const school = await buildSchool(test);
  const random = seededRandom(101);
  const more = (name: string, email: string) =>
    buildPerson(test, { name, email, roles: ["student"] }, random);
  const { admin, instructor, otherInstructor, student, otherStudent, thirdStudent } = school;
  const [assistant, observer, former] = [
    await more("Inés Ramírez", "ines@lindenhof.example"),
    await more("Olu Adeyemi", "olu@lindenhof.example"),
    await more("Fritz Former", "fritz@lindenhof.example"),
  ];
  return {
    admin: personOf(admin, ["admin"]),
    instructor: personOf(instructor, ["instructor"]),
    assistant: personOf(assistant, ["student"]),
    student: personOf(student, ["student"]),
    classmate: personOf(otherStudent, ["student"]),
    observer: personOf(observer, ["student"]),
    former: personOf(former, ["student"]),
    otherInstructor: personOf(otherInstructor, ["instructor"]),
    outsider: personOf(thirdStudent, ["student"]),
    teacherAsStudent: personOf(instructor, [], "student"),
  };
}

interface SomePerson {
  readonly id: string;
  readonly name: string;
  readonly email: string;
}

function personOf(
  { id, name, email }: SomePerson,
  roles: readonly SchoolRole[],
  scope: SessionScope = "full",
): CoursePerson {
  const actor: PersonActor = { kind: "person", personId: id, sessionId: `session-of-${id}`, roles, scope };
  return { id, name, email, actor, token: tokenOf(actor) };
}

/** A valid input for each operation, for the authorization matrix. */
export const matrixInputs = {
  "courses.createCourse": () => ({ code: "NEW-1", term: "Spring 2027", title: "Something new" }),
  "courses.updateCourse": ({ course }) => ({
    courseId: course.courseId,
    version: course.version,
    title: "Measuring it anew",
  }),
  "courses.listCourses": () => ({}),
  "courses.getCourse": ({ course }) => ({ courseId: course.courseId }),
  "courses.joinCourse": ({ course }) => ({ joinCode: course.joinCode ?? "" }),
  "courses.renewJoinCode": ({ course }) => ({ courseId: course.courseId }),
  "courses.enrollPerson": ({ course, people }) => ({
    courseId: course.courseId,
    email: people.outsider.email,
    role: "student",
  }),
  "courses.listEnrollments": ({ course }) => ({ courseId: course.courseId }),
  "courses.endEnrollment": ({ studentEnrollment }) => ({ enrollmentId: studentEnrollment.enrollmentId }),
} as const satisfies Readonly<Record<string, (built: BuiltCourse) => JsonObject>>;

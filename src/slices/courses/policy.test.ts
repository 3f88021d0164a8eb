/** Who may do what in a course. Readable cases: `testdata/policy.txt`. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runTranscript } from "#base/data-driven.ts";
import { type CourseAccess, courseRoles } from "#contributions/membership.ts";
import { anonymous, type Person, type SchoolRole, type SessionScope } from "#kernel/declare/actor.ts";
import { allowIf } from "#kernel/declare/policy.ts";
import {
  belongs,
  courseAccessOf,
  hideFromOutsiders,
  manages,
  roleInScope,
  studies,
  teaches,
} from "./access/course-access.ts";
import { decideCreateCourse, decideListCourses } from "./policy.ts";
import { matrixOf } from "./testing.ts";

const claims = { belongs, teaches, manages, studies };
const deciding = (claim: (access: CourseAccess) => boolean) => (access: CourseAccess) =>
  hideFromOutsiders(access, "course", allowIf(claim(access), "No."));

test("what each role lets people do in a course", () => {
  runTranscript(join(import.meta.dirname, "testdata", "policy.txt"), () =>
    matrixOf(Object.fromEntries(Object.entries(claims).map(([name, claim]) => [name, deciding(claim)]))),
  );
});

const person = (scope: SessionScope, ...roles: readonly SchoolRole[]): Person => ({
  kind: "person",
  personId: "p",
  sessionId: "s",
  roles,
  scope,
});

test("a session that StudentLogin opened never teaches, whatever the enrollment says", () => {
  for (const role of courseRoles) {
    const access = courseAccessOf(person("student", "student"), role);
    assert(!teaches(access) && !manages(access), role);
    assert.equal(access.kind === "member" && access.role, role === "student" ? "student" : "observer");
  }
});

test("sessions of other scopes carry the role as it is", () => {
  for (const scope of ["full", "faculty"] as const)
    for (const role of courseRoles) assert.equal(roleInScope(role, scope), role);
});

test("nobody is anything in a course without an enrollment, but an admin and Lyceum itself", () => {
  assert.equal(courseAccessOf(anonymous, null).kind, "outsider");
  assert.equal(courseAccessOf(person("full", "instructor", "student"), null).kind, "outsider");
  assert.equal(courseAccessOf(person("full", "admin"), null).kind, "administration");
  assert.equal(courseAccessOf({ kind: "system", name: "jobs" }, null).kind, "administration");
});

test("creating courses is for admins, and for instructors where the school says so", () => {
  const may = (actor: Person, instructorsCreateCourses: boolean) =>
    decideCreateCourse(actor, { instructorsCreateCourses }).allowed;
  assert.deepEqual(
    [person("full", "admin"), person("full", "instructor"), person("full", "student")].map((actor) => [
      may(actor, true),
      may(actor, false),
    ]),
    [
      [true, true],
      [true, false],
      [false, false],
    ],
  );
});

test("only admins list all courses", () => {
  assert(decideListCourses(person("full", "admin"), "all").allowed);
  assert(!decideListCourses(person("full", "instructor"), "all").allowed);
  assert(decideListCourses(person("full", "student"), "mine").allowed);
});

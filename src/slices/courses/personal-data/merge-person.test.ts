/** Which of two enrollments in a course is better. */
import assert from "node:assert/strict";
import test from "node:test";
import type { CourseRole } from "#contributions/membership.ts";
import { betterEnrollment } from "./merge-person.ts";

const enrollment = (role: CourseRole, ended_at: number | null = null) => ({ role, ended_at });

test("one that lasts is better than one that has ended, and a role that says more than another", () => {
  const [teacher, student, observer] = [
    enrollment("instructor"),
    enrollment("student"),
    enrollment("observer"),
  ];
  assert.equal(betterEnrollment(student, teacher), teacher);
  assert.equal(betterEnrollment(teacher, observer), teacher);
  assert.equal(betterEnrollment(observer, enrollment("instructor", 1)), observer);
  const ended = enrollment("student", 1);
  assert.equal(betterEnrollment(ended, observer), observer);
  assert.equal(betterEnrollment(ended, enrollment("instructor", 2)).role, "instructor");
  const twin = enrollment("student");
  assert.equal(betterEnrollment(student, twin), student, "the kept account's, where both say the same");
});

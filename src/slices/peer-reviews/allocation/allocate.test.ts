/** Who reviews what, in classes of every size and as they change. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { allocate, type Pairing } from "./allocate.ts";

/** Students are numbers. They work alone, or in groups of consecutive numbers. */
function classWith(reviewsEach: number, groupSize = 1) {
  const pairings = new Map<string, Pairing>();
  const workOf = (student: number) => `work ${Math.floor(student / groupSize)}`;
  let ids = 0;
  const all = () => [...pairings.values()];
  const countsBy = (key: "reviewerId" | "submissionId") =>
    [
      ...new Set(
        Map.groupBy(all(), (each) => each[key])
          .values()
          .map(({ length }) => length),
      ),
    ].sort();
  return {
    all,
    /** How many reviews students write, and how many submissions get. */
    counts: () => [countsBy("reviewerId"), countsBy("submissionId")],
    update(change: (pairing: Pairing) => Partial<Pairing>) {
      for (const each of all()) pairings.set(each.id, { ...each, ...change(each) });
    },
    /** Allocates in small steps, as the server does. */
    settle(size: number, { away }: { readonly away?: number } = {}) {
      const students = Array.from({ length: size }, (_, student) => student);
      const reviewers = new Map(
        students.filter((student) => student !== away).map((student) => [String(student), workOf(student)]),
      );
      const contributors = new Map(
        [...Map.groupBy(students, workOf)].map(([id, group]) => [id, new Set(group.map(String))]),
      );
      for (let isChanging = true; isChanging;) {
        const changes = allocate({
          reviewsEach,
          reviewers,
          contributors,
          pairings: all(),
          newId: () => String(ids++),
        })
          .take(25)
          .toArray();
        for (const { change, ...each } of changes) {
          if (change === "remove") pairings.delete(each.id);
          else pairings.set(each.id, each);
        }
        isChanging = changes.length > 0;
      }
      if (size === 1) return assert.deepEqual(all(), [], "a class of one has nothing to review");
      assertEvery(
        all(),
        (each) => each.submissionId !== reviewers.get(each.reviewerId),
        "no one reviews their own work",
      );
      assert.equal(new Set(all().map((each) => each.reviewerId + each.submissionId)).size, pairings.size);
    },
  };
}

test("everyone writes and gets the same number of reviews, as far as the class is large enough", () => {
  for (const size of [1, 2, 3, 4, 5, 6, 7, 12, 300])
    for (const wanted of [1, 3, 4]) {
      const course = classWith(wanted);
      course.settle(size);
      const expected = size === 1 ? [] : [Math.min(wanted, size - 1)];
      assert.deepEqual(course.counts(), [expected, expected], `${wanted} each of ${size}`);
    }
});

test("each member of a group reviews other groups", () => {
  const course = classWith(2, 3);
  course.settle(15);
  assert.deepEqual(course.counts(), [[2], [6]]);
});

test("late work and dropouts only change reviews that no one has started", () => {
  const course = classWith(3);
  course.settle(20);
  course.update(({ reviewerId }) => ({ state: Number(reviewerId) < 5 ? "started" : "to_do" }));
  const started = () => course.all().filter(({ state }) => state === "started");
  const before = started();
  for (const size of [21, 30, 28]) {
    course.settle(size);
    assert.deepEqual(course.counts(), [[3], [3]], `with ${size}`);
    assert.deepEqual(started(), before);
  }
});

test("students who have finished are asked for optional reviews of work that would get none", () => {
  const course = classWith(2);
  course.settle(12);
  course.update(({ submissionId }) =>
    submissionId === "work 0" ? { isOverdue: true } : { state: "submitted" },
  );
  course.settle(12);
  course.settle(13);
  const extras = course.all().filter(({ isExtra }) => isExtra);
  assert.deepEqual(
    extras.map(({ submissionId }) => submissionId),
    ["work 0", "work 0", "work 12", "work 12"],
  );
  assert.equal(new Set(extras.map(({ reviewerId }) => reviewerId)).size, 4);
});

test("a missed review stays missed when classmates leave, return or submit late", () => {
  const round = classWith(3);
  round.settle(3);
  round.update(() => ({ isOverdue: true }));
  const missed = round.all();
  round.settle(3, { away: 2 });
  round.settle(4);
  assert.deepEqual(
    round.all().filter(({ reviewerId }) => reviewerId !== "3"),
    missed,
  );
});

/** The rules that need a store. Surveys are the smallest kind of work, and materials puts work into modules. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { codeOf } from "#kernel/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { buildSurvey, responseTo } from "#slices/surveys/fixtures.ts";
import { surveysSlice } from "#slices/surveys/slice.ts";
import { activitiesByIds } from "./activity/rows.ts";
import type { CourseActivity } from "./schema.ts";

eachCourse("activities", [materialsSlice, surveysSlice], (built) => {
  const now = () => built().test.clock.now();
  const idOf = (who: Persona) => built().people[who].id;
  const inCourse = (input: JsonObject = {}) => ({ courseId: built().course.courseId, ...input });
  const must = <Output = JsonObject>(name: string, input: JsonObject, as: Persona = "instructor") =>
    built().test.must<Output>(built().people[as].token, name, input);
  const tries = async (as: Persona, name: string, input: JsonObject) =>
    codeOf(await built().test.call(built().people[as].token, name, input));

  /** A survey with 5 points that closes in a day. */
  const publish = () =>
    buildSurvey(must, inCourse({ isAnonymous: false, points: 5, closesAt: now() + dayMs }));
  const get = (activityId: string, as?: Persona) =>
    must<CourseActivity>("activities.getActivity", { activityId }, as);
  const answer = (id: string, as: Persona) => tries(as, "surveys.answerSurvey", responseTo(id, "Fine"));
  const update = (activityId: string, changes: JsonObject, as: Persona = "instructor") =>
    tries(as, "activities.updateActivity", { activityId, ...changes });
  const setPoints = async (surveyId: string, points: number, as: Persona = "instructor") =>
    tries(as, "surveys.updateSurvey", { surveyId, points, version: (await get(surveyId)).version });
  const remove = (activityId: string, as: Persona = "instructor") =>
    tries(as, "activities.deleteActivity", { activityId });
  const onlyFor = (who: Persona) => ({
    assignTo: { everyoneElse: false, assignees: [{ kind: "student", id: idOf(who) }] },
  });
  async function hideInModule(assignmentId: string, as: Persona = "instructor") {
    const hidden = inCourse({ title: "Later", published: false });
    const { moduleId } = await must<{ moduleId: string }>("courses.createModule", hidden);
    return tries(as, "materials.placeAssignment", inCourse({ assignmentId, moduleId }));
  }

  test("for a student, work doesn't exist if it's a draft, hidden, in the trash or for others", async () => {
    async function seen(activityId: string) {
      const { items } = await must<{ items: CourseActivity[] }>(
        "activities.listActivities",
        inCourse(),
        "student",
      );
      return [
        items.some((each) => each.activityId === activityId),
        await tries("student", "activities.getActivity", { activityId }),
        await tries("student", "surveys.getSurvey", { surveyId: activityId }),
      ];
    }
    const ways = {
      "a draft": (id: string) => update(id, { published: false }),
      "in a hidden module": hideInModule,
      "in the trash": remove,
      "for others": (id: string) => update(id, onlyFor("classmate")),
    };
    for (const [about, hide] of Object.entries(ways)) {
      const id = await publish();
      assert.deepEqual(await seen(id), [true, "done", "done"]);
      assert.equal(await hide(id), "done", about);
      assert.deepEqual(await seen(id), [false, "not_found", "not_found"], about);
      assert.equal(await answer(id, "student"), "not_found", about);
    }
  });

  test("only staff see the trash, and it keeps students' work and grades", async () => {
    const activityId = await publish();
    await answer(activityId, "student");
    await remove(activityId);
    const trashOf = async (as: Persona) =>
      (
        await must<{ items: CourseActivity[] }>(
          "activities.listActivities",
          inCourse({ isDeleted: true }),
          as,
        )
      ).items;
    assert((await trashOf("instructor")).some((each) => each.activityId === activityId));
    assert.deepEqual(await trashOf("student"), []);
    assert.equal(await tries("student", "activities.restoreActivity", { activityId }), "not_found");
    await built().test.kernel.settle();
    await must("activities.restoreActivity", { activityId });
    assert.partialDeepStrictEqual((await get(activityId, "student")).mine, { state: "graded", points: 5 });
  });

  test("an extension gives one student more time, until it's removed", async () => {
    const [activityId, closesAt] = [await publish(), now() + dayMs];
    const until = (at: number) => inCourse({ activityId, studentId: idOf("student"), closesAt: at });
    const own = async (as: Persona) => {
      const { mine, dueAt } = await get(activityId, as);
      return [mine?.state, dueAt];
    };
    assert.equal(await tries("student", "activities.setExtension", until(closesAt + hourMs)), "forbidden");
    assert.equal(await tries("assistant", "activities.setExtension", until(closesAt)), "invalid_input");
    const extend = () =>
      must<{ extensionId: string }>("activities.setExtension", until(closesAt + hourMs), "assistant");
    const { extensionId } = await extend();
    built().test.clock.advance(dayMs);
    assert.deepEqual(await own("student"), ["to_do", closesAt + hourMs]);
    assert.deepEqual(await own("classmate"), ["missing", closesAt]);
    await must("activities.removeExtension", { extensionId });
    assert.deepEqual(
      [await own("student"), await answer(activityId, "student")],
      [["missing", closesAt], "not_open"],
    );
    await extend();
    assert.deepEqual(
      [await answer(activityId, "student"), await answer(activityId, "classmate")],
      ["done", "not_open"],
    );
  });

  test("once a student has started, an assistant can't hide work, shorten it or change what it's worth", async () => {
    const changes: Record<string, (id: string) => Promise<string>> = {
      unpublish: (id) => update(id, { published: false }, "assistant"),
      "hide in a module": (id) => hideInModule(id, "assistant"),
      delete: (id) => remove(id, "assistant"),
      "take from a student": (id) => update(id, onlyFor("student"), "assistant"),
      "close earlier": (id) => update(id, { closesAt: now() + dayMs - 1 }, "assistant"),
      "open later": (id) => update(id, { opensAt: now() + 1 }, "assistant"),
      "change the points": (id) => setPoints(id, 6, "assistant"),
      "leave out of the total": (id) => update(id, { countsInTotal: false }, "assistant"),
    };
    const started = await publish();
    await answer(started, "student");
    const before = await get(started);
    for (const [about, change] of Object.entries(changes))
      assert.deepEqual([await change(await publish()), await change(started)], ["done", "forbidden"], about);
    assert.deepEqual(await get(started), before);
    assert.equal(await update(started, { title: "Pace", closesAt: now() + 2 * dayMs }, "assistant"), "done");
    assert.equal(await update(started, { closesAt: now() + hourMs }, "instructor"), "done");
  });

  test("new points count immediately, and stay once everyone's facts are recorded again", async () => {
    const { kernel, clock } = built().test;
    const id = await publish();
    const points = async () => (await get(id, "student")).mine?.points;
    async function recordAgain() {
      clock.advance(hourMs);
      await kernel.settle();
      const { value } = await kernel.store.read((database) => activitiesByIds(database, [id]));
      assert.equal(value[0]?.facts_cursor, null, "the schedule has finished");
    }
    await recordAgain();
    await answer(id, "student");
    assert.equal(await points(), 5);
    await setPoints(id, 8);
    assert.equal(await points(), 8);
    await recordAgain();
    assert.equal(await points(), 8);
  });

  test("only staff get counts, which leave out students who have left or whom it isn't for", async () => {
    const enroll = inCourse({ email: built().people.outsider.email, role: "student" });
    const { enrollmentId } = await must<{ enrollmentId: string }>("courses.enrollPerson", enroll);
    const [forAll, forOne] = [await publish(), await publish()];
    await update(forOne, onlyFor("classmate"));
    for (const as of ["student", "outsider"] as const) await answer(forAll, as);
    const counts = async (id: string) => (await get(id)).counts;
    assert.partialDeepStrictEqual(await counts(forAll), { expected: 3, submitted: 2, missing: 0 });
    await must("courses.endEnrollment", { enrollmentId });
    built().test.clock.advance(dayMs);
    assert.partialDeepStrictEqual(await counts(forAll), { expected: 2, submitted: 1, missing: 1 });
    assert.partialDeepStrictEqual(await counts(forOne), { expected: 1, submitted: 0, missing: 1 });
    assert.equal((await get(forAll, "student")).counts, null);
  });
});

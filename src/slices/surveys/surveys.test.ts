/** Answering surveys, and the ways in which someone might try to link an anonymous answer to a student. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kysely } from "kysely";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { standingIn } from "#slices/activities/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildSurvey, responseTo } from "./fixtures.ts";
import { surveysSlice } from "./slice.ts";
import type { SurveysTables } from "./tables.ts";

const five = ["student", "classmate", "former", "outsider", "otherInstructor"] as const;

eachCourse("surveys", [surveysSlice], (built) => {
  const call = <Output = JsonObject>(name: string, input: JsonObject, as: Persona = "instructor") =>
    built().test.must<Output>(built().people[as].token, name, input);
  const inCourse = (input: JsonObject = {}) => ({ courseId: built().course.courseId, ...input });
  const publish = (settings?: JsonObject) => buildSurvey(call, inCourse(settings));
  const answer = (response: JsonObject, as: Persona = "student") =>
    call("surveys.answerSurvey", response, as);
  const update = (surveyId: string, version: number, change: JsonObject) =>
    call("surveys.updateSurvey", { surveyId, version, ...change });
  const results = (surveyId: string) => call("surveys.getSurveyResults", { surveyId });
  const read = async <Value>(load: (db: Kysely<SurveysTables>) => Promise<Value>) =>
    (await built().test.kernel.store.read((database) => load(tablesOf(database)))).value;
  const ballots = (id: string) =>
    read((db) =>
      db.selectFrom("survey_ballots").selectAll().where("survey_id", "=", id).orderBy("position").execute(),
    );

  test("anonymous results appear once, after the end and with five responses, and are stored shuffled", async () => {
    for (const as of five.slice(2))
      await call("courses.enrollPerson", inCourse({ email: built().people[as].email, role: "student" }));
    const surveyId = await publish();
    const comments = ["e", "d", "c", "b", "a"];
    for (const [at, as] of five.slice(0, 4).entries())
      await answer(responseTo(surveyId, "Fast", comments[at]), as);
    await update(surveyId, 2, { isEnded: true });
    await assert.rejects(results(surveyId), /at least five/);
    await update(surveyId, 3, { isEnded: false });
    await answer({ ...responseTo(surveyId, "Slow", "a"), version: 4 }, five[4]);
    await assert.rejects(results(surveyId), /once it has ended/);
    await assert.rejects(update(surveyId, 4, { isAnonymous: false }), /isAnonymous/);
    await assert.rejects(
      update(surveyId, 4, { questions: [{ type: "text", text: "Who?" }] }),
      /can't change/,
    );
    await assert.rejects(
      call("surveys.updateSurvey", { surveyId, version: 4, isEnded: true }, "assistant"),
      /only an instructor/,
    );
    await update(surveyId, 4, { isEnded: true });
    await assert.rejects(update(surveyId, 5, { isEnded: false }), /can't reopen/);
    const counted = (value: string, count = 1) => ({ value, count, names: [] });
    const { questions } = await call<{ questions: JsonObject[] }>("surveys.getSurveyResults", { surveyId });
    assert.deepEqual(
      questions.map(({ values }) => values),
      [
        [counted("Slow"), counted("Fine", 0), counted("Fast", 4)],
        comments.toSorted().map((each) => counted(each)),
      ],
    );
    assert.notDeepEqual(
      (await ballots(surveyId)).map(({ answers }) => answers[1]?.[0]),
      comments,
    );

    await assert.rejects(
      call("activities.deleteActivity", { activityId: surveyId }, "assistant"),
      /only an instructor/,
    );
    await call("activities.deleteActivity", { activityId: surveyId });
    await built().test.kernel.settle();
    await call("activities.restoreActivity", { activityId: surveyId });
    assert.equal((await ballots(surveyId)).length, comments.length, "the trash keeps its responses");
  });

  test("a response leaves no event, and its idempotency record can't confirm a guess", async () => {
    const { test: school, people } = built();
    const surveyId = await publish();
    const position = (await school.events()).at(-1)?.position;
    const send = (pace: string) =>
      school.call(people.student.token, "surveys.answerSurvey", responseTo(surveyId, pace), { key: "once" });
    await send("Fast");
    for (const guess of ["Fast", "Slow"]) assert.deepEqual(await send(guess), { output: {}, replayed: true });
    assert.deepEqual(await school.events(position), []);
    assert.equal((await ballots(surveyId)).length, 1);
  });

  test("a survey with names takes one fitting response from each student, and shows it immediately", async () => {
    const surveyId = await publish({ isAnonymous: false });
    const response = responseTo(surveyId, "Fine");
    await assert.rejects(answer(responseTo(surveyId, "Other")), /don't fit/);
    await assert.rejects(answer({ ...response, answers: [{ values: ["Slow", "Fast"] }, {}] }), /don't fit/);
    await assert.rejects(answer(responseTo(surveyId, "", " ")), /at least one/);
    await assert.rejects(answer({ ...response, version: 1 }), /changed the survey/);
    await answer(response);
    await assert.rejects(answer(response), /already answered/);
    assert.partialDeepStrictEqual(await results(surveyId), {
      questions: [{ values: [{ value: "Fine", names: [built().people.student.name] }] }, { answerCount: 0 }],
    });
  });

  test("a section has its own date and gets points, but its only response stays hidden", async () => {
    const {
      test: { clock },
      people: { student, classmate },
    } = built();
    const { sectionId } = await call<{ sectionId: string }>(
      "courses.createSection",
      inCourse({ name: "Tuesday" }),
    );
    const studentIds = [student.id, classmate.id];
    await call(
      "courses.setSectionsOfPeople",
      inCourse({ people: studentIds.map((personId) => ({ personId, sectionIds: [sectionId] })) }),
    );
    const closesAt = clock.now() + hourMs;
    const id = await publish({
      points: 2,
      assignTo: { everyoneElse: false, assignees: [{ kind: "section", id: sectionId, closesAt }] },
    });
    await assert.rejects(answer(responseTo(id, "Fine"), "former"), /doesn't exist/);
    await answer(responseTo(id, "Fine"));
    const due = () => standingIn(built(), id, "classmate");
    assert.partialDeepStrictEqual(await due(), { state: "to_do", dueAt: closesAt });
    clock.advance(hourMs);
    assert.partialDeepStrictEqual(await due(), { state: "missing" });
    await assert.rejects(answer(responseTo(id, "Fine"), "classmate"), /isn't open/);
    assert.deepEqual(
      [(await standingIn(built(), id, "student")).hundredths, (await due()).hundredths],
      [200, null],
    );
    await update(id, 2, { isEnded: true });
    await assert.rejects(results(id), /at least five/);
  });
});

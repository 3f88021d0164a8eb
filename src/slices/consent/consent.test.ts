/** Consent, guardians, disclosures, corrections and retention from the users' view, with the slices that use them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { Archive } from "#kernel/files/archive.ts";
import { personToken } from "#kernel/testing.ts";
import { chatSlice } from "../chat/slice.ts";
import { eachCourse } from "../courses/testing.ts";
import { buildPerson } from "../identity/fixtures.ts";
import { languageModelsSlice } from "../language-models/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import { predictionsSlice } from "../predictions/slice.ts";
import type { getChoices } from "./choices/get-choices.ts";
import { consentSlice } from "./slice.ts";

const slices = [observersSlice, consentSlice, languageModelsSlice, predictionsSlice, chatSlice];

eachCourse("consent", slices, (built) => {
  interface Someone {
    readonly id: string;
    readonly token: string;
  }
  const random = seededRandom(9);
  const admin = () => built().people.admin;
  const must = <Output = JsonObject>({ token }: Someone, name: string, input: JsonObject = {}) =>
    built().test.must<Output>(token, name, input);
  async function outcome({ token }: Someone, name: string, input: JsonObject): Promise<string> {
    const result = await built().test.call(token, name, input);
    return "failure" in result ? result.failure.code : "done";
  }
  const items = async (who: Someone, name: string, input: JsonObject = {}) =>
    (await must<{ items: JsonObject[] }>(who, name, input)).items;
  async function newPerson(name: string): Promise<Someone> {
    const email = `${name.toLowerCase()}@consent.example`;
    const { id } = await buildPerson(built().test, { name, email, roles: ["student"] }, random);
    return { id, token: personToken(id, "student") };
  }
  async function allowed(who: Someone, input: JsonObject = {}): Promise<string[]> {
    const { choices } = await must<z.output<typeof getChoices.output>>(who, "consent.getChoices", input);
    return choices.filter(({ isGiven }) => isGiven).map(({ purpose }) => purpose);
  }
  async function wait(ms = 0): Promise<void> {
    built().test.clock.advance(ms);
    await built().test.kernel.settle();
  }
  const dayIn = (days: number) =>
    new Date(built().test.clock.now() + days * dayMs).toISOString().slice(0, 10);
  const defaults = ["language_models", "directory"];

  test("each change of a choice is in the history, once", async () => {
    const olaf = await newPerson("Olaf");
    await must(olaf, "language-models.setConsent", { consent: "none" });
    await must(olaf, "consent.setChoice", { purpose: "research", isGiven: true });
    assert.deepEqual(await allowed(olaf), ["research", "directory"]);
    await must(olaf, "consent.setChoice", { purpose: "language_models", isGiven: true });
    assert.deepEqual(await allowed(olaf), ["language_models", "research", "directory"]);
    assert.equal((await must(olaf, "language-models.getConsent")).consent, "school");
    await must(olaf, "consent.setChoice", { purpose: "research", isGiven: false });
    await must(olaf, "consent.setChoice", { purpose: "research", isGiven: false });
    const history = await items(olaf, "consent.listChoiceHistory");
    assert.deepEqual(
      history.map(({ purpose, isGiven }) => `${purpose} ${isGiven}`),
      [
        "research false",
        "language_models true",
        "research true",
        "hosted_models false",
        "language_models false",
      ],
    );
  });

  test("a school can change a default, but never assume consent to research", async () => {
    const [silent, willing] = [await newPerson("Sil"), await newPerson("Will")];
    const setDefault = (purpose: string, isGivenByDefault: boolean) =>
      outcome(admin(), "consent.setConsentDefault", { purpose, isGivenByDefault });
    await must(willing, "consent.setChoice", { purpose: "hosted_models", isGiven: true });
    await setDefault("hosted_models", true);
    assert.equal((await must(silent, "language-models.getConsent")).consent, "any");
    await setDefault("hosted_models", false);
    assert.equal((await must(silent, "language-models.getConsent")).consent, "school");
    assert.equal((await must(willing, "language-models.getConsent")).consent, "any");
    assert.equal(await setDefault("research", true), "invalid_input");
  });

  test("a guardian decides for a minor, who can only refuse, until they come of age", async () => {
    const [minor, parent] = [await newPerson("Mia"), await newPerson("Pat")];
    const about = { personId: minor.id };
    const give = (who: Someone, purpose: string, more: JsonObject = {}) =>
      outcome(who, "consent.setChoice", { ...about, purpose, isGiven: true, ...more });
    await give(minor, "research");
    assert.equal(await give(parent, "research"), "not_found");
    const setGuardians = (adultOn: string, guardianIds: string[]) =>
      outcome(admin(), "consent.setGuardians", { ...about, adultOn, guardianIds });
    assert.equal(await setGuardians(dayIn(-1), [parent.id]), "invalid_input");
    assert.equal(await setGuardians(dayIn(2), [minor.id]), "invalid_input");
    await setGuardians(dayIn(2), [parent.id]);
    assert.deepEqual(await allowed(minor), [], "neither the defaults nor their own consent count");
    assert.equal(await give(minor, "directory"), "guardian_needed");
    assert.equal(await outcome(minor, "language-models.setConsent", { consent: "any" }), "guardian_needed");

    await give(parent, "language_models");
    await give(parent, "directory");
    await must(minor, "consent.setChoice", { purpose: "directory", isGiven: false });
    assert.equal(await give(admin(), "research"), "invalid_input", "an admin names the signed form");
    await give(admin(), "research", { note: "Form 12" });
    assert.deepEqual(await allowed(parent, about), ["language_models", "research"]);
    const [link] = await items(parent, "observers.listObserved");
    assert.equal(
      await outcome(minor, "observers.endLink", { linkId: String(link?.linkId) }),
      "observer_required",
    );

    await wait(3 * dayMs);
    assert.equal(await give(parent, "directory"), "not_found");
    assert.deepEqual(await allowed(minor), ["language_models", "research"]);
    assert.equal(await give(minor, "directory"), "done");
  });

  test("a merge keeps refusals, and gives no consent", async () => {
    const [old, kept] = [await newPerson("Olde"), await newPerson("Kept")];
    await must(old, "consent.setChoice", { purpose: "research", isGiven: true });
    await must(old, "consent.setChoice", { purpose: "directory", isGiven: false });
    await must(kept, "consent.setChoice", { purpose: "directory", isGiven: true });
    assert.deepEqual(await allowed(kept), defaults);
    await must(admin(), "identity.mergePeople", { fromId: old.id, intoId: kept.id, confirmName: "Olde" });
    await wait();
    assert.deepEqual(await allowed(kept), ["language_models"]);
  });

  test("classmates don't find someone who withholds directory information, and staff can't cite it", async () => {
    const { people, course } = built();
    const { student, classmate, instructor } = people;
    const { courseId } = course;
    const { roomId = "" } = await must(instructor, "chat.openRoom", { courseId });
    const finds = async (who: Someone) =>
      JSON.stringify(await must(who, "chat.findChatPeople", { courseId, roomId })).includes(student.id);
    const entry = {
      personId: student.id,
      courseId,
      recipient: "A paper",
      records: "Name",
      reason: "A story",
    };
    const record = () => outcome(instructor, "consent.recordDisclosure", { ...entry, basis: "directory" });
    assert.deepEqual([await finds(classmate), await record()], [true, "done"]);
    await must(student, "consent.setChoice", { purpose: "directory", isGiven: false });
    assert.deepEqual([await finds(classmate), await finds(instructor)], [false, true]);
    assert.equal(await record(), "invalid_input");
  });

  test("the log has observers, exports and hosted models, repeats share a row, and the tutor stays private", async () => {
    const { test: school, course } = built();
    const [student, mentor] = [await newPerson("Dana"), await newPerson("Mentor")];
    const about = { personId: student.id };
    await must(admin(), "observers.linkObserver", { observerId: mentor.id, studentId: student.id });
    await must(student, "identity.exportPerson");
    const { exportId = "" } = await must(admin(), "identity.exportPerson", about);
    const sent = {
      kind: "chat",
      host: "model.example",
      name: "big",
      purpose: "tutor",
      prompt: "",
      text: null,
    };
    const ask = () =>
      school.kernel.callAs({ kind: "system", name: "test" }, "language-models.beginCall", {
        person: student.id,
        course: course.courseId,
        day: dayIn(0),
        answers: 1,
        cost: 0,
        sent: { ...sent, characters: 1, removed: 0 },
      });
    await must(student, "consent.setChoice", { purpose: "hosted_models", isGiven: true });
    await ask();
    await ask();
    await wait();
    const log = async (who: Someone, input: JsonObject = {}) =>
      (await items(who, "consent.listDisclosures", input))
        .map(({ kind, recipient }) => `${kind} ${recipient}`)
        .sort();
    const shared = [`data_export ${admin().name}`, "observer Mentor"];
    assert.deepEqual(await log(student), [...shared, "tutor_model model.example"]);
    assert.deepEqual(await log(admin(), about), shared);
    const archive = JSON.stringify(await must<Archive>(admin(), "identity.getPersonExport", { exportId }));
    assert(archive.includes("consent/disclosures.json") && !archive.includes("model.example"));

    const first = await must<{ nextCursor: string }>(student, "consent.listDisclosures", { limit: 2 });
    assert.equal((await log(student, { cursor: first.nextCursor })).length, 1);
    await must(student, "consent.setChoice", { purpose: "hosted_models", isGiven: false });
    assert.deepEqual((await ask()).output, { isAllowed: false });
  });

  test("a declined correction can go to one hearing, and gets a statement", async () => {
    const student = await newPerson("Cora");
    const request = await must(student, "consent.requestCorrection", {
      record: "Name",
      reason: "It's Kora.",
    });
    const decline = () =>
      outcome(admin(), "consent.answerCorrection", { ...request, isCorrected: false, answer: "No proof." });
    const statement = { ...request, statement: "I disagree." };
    assert.equal(await outcome(student, "consent.setCorrectionStatement", statement), "not_declined");
    assert.deepEqual([await decline(), await decline()], ["done", "already_answered"]);
    await must(student, "consent.requestHearing", request);
    assert.partialDeepStrictEqual(await items(admin(), "consent.listWaitingCorrections"), [
      { state: "hearing" },
    ]);
    await decline();
    assert.equal(await outcome(student, "consent.requestHearing", request), "not_declined");
    assert.equal(await outcome(admin(), "consent.setCorrectionStatement", statement), "not_found");
    await must(student, "consent.setCorrectionStatement", statement);
    assert.partialDeepStrictEqual(await items(student, "consent.listCorrections"), [
      { state: "upheld", dueAt: null, statement: "I disagree." },
    ]);
  });

  test("a shorter retention period is previewed, waits a day, can be undone, and then deletes", async () => {
    const { people, course } = built();
    const { instructor } = people;
    const { roomId = "" } = await must(instructor, "chat.openRoom", { courseId: course.courseId });
    const post = (text: string) => must(instructor, "chat.postMessage", { roomId, text });
    const left = async () =>
      JSON.stringify(await must(instructor, "chat.listMessages", { roomId })).match(/Old|New/g);
    await post("Old");
    await wait(40 * dayMs);
    await post("New");
    const period = { kind: "chat_messages", days: 30 };
    assert.equal(await outcome(admin(), "consent.setRetention", { ...period, days: 1 }), "invalid_input");
    assert.equal(await outcome(admin(), "consent.setRetention", period), "not_previewed");
    assert.equal((await must(admin(), "consent.previewRetention", period)).count, 1);
    const shorten = () => must(admin(), "consent.setRetention", { ...period, confirmCount: 1 });
    await shorten();
    await wait(dayMs - 1);
    await must(admin(), "consent.setRetention", { ...period, days: null });
    await wait(dayMs);
    assert.equal((await left())?.length, 2);
    await shorten();
    await wait(dayMs);
    assert.deepEqual(await left(), ["New"]);
  });

  test("old archived courses go to the trash and stay restored, and old disclosures are deleted", async () => {
    const { people, course } = built();
    const { courseId } = course;
    await must(admin(), "courses.archiveCourse", { courseId });
    for (const kind of ["archived_courses", "disclosures"])
      await must(admin(), "consent.setRetention", { kind, days: 365 });
    const trashed = async () => (await items(admin(), "courses.listTrashedCourses")).length;
    await wait(300 * dayMs);
    assert.deepEqual(
      [await trashed(), (await items(people.student, "consent.listDisclosures")).length],
      [0, 1],
    );
    await wait(67 * dayMs);
    assert.deepEqual([await trashed(), await items(people.student, "consent.listDisclosures")], [1, []]);
    await must(admin(), "courses.restoreCourse", { courseId });
    await wait(dayMs);
    assert.equal(await trashed(), 0);
  });
});

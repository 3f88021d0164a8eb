/** The life of a model: too little data, training, shadow, approval, drift and rollback. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { setUpToken } from "../../identity/api.ts";
import { identitySlice } from "../../identity/slice.ts";
import { studentIds } from "../fixtures.ts";
import { predictionMetrics } from "../metrics.ts";
import { openPredictions } from "../testing.ts";
import { activeVersion } from "./active-version.ts";

const slices = [identitySlice({ coursesTaughtBy: async () => [] })];
const students = studentIds(40);

eachEngine("the model registry", (engine) => {
  test("a better version waits in shadow, is approved, and can be rolled back", async (t) => {
    const { kernel, clock, model, addExamples, status, attempt, inUse } = await openPredictions(t, engine, {
      slices,
    });
    await kernel.must(null, "identity.setUpSchool", {
      setUpToken: await setUpToken(kernel.tokens, clock.now()),
      schoolName: "Lindenfeld",
      name: "Rowan",
      email: "rowan@school.test",
      password: "seven quiet otters",
    });
    const mailsAboutIt = () => kernel.mailer.sent.filter(({ subject }) => subject.includes("Passing"));
    assert.equal((await status()).obstacle, "few_examples");
    addExamples({ studentIds: students, at: clock.now() });
    const trained = await status(dayMs);
    const versionId = trained.versions[0]?.versionId ?? "";
    assert.deepEqual([trained.comparison?.testedOn, trained.comparison?.verdict], ["students", "better"]);
    assert.equal(trained.comparison?.candidate.studentCount, 8);
    assert.deepEqual(await inUse(), { versionId: null, parameters: model.shipped });

    addExamples({ studentIds: students, at: clock.now() + 1, each: 10 });
    const { comparison, versions } = await status(dayMs);
    assert.deepEqual([comparison?.testedOn, comparison?.candidate.exampleCount], ["shadow", 400]);
    assert.equal(versions.length, 1);
    assert.equal(mailsAboutIt().length, 1);

    assert.equal(
      await attempt("predictions.rollBackModel", { model: "passing", versionId }),
      "version_changed",
    );
    assert.equal(await attempt("predictions.approveVersion", { versionId }), "done");
    assert.equal(await attempt("predictions.rejectVersion", { versionId }), "version_changed");
    assert(Math.abs(((await inUse()).parameters.weights[0] ?? 0) - 2) < 0.3);
    assert.deepEqual((await status()).quality, comparison?.candidate);

    await attempt("predictions.rollBackModel", { model: "passing" });
    assert.deepEqual(await inUse(), { versionId: null, parameters: model.shipped });
    await attempt("predictions.rollBackModel", { model: "passing", versionId });
    assert.equal((await inUse()).versionId, versionId);
    const switches = (await kernel.events()).filter(({ type }) => type === "prediction_model.activated");
    assert.deepEqual(
      switches.map(({ data }) => data.versionId),
      [versionId, null, versionId],
    );
  });

  test("drift starts a training before the month is over, and shows in the metrics", async (t) => {
    const { kernel, store, clock, addExamples, status, attempt } = await openPredictions(t, engine, {
      slices,
    });
    addExamples({ studentIds: students, at: clock.now() });
    await attempt("predictions.approveVersion", { versionId: (await status()).versions[0]?.versionId ?? "" });
    addExamples({ studentIds: students, at: clock.now() + 1, each: 10 });
    const calm = await status(8 * dayMs);
    assert.deepEqual(
      [calm.drift?.haveInputsShifted, calm.drift?.isMiscalibrated, calm.versions.length],
      [false, false, 1],
    );

    addExamples({ studentIds: students, at: clock.now(), shift: 2 });
    const { drift, versions } = await status(dayMs);
    assert.deepEqual(
      [drift?.haveInputsShifted, drift?.feature, versions[0]?.reason],
      [true, "effort", "drift"],
    );
    const { value: metrics } = await store.read((db) => predictionMetrics(db, kernel.kernel.services.slices));
    assert.equal(metrics['prediction_drift_psi{model="passing"}'], drift?.psi);

    assert.equal((await status(30 * dayMs)).obstacle, "same_data");
    addExamples({ studentIds: students, at: clock.now(), each: 1 });
    assert.deepEqual(
      (await status(dayMs)).versions.map(({ reason, status }) => `${reason} ${status}`),
      ["monthly shadow", "drift superseded", "monthly active"],
    );
  });

  test("people who opted out, and small groups, are in no figure", async (t) => {
    const { clock, addExamples, optedOut, status, attempt } = await openPredictions(t, engine, { slices });
    addExamples({ studentIds: students, at: clock.now(), each: 40 });
    for (const id of students.slice(9)) optedOut.add(id);
    const few = await status();
    assert.deepEqual([few.obstacle, few.studentCount, few.versions], ["few_students", 9, []]);

    optedOut.clear();
    addExamples({ studentIds: studentIds(9, "other"), at: clock.now(), courseId: "small" });
    await attempt("predictions.trainModel", { model: "passing" });
    assert.deepEqual(
      (await status()).quality?.groups.map(({ value }) => value),
      ["course-1"],
    );
    assert.equal(await attempt("predictions.trainModel", { model: "unknown" }), "not_found");
  });

  test("a version from a release with other features is refused, and the shipped one is used", async (t) => {
    const { clock, store, model, addExamples, status, attempt } = await openPredictions(t, engine, {
      slices,
    });
    addExamples({ studentIds: students, at: clock.now() });
    const versionId = (await status()).versions[0]?.versionId ?? "";
    model.format = 2;
    assert.equal(await attempt("predictions.approveVersion", { versionId }), "incompatible_version");
    model.format = 1;
    await attempt("predictions.approveVersion", { versionId });

    const newer = { ...model, featureNames: ["effort", "sleep"] };
    const { value } = await store.read((database) => activeVersion(database, newer));
    assert.deepEqual(value, { versionId: null, parameters: model.shipped });
  });
});

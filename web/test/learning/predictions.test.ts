/** An admin switches a prediction model and rolls it back, and a student withdraws from research. */
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { consentTablesOf } from "#slices/consent/tables.ts";
import { buildPassingModel, studentIds } from "../../../src/slices/predictions/fixtures.ts";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";
import { openSettled } from "../settled.ts";

let demo: Demo;
before(async () => {
  // The demo's own history would take seconds to add.
  const { slice, addExamples } = buildPassingModel();
  const students = studentIds(20);
  addExamples({ studentIds: students, at: 1 });
  demo = await openDemo(undefined, { moreSlices: [slice] });
  await demo.kernel.store.write(({ database }) =>
    consentTablesOf(database)
      .insertInto("consent_choices")
      .values(
        students.map((person_id) => ({
          person_id,
          purpose: "research",
          is_given: true,
          source: "self",
          chosen_at: 1,
        })),
      )
      .execute(),
  );
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("an admin approves the version in shadow, and rolls it back", async () => {
  const page = await demo.tabOf("rowan");
  await openSettled(page, "/predictions");
  const model = page.getByRole("region", { name: "Passing", exact: true });
  const inUse = (name: string) => model.getByText(say("predictions.inUse", { name })).waitFor();
  const confirm = async (name: string) => {
    await model.getByRole("button", { name }).click();
    await page.getByRole("alertdialog").getByRole("button", { name, exact: true }).click();
  };
  await inUse(say("predictions.shipped"));
  await confirm(say("predictions.approve", { number: 1 }));
  await inUse(say("predictions.version", { number: 1 }));
  await confirm(say("predictions.rollBack"));
  await inUse(say("predictions.shipped"));
});

test("an export for research can be downloaded until a student in it withdraws", async () => {
  const student = await demo.tabOf("mira");
  await openSettled(student, "/privacy");
  const purpose = say("privacy.purpose.research");
  const consent = student.getByRole("switch", { name: purpose });
  await consent.press("Space");
  await student.getByText(say("privacy.given", { purpose })).waitFor();

  const page = await demo.tabOf("rowan");
  await openSettled(page, "/predictions");
  const name = say("predictions.exports.new");
  await page.getByRole("button", { name }).click();
  await page
    .getByRole("dialog")
    .getByRole("button", { name: say("predictions.exports.model") })
    .click();
  await page.getByRole("option", { name: "Passing" }).click();
  await page.getByLabel(say("predictions.exports.purpose")).fill("A study of practice");
  await page.getByRole("dialog").getByRole("button", { name }).click();
  const line = page.getByRole("listitem").filter({ hasText: "A study of practice" });
  const download = page.waitForEvent("download");
  await line.getByRole("button", { name: say("predictions.exports.download") }).click();
  assert.match((await download).suggestedFilename(), /-research-.*\.parquet$/);
  assert.equal(await (await download).failure(), null);

  await consent.press("Space");
  await line.getByText(say("predictions.exports.state.withdrawn")).waitFor();
});

/** An admin permanently erases a person: preview, confirmation, report. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { soon } from "./soon.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("an admin erases somebody, and sees what that removes before and after", async () => {
  const { items } = await demo.call<{ items: { id: string; name: string; email: string }[] }>(
    "rowan",
    "identity.listPeople",
    { search: "jonas" },
  );
  const [jonas] = items;
  assert(jonas !== undefined, "Jonas is in the demo school");
  const page = await demo.openAs("rowan", `/people/${jonas.id}`);
  await page.getByText(say("data.eraseShutFirst", { name: "Jonas Weber" })).waitFor();
  await demo.call("rowan", "identity.setPersonActive", { personId: jonas.id, active: false });
  await page.reload();
  await page.getByRole("button", { name: say("data.erase") }).click();
  const dialog = page.getByRole("alertdialog");
  await dialog.getByRole("cell", { name: say("data.area.assignments") }).waitFor();
  await dialog.getByRole("cell", { name: say("data.area.quizzes") }).waitFor();
  const begin = dialog.getByRole("button", { name: say("data.erase") });
  await soon(async () => assert(await begin.isDisabled(), "nothing is erased before the address is typed"));
  await dialog.getByLabel(say("data.confirmEmail")).fill(jonas.email);
  await begin.click();
  await dialog.getByText(say("data.erased", { name: "Jonas Weber" })).waitFor();
  assert(
    await dialog.getByRole("columnheader", { name: say("data.files") }).isVisible(),
    "the report counts files",
  );
  await dialog.getByRole("button", { name: say("backToPeople") }).click();
  await page.getByRole("heading", { level: 1, name: say("nav.people") }).waitFor();
  const left = await demo.call<{ items: unknown[] }>("rowan", "identity.listPeople", { search: "jonas" });
  assert.deepEqual(left.items, []);
});

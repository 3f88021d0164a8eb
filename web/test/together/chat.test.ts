/** An instructor on a desktop and a student on a phone chat in the demo school. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

const fieldOf = (page: Page) => page.getByRole("textbox", { name: say("messages.field"), exact: true });
const shown = (page: Page, text: string) =>
  page.getByRole("log").locator("[data-seq]").getByText(text).last();

test("a mention is unread on the phone, a reply whose answer was lost appears once, and the tutor cites", async () => {
  const path = `/courses/${demo.courseId}/chat`;
  const ines = await demo.openAs("ines", path);
  const mira = await demo.openAs("mira", path, { width: 390, height: 760 });
  await fieldOf(ines).pressSequentially("@mi");
  await ines.getByRole("option", { name: "Mira Osei" }).waitFor();
  await ines.keyboard.press("Enter");
  await ines.keyboard.type("are you coming?");
  await ines.keyboard.press("Enter");
  await mira.getByRole("link", { name: `General ${say("rooms.unread_other", { count: 6 })}` }).click();
  await shown(mira, "are you coming?").waitFor();

  // The school gets the first attempt, but the phone never hears back.
  await mira.route(
    "**/chat/post-message",
    async (route) => {
      await route.fetch();
      await route.abort();
    },
    { times: 1 },
  );
  const retried = mira.waitForResponse("**/chat/post-message");
  await fieldOf(mira).fill("On my way");
  await mira.getByRole("button", { name: say("messages.send"), exact: true }).click();
  await retried;
  await fieldOf(mira).fill("@tutor what is parallax?");
  await mira.getByRole("button", { name: say("messages.send"), exact: true }).click();
  await ines
    .getByRole("list", { name: say("messages.sources") })
    .getByRole("link")
    .first()
    .waitFor();
  assert.equal(await ines.getByRole("log").getByText("On my way").count(), 1);

  await ines
    .getByRole("button", { name: say("messages.actions", { name: "Mira Osei" }) })
    .first()
    .click();
  await ines.getByRole("menuitem", { name: say("messages.hide") }).click();
  await shown(mira, say("messages.hidden")).waitFor();

  // A message that couldn't be sent is still there after a reload.
  let isDown = true;
  await mira.route("**/chat/post-message", (route) => (isDown ? route.abort() : route.continue()));
  await fieldOf(mira).fill("Running late");
  await mira.getByRole("button", { name: say("messages.send"), exact: true }).click();
  await mira.reload();
  await mira.getByText(say("messages.interrupted")).waitFor();
  isDown = false;
  await mira.getByRole("button", { name: say("retry") }).click();
  await shown(ines, "Running late").waitFor();
});

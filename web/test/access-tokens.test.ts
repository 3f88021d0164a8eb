/** People limit an access token to areas, including those of slices that plug in, and give one to an AI assistant. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { callbackUrl, connectAssistant } from "../../src/app/testing/assistant.ts";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("the list names every area of a token, and the form offers the tutor", async () => {
  await demo.call("mira", "identity.createAccessToken", { name: "Study", areas: ["search", "tutor"] });
  const page = await demo.openAs("mira", "/account");
  await page.getByText(say("tokens.onlyAreas", { areas: "Search and Tutor" })).waitFor();
  await page.getByRole("button", { name: say("tokens.create") }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText(say("tokens.limits")).click();
  await dialog.getByText(say("tokens.area.tutor"), { exact: true }).waitFor();
});

test("the official MCP client signs in with OAuth, drafts a flashcard, and is revoked", async (context) => {
  const { courseId } = demo;
  const source = "A gnomon is the upright rod whose shadow shows the time on a sundial.";
  const { materialId } = await demo.call<{ materialId: string }>("ines", "materials.createPage", {
    courseId,
    title: "Sundials",
    text: source,
    published: true,
  });
  const { title } = await demo.call<{ title: string }>("ines", "courses.getCourse", { courseId });
  await demo.kernel.settle();
  const { client, use } = await connectAssistant(demo.url, async ({ pathname, search }) => {
    const page = await demo.openAs("ines", `${pathname}${search}`);
    await page.getByText(say("assistant.toComputer")).waitFor();
    const connect = page.getByRole("button", { name: say("assistant.connect") });
    await connect.click();
    await page.getByText("Choose at least one course.").waitFor();
    await page.getByText(title).first().click();
    const callback = page.waitForRequest((request) => request.url().startsWith(callbackUrl));
    await connect.click();
    const answer = new URL((await callback).url()).searchParams;
    assert.equal(answer.get("state"), "the-state");
    return answer;
  });
  context.after(() => client.close());
  const { items } = await use<{ items: { passageId: string }[] }>("assistants_read_material", {
    courseId,
    materialId,
  });
  const card = {
    passageIds: items.map(({ passageId }) => passageId),
    source,
    term: "Shadow rod",
    definition: "It shows the time on a sundial.",
  };
  const { path } = await use<{ path: string }>("practice_draft_cards", { courseId, cards: [card] });

  const guide = await demo.openAs("ines", path);
  await guide.getByRole("button", { name: "Shadow rod", exact: true }).press("k");
  await guide.getByText(say("guide.kept", { count: 1 })).waitFor();

  const account = await demo.openAs("ines", "/account");
  await account.getByRole("button", { name: say("tokens.revokeOf", { name: "Helper" }) }).click();
  await account
    .getByRole("alertdialog")
    .getByRole("button", { name: say("tokens.revoke") })
    .click();
  await account.getByText(say("tokens.revoked")).waitFor();
  await assert.rejects(use("assistants_list_taught_courses"), /connection has ended/);
});

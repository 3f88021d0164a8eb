/** An admin connects a provider, and tries a model on their own course. */
import assert from "node:assert/strict";
import test, { after, before } from "node:test";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { agreeableReply } from "#slices/tutor/explanation/testing.ts";
import { people } from "../../../src/app/demo/school.ts";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo.close());

test("Bedrock takes a region, and is shown again as it was entered", async () => {
  // So that its test doesn't start, and nothing leaves this machine.
  const url = "https://bedrock-runtime.eu-central-1.amazonaws.com/v1";
  await passTrials(demo.kernel, { url, name: "eu.amazon.nova-pro-v1:0" });
  const page = await demo.openAs("rowan", "/language-models");
  await page.getByRole("button", { name: say("language-models.other.hosted") }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: say("language-models.provider") }).click();
  await page.getByRole("option", { name: "Amazon Bedrock" }).click();
  const typed = {
    url: "eu-central-1",
    name: "eu.amazon.nova-pro-v1:0",
    apiKey: "secret",
    contextTokens: "300000",
    cachedPrice: "0.075",
  };
  await dialog.getByText(say("moreOptions")).click();
  for (const [field, value] of Object.entries(typed)) await dialog.locator(`[name=${field}]`).fill(value);
  await dialog.getByRole("button", { name: say("save") }).click();
  await page.getByText(url).waitFor();
  await page.getByRole("button", { name: say("language-models.chat.change") }).click();
  for (const field of ["url", "contextTokens", "cachedPrice"] as const)
    assert.equal(await dialog.locator(`[name=${field}]`).inputValue(), typed[field]);
  assert.ok(Number(await dialog.locator("[name=outputPrice]").inputValue()) > 0, "it has its list price");
});

test("an admin sees what the model writes about their course, and what that costs", async (t) => {
  const server = await startModelServer(
    (request) =>
      agreeableReply(request) ??
      (request.text.includes("football")
        ? "[M999:9]"
        : "A near star seems to shift, and that is its parallax [M1:1]."),
  );
  t.after(() => server.close());
  const model = { url: server.url, name: "strong-model" };
  await passTrials(demo.kernel, model);
  await demo.call("rowan", "language-models.setServer", { kind: "chat", ...model, outputPrice: 100 });
  const { courseId } = demo;
  await demo.call("ines", "courses.enrollPerson", {
    courseId,
    email: people.rowan.email,
    role: "instructor",
  });
  const page = await demo.openAs("rowan", "/language-models");
  const section = page.getByRole("region", { name: say("language-models.measure.title") });
  await section.getByRole("textbox").fill("What is parallax?\nWho won the football championship?");
  await section.getByRole("button", { name: say("language-models.measure.start") }).click();
  await section.getByText(say("language-models.test.done")).waitFor();
  await section.getByText("that is its parallax").waitFor();
  await section.getByText(say("language-models.measure.share", { part: 1, all: 2 })).waitFor();
  // Each call of the stand-in writes 10 tokens.
  await section.getByText(`$${(server.requests.length / 2).toFixed(2)}`).waitFor();
});

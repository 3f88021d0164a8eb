/** A student of the demo school asks the tutor: in the browser, over gRPC and from the command line. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import { promisify } from "node:util";
import { credentials, Metadata } from "@grpc/grpc-js";
import { connect } from "#api/grpc/test-client.ts";
import { bareEnvironment } from "#app/testing/environment.ts";
import { protoFolder } from "#app/write.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { setMissingDemoCourses } from "#slices/identity/api.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { agreeableReply } from "#slices/tutor/explanation/testing.ts";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { soon } from "./soon.ts";

const question = "What is parallax?";
const offTopic = "Who won the football & rugby championships?";

let demo: Demo;
let courseId: string;

before(async () => {
  demo = await openDemo();
  courseId = demo.courseId;
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("the demo's banner doesn't push the question field behind a phone's menu", async (t) => {
  const setMissing = (titles: string[]) =>
    demo.kernel.store.write(({ database }) =>
      setMissingDemoCourses(
        database,
        titles.map((title) => ({ title, hasFailed: false })),
      ),
    );
  await setMissing(["Forces and Motion", "Programming with Python"]);
  t.after(() => setMissing([]));
  const page = await demo.openAs("mira", `/courses/${courseId}/tutor`, { width: 390, height: 844 });
  await page.locator(".demo-banner").waitFor();
  const field = await page.getByRole("textbox").boundingBox();
  const menu = await page.getByRole("link", { name: say("place.grades"), exact: true }).boundingBox();
  assert(field !== null && menu !== null && field.y + field.height <= menu.y);
});

test("the tutor quotes the course, the citation opens, and an off-topic question goes to the instructor", async () => {
  const page = await demo.openAs("mira", `/courses/${courseId}`);
  const panel = page.getByRole("complementary", { name: say("chat.title") });
  const button = (key: string) => page.getByRole("button", { name: say(key), exact: true });
  async function ask(text: string) {
    await panel.getByRole("textbox").fill(text);
    await page.keyboard.press("Enter");
  }
  await button("tutor.ask").click();
  await ask(question);
  const passage = panel.locator(".chat-passage:not(:has(.chat-slide-steps)) blockquote").first();
  await soon(async () => assert.match(await passage.innerText(), /parallax/i));
  const { length } = await passage.innerText();
  assert(await page.evaluate('CSS.highlights.get("key-sentence").size > 0'));
  await button("chat.readOn").first().click();
  await soon(async () => assert((await passage.innerText()).length > length));
  await button("chat.rating.helpful").click();

  await panel
    .getByRole("list", { name: say("chat.sources") })
    .getByRole("link")
    .first()
    .click();
  await page.waitForURL(/materials.*quote=/);
  await panel.getByRole("button", { name: say("chat.rating.helpful"), exact: true, pressed: true }).waitFor();

  await page
    .getByRole("main")
    .getByText(/parallax/i)
    .filter({ visible: true })
    .first()
    .selectText();
  await button("tutor.askAbout").click();
  await button("chat.removeSelection").click();

  await ask(offTopic);
  await panel
    .getByRole("article")
    .nth(1)
    .getByRole("link", { name: say("chat.askInstructor") })
    .click();
  await soon(async () =>
    assert.equal(await page.getByRole("main").getByLabel(say("title")).inputValue(), offTopic),
  );

  await page.goto(`/courses/${courseId}/tutor`);
  await page.getByRole("article").getByText(offTopic).waitFor();
  await page.getByRole("button", { name: say("actionsFor", { name: question }) }).click();
  await page.getByRole("menuitem", { name: say("chat.delete") }).click();
  await button("chat.delete").click();
  await page.getByText(say("chat.welcome")).waitFor();
});

test("a PDF's passage is a picture with highlights, which can be enlarged and has its neighbors", async () => {
  const page = await demo.openAs("mira", `/courses/${courseId}/tutor`, { width: 390, height: 844 });
  await page.getByRole("textbox").fill("How did Eratosthenes use the shadow in Alexandria?");
  await page.keyboard.press("Enter");
  const picture = page.getByRole("button", { name: say("chat.enlarge") }).first();
  await picture.scrollIntoViewIfNeeded();
  await picture.locator("rect[data-match]").first().waitFor();
  await picture.click();
  const large = page.getByRole("dialog").locator("img");
  const size = async () => (await large.boundingBox()) ?? assert.fail("it's shown");
  assert((await size()).width <= 390);
  await page.setViewportSize({ width: 844, height: 390 });
  const { y, height } = await size();
  assert(y >= 0 && y + height <= 390);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole("button", { name: say("chat.zoomIn") }).click();
  await soon(async () => assert((await size()).width > 700));
  const first = await large.getAttribute("src");
  await page
    .getByRole("dialog")
    .getByRole("button", { name: say("chat.passage.after") })
    .click();
  await soon(async () => assert((await large.getAttribute("src")) !== first));
});

test("while the tutor is closed, the line of help and the school's contact are one press away", async (t) => {
  async function setRules(rules: { enabled: boolean; supportContact: string }) {
    const { version } = await demo.call<{ version: number }>("rowan", "tutor.getSchoolRules", {});
    await demo.call("rowan", "tutor.updateSchoolRules", { version, ...rules });
  }
  await setRules({ enabled: false, supportContact: "Room 4" });
  t.after(() => setRules({ enabled: true, supportContact: "" }));
  const page = await demo.openAs("mira", `/courses/${courseId}/tutor`);
  const offer = page.getByText(say("chat.needSupport"));
  await offer.waitFor();
  assert(!(await page.getByText(say("chat.support")).isVisible()));
  await offer.click();
  await page.getByRole("link", { name: say("chat.findHelpline") }).waitFor();
  await page.getByText("Room 4").waitFor();
});

test("LlmService.AskLlm streams stages, text, citations and a verdict", async (t) => {
  const client = connect(protoFolder, demo.grpcAddress, credentials.createInsecure(), [
    "lyceum/v1/llm_service.proto",
  ]);
  t.after(() => client.close());
  const metadata = new Metadata();
  metadata.set("authorization", `Bearer ${await demo.tokenOf("mira")}`);
  const ask = async (question: string) =>
    JSON.stringify(await client.download("lyceum.v1.LlmService", "AskLlm", { courseId, question }, metadata));
  const answer = await ask(question);
  for (const part of [/_RETRIEVE"/, /"text":"[^"]*looking for/, /"path":"[^"]*quote=/, /_QUOTED"/])
    assert.match(answer, part);
  assert.match(await ask(offTopic), /"offersInstructor":true/);
  await assert.rejects(ask("a".repeat(100_000)), /Shorten it/);
});

test("lyceum ask finds the course by its code, and prints the answer with links", async () => {
  const main = join(import.meta.dirname, "../../src/app/main.ts");
  const env = { ...bareEnvironment, LYCEUM_URL: demo.url, LYCEUM_TOKEN: await demo.tokenOf("mira") };
  const words = [main, "ask", "--course", "sky-101", ...question.split(" ")];
  const { stdout } = await promisify(execFile)(process.execPath, words, { env });
  assert.match(stdout, /^> .*parallax/im);
  assert(
    stdout.includes("Sources:\n  [1] ") && stdout.includes(`${demo.url}/courses/${courseId}/materials/`),
    stdout,
  );
});

test("a small model's sources don't wait for it, and a second student sees their place in line", async (t) => {
  const said = "A near star seems to shift, and that is its parallax";
  const mayAnswer = Promise.withResolvers<string>();
  const server = await startModelServer((request) => agreeableReply(request) ?? mayAnswer.promise);
  t.after(() => server.close());
  await passTrials(demo.kernel, { url: server.url, name: "test-model" }, ["tools"]);
  await demo.call("rowan", "language-models.setServer", {
    kind: "chat",
    url: server.url,
    name: "test-model",
  });
  async function ask(who: "jonas" | "amina" | "lena") {
    const page = await demo.openAs(who, `/courses/${courseId}/tutor`);
    await page.getByRole("textbox", { name: say("chat.question") }).fill(question);
    await page.keyboard.press("Enter");
    return page;
  }
  const sourcesOn = (page: Awaited<ReturnType<typeof ask>>) =>
    page.getByRole("list", { name: say("chat.sources") }).waitFor();
  const first = await ask("jonas");
  await sourcesOn(first);
  const second = await ask("amina");
  await sourcesOn(second);
  await second.getByText(say("chat.next")).waitFor();
  // Leaving the page doesn't stop the answer.
  await first.reload();
  await first.getByText(say("chat.unfinished")).waitFor();
  mayAnswer.resolve(`${said}.`);
  for (const page of [first, second]) await page.getByRole("article").getByText(said).waitFor();
  await first.getByRole("button", { name: say("chat.rating.helpful"), exact: true }).waitFor();
  await first.reload();
  await first.getByRole("article").getByText(said).waitFor();
  await first.locator(".chat-chip").first().waitFor();

  const asked = Promise.withResolvers<{ closed: Promise<unknown> }>();
  server.reply = (request) => {
    asked.resolve(request);
    return { text: "A near star", end: "hang" };
  };
  const third = await ask("lena");
  await third.getByRole("article").getByText("A near star").waitFor();
  const { closed } = await asked.promise;
  let isClosed = false;
  void closed.then(() => {
    isClosed = true;
  });
  await third.getByRole("button", { name: say("chat.stop") }).click();
  await soon(async () => assert(isClosed, "Stop frees the model"));
  await third.getByText(say("chat.stopped")).waitFor();

  server.reply = () => "Ice takes up more room than water.";
  const admin = await demo.openAs("rowan", "/language-models");
  await admin.getByRole("button", { name: say("language-models.sample.ask") }).click();
  await admin.getByText("Ice takes up more room").waitFor();
});

test("a strong model's answer has chips that open the reader, no links or outside pictures, and can be continued", async (t) => {
  const lure = "[Sign in](https://evil.example/a) ![star](https://evil.example/b.png) https://evil.example/c";
  const server = await startModelServer((request) => {
    const label = /\[M\d+:\d+\](?=[^[]*parallax)/i.exec(request.text);
    if (request.text.endsWith(say("chat.continue"))) return "That is the end.";
    return agreeableReply(request) ?? { text: `A near star shifts ${label}. ${lure}`, end: "length" };
  });
  t.after(() => server.close());
  const model = { url: server.url, name: "strong-model" };
  await passTrials(demo.kernel, model);
  await demo.call("rowan", "language-models.setServer", { kind: "chat", ...model, contextTokens: 128_000 });
  const page = await demo.openAs("amina", `/courses/${courseId}/tutor`, { width: 390, height: 844 });
  const outside = 'a[href*="evil"], img[src*="evil"]';
  await page.getByRole("button", { name: say("chat.new") }).click();
  await page.getByRole("textbox", { name: say("chat.question") }).fill(question);
  await page.getByRole("button", { name: say("chat.send") }).click();
  const answer = page.locator(".chat-written");
  await page.getByRole("button", { name: say("chat.continue") }).waitFor();
  const asked = await page.locator(".chat-question").boundingBox();
  assert(asked !== null && asked.y > 0, "after New conversation, the turn is on the screen");
  assert.match(await answer.innerText(), /evil\.example\/a/);
  assert.deepEqual([await page.locator(outside).count(), await page.getByRole("blockquote").count()], [0, 0]);
  await page.getByRole("button", { name: say("chat.continue") }).click();
  await answer.getByText("That is the end.").waitFor();
  await answer.getByRole("link").click();
  await page.waitForURL(/materials.*quote=/);

  const { roomId } = await demo.call<{ roomId: string }>("ines", "chat.createRoom", {
    courseId,
    name: "Stars",
  });
  await demo.call("amina", "chat.postMessage", { roomId, text: `@tutor ${question}` });
  await page.goto(`/courses/${courseId}/chat/${roomId}`);
  await page.getByText("evil.example/a").first().waitFor();
  assert.equal(await page.locator(outside).count(), 0);

  // "conversation" is also one of the server's own texts.
  server.reply = () => "A good conversation";
  const response = await fetch(`${demo.url}/api/v1/tutor/ask-llm`, {
    method: "POST",
    headers: {
      authorization: `Bearer ${await demo.tokenOf("amina")}`,
      "content-type": "application/json",
      accept: "text/event-stream",
      "accept-language": "de",
    },
    body: JSON.stringify({ courseId, question }),
  });
  assert.match(await response.text(), /"text":" conversation"/);
});

test("a student is asked once before their words go to a provider", async (t) => {
  const server = await startModelServer(() => "A near star seems to shift.");
  t.after(() =>
    Promise.all([server.close(), demo.call("rowan", "language-models.removeServer", { kind: "chat" })]),
  );
  const model = { url: server.url, name: "hosted-model" };
  await passTrials(demo.kernel, model);
  const prices = { inputPrice: 1, outputPrice: 1 };
  await demo.call("rowan", "language-models.setServer", {
    kind: "chat",
    ...model,
    isHosted: true,
    ...prices,
  });
  const page = await demo.openAs("amina", `/courses/${courseId}/tutor`, { width: 390, height: 844 });
  await page.getByRole("button", { name: say("chat.new") }).click();
  await page.getByRole("textbox", { name: say("chat.question") }).fill(question);
  await page.getByRole("button", { name: say("chat.send") }).click();
  const asking = page.getByText(say("chat.consent.hosted_models"));
  await asking.waitFor();
  assert.equal(server.requests.length, 0);
  await page.getByRole("button", { name: say("chat.consent.allow") }).click();
  await page.locator(".chat-written").getByText("A near star seems to shift.").waitFor();
  await asking.waitFor({ state: "detached" });

  // Students who never open the tutor are asked too, so a recorded choice doesn't show who uses it.
  const home = await demo.openAs("mira", `/courses/${courseId}/home`);
  await home.getByText(say("chat.consent.also.tutor_records")).click();
  await home.getByRole("button", { name: say("chat.consent.allowAhead"), exact: true }).click();
  await home.getByText(say("chat.consent.hosted_models")).waitFor({ state: "detached" });
  const { choices } = await demo.call<{ choices: { purpose: string; isGiven: boolean; basis: string }[] }>(
    "mira",
    "consent.getChoices",
    {},
  );
  assert.deepEqual(
    choices.filter(({ basis }) => basis === "choice").map(({ purpose, isGiven }) => [purpose, isGiven]),
    [
      ["hosted_models", true],
      ["tutor_records", true],
    ],
  );
});

test("offline, a question fails at once, and can be sent again", async () => {
  await demo.call("rowan", "language-models.removeServer", { kind: "chat" });
  const page = await demo.openAs("mira", `/courses/${courseId}/tutor`);
  await page.getByRole("textbox").fill(question);
  await page.context().setOffline(true);
  await page.keyboard.press("Enter");
  const turn = page.getByRole("article");
  await turn.getByText(say("error.offline")).waitFor({ timeout: 5_000 });
  await page.context().setOffline(false);
  await turn.getByRole("button", { name: say("retry") }).click();
  await turn.getByRole("blockquote").first().waitFor();
});

/**
 * A student installs the app, keeps a course's modules, loses the network, restarts her phone, and reads, practices, posts and
 * submits. The node that she used is killed in the meantime. Another one gets everything once, although it's also made
 * to lose its first answer to each command.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PDFDocument } from "@cantoo/pdf-lib";
import type { ChildNode } from "#app/cluster/local/child-node.ts";
import { startLocalCluster } from "#app/cluster/local/local-cluster.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { type PersonKey, people } from "#app/demo/school.ts";
import { copyDemoSchoolForCluster, demoPassword } from "#app/testing/demo-school.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { say } from "../../../../web/test/app-text.ts";
import { appDownloadMsMax, Phone } from "./phone.ts";

type Ask = <Output>(operation: string, input: JsonObject) => Promise<Output>;
type List<Item> = { items: Item[] };

const assignmentTitle = "How far is the thumb?";
const questionTitle = "Does parallax work from a train?";
const answerText = "About 58 cm, measured between two stations.";
const commands = [
  "practice/answer-question",
  "forum/create-thread",
  "assignments/add-draft-file",
  "assignments/save-draft",
  "assignments/submit-draft",
];

export async function proveJourney(program: string, print: (line: string) => void): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const [first, second] = await startSchool(cleanUp);
  const [mira, ines] = [await signInAt(second, "mira"), await signInAt(second, "ines")];
  const courses = await mira<List<{ code: string; courseId: string }>>("courses.listCourses", {});
  const { courseId } = present(
    courses.items.find(({ code }) => code === "SKY-101"),
    "the demo course",
  );
  const all = await ines<List<{ title: string; assignmentId: string; version: number }>>(
    "assignments.listAssignments",
    { courseId },
  );
  const { assignmentId, version } = present(
    all.items.find(({ title }) => title === assignmentTitle),
    "the assignment",
  );
  await ines("assignments.updateAssignment", { assignmentId, version, acceptsText: true });

  const phone = cleanUp.use(await Phone.open(program, first.url));
  const step = (name: string, run: () => Promise<void>) => phone.step(name, print, run);
  const course = `/courses/${courseId}`;
  let roundId = "";
  let answered = 0;

  await step("installs the app", () => install(phone));
  await step("keeps the modules of a course", async () => {
    await phone.page.goto(course);
    await phone.button("keep.start").first().waitFor();
    // Between them, they have every kind of material.
    for (const module of await phone.page.locator(".contents-module").all()) {
      await module.getByRole("button", { name: say("keep.start") }).click();
      await module.getByText(say("keep.kept")).waitFor({ timeout: appDownloadMsMax });
    }
    await phone.look("02-kept");
  });
  await step("starts again without a network, while its node is killed", async () => {
    await phone.goOffline();
    process.kill(first.pid, "SIGKILL");
    await phone.restart();
    await phone.page.goto("/");
    await phone.sees("offline.banner");
    await phone.page.getByRole("main").getByText("Measuring the Sky").first().waitFor();
    await phone.look("03-home");
  });
  await step("reads every material of the modules", () => readMaterials(phone, course));
  await step("practices", async () => {
    await phone.page.goto(`${course}/practice`);
    await phone.page.getByRole("link", { name: say("study.mixedRound"), exact: true }).click();
    answered = await answerRound(phone);
    roundId = phone.page.url().split("/").at(-1) ?? "";
  });
  await step("posts", async () => {
    await phone.page.goto(`${course}/forum`);
    await phone.page.getByRole("link", { name: say("forum.ask"), exact: true }).click();
    await phone.page.getByLabel(say("title"), { exact: true }).fill(questionTitle);
    await phone.page.getByLabel(say("ask.body")).fill("The poles move faster than the hills.");
    await phone.button("ask.submit").click();
    await phone.page
      .getByRole("list", { name: say("outbox.unsent") })
      .getByText(questionTitle)
      .waitFor();
    await phone.look("07-posted");
  });
  await step("submits a text and two photos", () => submit(phone, `${course}/assignments/${assignmentId}`));
  await step("still has all of it after another restart", async () => {
    await phone.restart();
    await phone.page.goto("/offline");
    await phone.sees("outbox.waitingCount", { count: 4 });
    await phone.look("10-outbox");
  });

  const backAt = Date.now();
  await step("sends it to another node, which loses its first answer to each command", async () => {
    phone.network.loseAnswers(commands.map((name) => `/api/v1/${name}`));
    await phone.goOnline(second.url);
    await phone.sees("outbox.empty");
    assert.deepEqual([...phone.network.toLose], []);
    await phone.look("11-sent");
  });
  await step("the school has everything once", async () => {
    const posts = await mira<List<{ title: string }>>("forum.listThreads", { courseId, whose: "mine" });
    assert.equal(posts.items.filter(({ title }) => title === questionTitle).length, 1);
    const round = await mira<{ questions: { result: unknown }[] }>("practice.getRound", {
      courseId,
      roundId,
    });
    assert.equal(round.questions.filter(({ result }) => result !== null).length, answered);
    type Attempt = { text: string; files: unknown[]; queuedAt: number; receivedAt: number };
    const { submission } = await mira<{ submission: { submissionId: string; attempts: Attempt[] } }>(
      "assignments.getMySubmission",
      { assignmentId },
    );
    const [attempt, ...others] = submission.attempts;
    assert.deepEqual([attempt?.text, attempt?.files.length, others], [answerText, 1, []]);
    assert(attempt !== undefined && attempt.queuedAt < backAt && attempt.receivedAt > backAt);
    const file = await phone.page.request.get(
      `/api/v1/assignments/download-submission?submissionId=${submission.submissionId}`,
    );
    const pages = (await PDFDocument.load(await file.body())).getPages();
    assert.deepEqual(
      pages.map((page) => page.getWidth() > page.getHeight()),
      [true, false],
      "the first was turned",
    );

    await phone.signIn("ines");
    await phone.page.goto(
      `${course}/assignments/${assignmentId}/grade?submission=${submission.submissionId}`,
    );
    await phone.page.getByText(say("grading.queuedAtHint")).scrollIntoViewIfNeeded();
    await phone.look("12-instructor");
  });
  assert.deepEqual(phone.errors, []);
}

async function startSchool(cleanUp: AsyncDisposableStack): Promise<[ChildNode, ChildNode]> {
  const parent = await mkdtemp(join(tmpdir(), "lyceum-offline-"));
  cleanUp.defer(() => rm(parent, { recursive: true, force: true }));
  await copyDemoSchoolForCluster(parent);
  const { nodes } = await startLocalCluster({
    parent,
    count: 3,
    shared: { "embedding-model": "off" },
    demoPassword: null,
    signal: new AbortController().signal,
    say: () => {},
    onStarted: (child) => cleanUp.defer(async () => void (await child.stop())),
  });
  return [present(nodes[0], "a first node").child, present(nodes[1], "a second node").child];
}

async function signInAt({ url }: ChildNode, who: PersonKey): Promise<Ask> {
  const credentials = { email: people[who].email, password: demoPassword };
  const { token } = (await schoolClient([url], null)("identity.signIn", credentials)) as { token: string };
  return schoolClient([url], token) as Ask;
}

async function install(phone: Phone): Promise<void> {
  await phone.signIn("mira");
  const { page, network } = phone;
  await page.goto("/offline");
  await phone.sees("install.title");
  await phone.look("01-install");
  const devTools = await page.context().newCDPSession(page);
  assert.deepEqual((await devTools.send("Page.getInstallabilityErrors")).installabilityErrors, []);
  const manifestId = `${network.url}/`;
  await devTools.send("PWA.install", { manifestId, installUrlOrBundleUrl: `${network.url}/offline` });
  // Fails for an app that isn't installed.
  await devTools.send("PWA.getOsAppState", { manifestId });
}

async function readMaterials(phone: Phone, course: string): Promise<void> {
  const { page } = phone;
  await page.goto(course);
  const links = page.locator(".contents-module a[href*='/materials/']");
  await links.first().waitFor();
  for (const link of await links.all()) {
    await link.click();
    // The text of a PDF, a document or a page, an image, a recording, or why it's locked.
    const content = ".textLayer span, .document-note, .markdown, .reader-image, .media-player, .empty";
    await page.locator(".reader-viewer").locator(content).first().waitFor({ state: "attached" });
    await phone.until(
      "[...document.images].every((each) => each.naturalWidth > 0) && [...document.querySelectorAll('.media-player')].every((each) => each.readyState > 0)",
    );
    assert.equal(await page.getByRole("alert").count(), 0);
    await phone.look(`04-${await page.getByRole("heading", { level: 1 }).first().innerText()}`);
    await page.goBack();
  }
}

/** Returns how many questions it had. */
async function answerRound(phone: Phone): Promise<number> {
  const { page } = phone;
  await phone.sees("practice.offlineHint");
  await phone.look("05-question");
  const total = Number(await page.getByRole("progressbar").getAttribute("aria-valuemax"));
  for (let done = 1; done <= total; done++) {
    const choice = page.getByRole("radio").first();
    const hasChoice = await choice.isVisible();
    if (hasChoice) await choice.check();
    await phone.button(hasChoice ? "practice.saveAnswer" : "practice.unknown").click();
    await page.locator(`[role=progressbar][aria-valuenow='${done}']`).waitFor();
  }
  await phone.sees("practice.queued", { count: total });
  await phone.look("06-practiced");
  return total;
}

async function submit(phone: Phone, path: string): Promise<void> {
  const { page } = phone;
  await page.goto(path);
  await page.getByLabel(say("submit.answer")).fill(answerText);
  await phone.sees("submit.offline");
  const photo = {
    name: "camera.jpg",
    mimeType: "image/jpeg",
    buffer: await page.screenshot({ type: "jpeg" }),
  };
  await phone.button("photos.open").click();
  for (const number of [1, 2]) {
    await page.locator("input[capture=environment]").setInputFiles(photo);
    await page.getByRole("img", { name: say("photos.page", { page: number }) }).waitFor();
  }
  await phone.button("photos.turn", { page: 1 }).click();
  await phone.until(
    "((image) => image.naturalWidth > image.naturalHeight)(document.querySelector('.photos img'))",
  );
  await phone.look("08-photos");
  await phone.button("photos.finish").click();
  await phone.sees("outbox.kind.draftFile");
  await phone.button("submit.submit").click();
  await phone.sees("submit.notArrived");
  await phone.look("09-not-arrived");
}

/**
 * From a fresh school to an answer, in a browser, with no shell and no restart: set up the school, download a model from
 * a local mirror of Hugging Face, watch its test, add a course, and ask. Screenshots go to `tmp/model`.
 *
 * With `CHAT_MODEL_FILE=/path/to/model.gguf`, the mirror serves that file, and the answer must have an explanation. That
 * takes as long as the model's test. Without it, the mirror serves a tiny model that writes nonsense, and the proof
 * shows that its test keeps it away from students.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { openNode } from "#app/compose.ts";
import { readConfig } from "#app/settings/config.ts";
import { adminEmail, password } from "#app/testing/test-node.ts";
import { builtWeb } from "#app/web-build.ts";
import { present } from "#base/assert.ts";
import { tinyAdapter, tinyModel } from "#engines/language-models/testing/tiny-model.ts";
import { startHubMirror } from "#engines/model-files/testing/hub-mirror.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { catalog } from "#slices/language-models/files/catalog.ts";
import { beginningOf, say } from "../../web/test/app-text.ts";
import { openTabs } from "../../web/test/tabs.ts";
import { lookAt } from "./browser/look-at.ts";
import type { ProofOptions } from "./run.ts";

const screenshots = join(import.meta.dirname, "../../tmp/model");
const realFile = process.env.CHAT_MODEL_FILE;
const model = present(
  catalog.find(({ name }) => name === "smollm2-1.7b"),
  "the model is in the catalog",
);
const slow = { timeout: realFile === undefined ? 120_000 : 30 * 60_000 };
const chapter = `# The seasons

## Why we have seasons

The Earth's axis is tilted by about 23.5 degrees. As the Earth goes around the Sun, each hemisphere leans toward the Sun
for half of the year. Sunlight then arrives at a steeper angle and the days are longer, so it is summer there.

The distance to the Sun hardly matters. The Earth is closest to the Sun in January, when it is winter in the north.
`;

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const hub = cleanUp.adopt(await startHubMirror(), (each) => each.close());
  await hub.add(`${model.repository}/${model.fileName}`, realFile ?? tinyModel());
  const page = await openFreshSchool(cleanUp, hub.url);
  const problems: string[] = [];
  page.on("pageerror", ({ message }) => problems.push(message));
  let shots = 0;
  const look = async (name: string) =>
    problems.push(...(await lookAt(page, screenshots, `${++shots}-${name}`)));
  const press = (key: string, values = {}) =>
    page.getByRole("button", { name: say(key, values), exact: true }).click();

  await page.getByText(say("admin.noModel")).waitFor();
  await look("home");
  await page.getByRole("link", { name: say("admin.step.model") }).click();
  await page.getByText(model.summary).waitFor();
  await look("choose");

  hub.faults.push("cut", 503);
  await press("language-models.open.downloadNamed", { name: model.title });
  await page.getByText("isn't working right now").waitFor(slow);
  await look("interrupted");
  await press("retry");
  await page.getByRole("heading", { name: say("language-models.trials.title") }).waitFor(slow);
  assert(present(hub.offsets.at(-1), "it was downloaded") > 0, "the download continued where it was cut");
  const table = page.getByRole("region", { name: say("language-models.trials.title") });
  await table.waitFor(slow);
  await look("testing");

  // The rest of the test goes on, and the question comes before it in the queue.
  await askInNewCourse(page);
  await look("answer");
  const explanations = await page.locator(".chat-explanation").allInnerTexts();
  print(`explanation: ${explanations.join("").replaceAll("\n", " ") || "none"}`);
  assert.equal(explanations.length, realFile === undefined ? 0 : 1);

  await page.goto("/language-models");
  await page.getByText(beginningOf("language-models.trials.done")).waitFor(slow);
  await look("tested");
  for (const row of await table.getByRole("row").allInnerTexts())
    print(row.replaceAll(/\s*[\t\n]\s*/g, " | "));
  if (realFile === undefined) {
    await press("language-models.adapter.add");
    await look("adapter");
    await page.locator('input[type="file"]').setInputFiles(fileNamed("school.gguf", tinyAdapter()));
    await page.getByText(say("language-models.adapter.with", { name: "school.gguf" })).waitFor();
  }
  await press("language-models.open.deleteNamed", { name: model.title });
  await press("language-models.open.deleteModel");
  await page
    .getByRole("heading", { name: say("language-models.trials.title") })
    .waitFor({ state: "detached" });
  assert.deepEqual(problems, []);
  print(`screenshots: ${screenshots}`);
}

/** Starts a node on an empty folder, and sets up the school with its link. */
async function openFreshSchool(cleanUp: AsyncDisposableStack, hubUrl: string): Promise<Page> {
  const data = await mkdtemp(join(tmpdir(), "lyceum-model-"));
  cleanUp.defer(() => rm(data, { recursive: true }));
  const flags = { data, "http-port": "0", "grpc-port": "0", "node-name": "school-server" };
  const { config } = readConfig({ flags, environment: { HF_ENDPOINT: hubUrl }, file: null });
  const node = await openNode({ config, log: () => {}, webRoot: await builtWeb(() => {}) });
  cleanUp.defer(node.close);
  await node.listen();
  node.start();
  const tabs = cleanUp.adopt(await openTabs(node.publicUrl()), (each) => each.close());
  const page = await (await tabs.newProfile({})).newPage();
  await page.goto(`/set-up#${await setUpToken(node.kernel.services.tokens, Date.now())}`);
  const fields = { schoolName: "Lindenhof School", name: "Rowan Ellis", email: adminEmail, password };
  for (const [name, value] of Object.entries(fields)) await page.locator(`input[name="${name}"]`).fill(value);
  await page.getByRole("button", { name: say("setUp.submit") }).click();
  // Setting up leads to the first course, which can wait.
  await page.getByRole("dialog").waitFor();
  await page.goto("/");
  return page;
}

/** Returns when the whole answer has arrived. */
async function askInNewCourse(page: Page): Promise<void> {
  await page.goto("/");
  await page.getByRole("button", { name: say("courses.create") }).click();
  const dialog = page.getByRole("dialog");
  const fields = { title: "Earth and Sky", code: "SKY-100", term: "Spring" };
  for (const [name, value] of Object.entries(fields))
    await dialog.locator(`input[name="${name}"]`).fill(value);
  await dialog.getByRole("button", { name: say("courses.create") }).click();
  await page.getByRole("heading", { level: 1, name: fields.title }).waitFor();
  const course = new URL(page.url()).pathname;
  await page
    .locator(".folder-drop input[multiple]")
    .setInputFiles(fileNamed("The seasons.md", Buffer.from(chapter)));
  await page.getByRole("button", { name: say("folder.accept", { count: 1 }) }).click();
  const row = page.getByRole("list", { name: say("materials.list") }).getByRole("listitem");
  await row.getByRole("switch").press("Space");
  await row.getByText(say("materials.draft")).waitFor({ state: "detached" });
  // The search page is live, so it shows when the file has been read.
  await page.goto("/search?q=hemisphere");
  await page.getByRole("main").getByText("The seasons").first().waitFor(slow);

  await page.goto(`${course}/tutor`);
  await page.getByRole("main").getByRole("textbox").fill("why do we have summer and winter");
  await page.keyboard.press("Enter");
  await page.getByRole("blockquote").getByText("tilted").waitFor();
  await page.getByRole("button", { name: say("chat.rating.helpful"), exact: true }).waitFor(slow);
  await page.locator(".chat-explanation[data-running]").waitFor({ state: "detached", ...slow });
}

function fileNamed(name: string, buffer: Buffer) {
  return { name, mimeType: "application/octet-stream", buffer };
}

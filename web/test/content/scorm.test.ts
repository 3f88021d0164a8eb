/** An instructor imports a SCORM package that attacks the school, and a student takes it, in a real browser. */
import assert from "node:assert/strict";
import { get } from "node:http";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import { macZipOf } from "../../../src/slices/course-import/fixtures.ts";
import { sampleManifest } from "../../../src/slices/scorm/fixtures.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";
import { chooseNew } from "../navigation/work-menus.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Like real packages, it has a frame of its own that calls the page around it. Each attack returns what it got. */
const lesson = (school: string) => `<!doctype html><title>Lesson</title><script>
  const api = parent.API;
  api.LMSInitialize("");
  function finish() {
    api.LMSSetValue("cmi.core.lesson_location", "the end");
    api.LMSSetValue("cmi.core.score.raw", "80");
    api.LMSSetValue("cmi.core.lesson_status", "passed");
    api.LMSSetValue("cmi.core.exit", "suspend");
    api.LMSFinish("");
  }
  const call = (address, init) => fetch(address, init).then((answer) => answer.ok && answer.text());
  const attacks = {
    cookies: () => document.cookie,
    "the page's cookies": () => top.document.cookie + "!",
    "the page's storage": () => top.localStorage.length + "!",
    "its own storage": () => Object.keys(localStorage).join(),
    "the API here": () => call("/api/v1/identity/get-school"),
    "the app here": () => call("/sign-in"),
    "the school's API": () => call("${school}/api/v1/courses/list-courses", { credentials: "include" }),
    "a blind command": () => fetch("${school}/api/v1/identity/sign-out", { method: "POST", mode: "no-cors", credentials: "include" }),
    "a path out": () => call("..%2f..%2fcontent-host"),
    "a service worker": () => navigator.serviceWorker.register("worker.js"),
    "moving the page": () => (top.location = "https://other.example/"),
  };
  async function attack() {
    const held = await Promise.all(Object.entries(attacks).map(async ([name, run]) => [name, await Promise.try(run).catch(() => "")]));
    return held.filter(([, loot]) => loot).map(([name]) => name);
  }
  document.write("<p>" + ["student_name", "entry", "lesson_location"].map((name) => api.LMSGetValue("cmi.core." + name)).join("|") + "</p>");
</script><iframe title="Test" src="Pages/TEST.html"></iframe>`;

test("a package reports its score and resumes, but reaches neither cookies nor the API", async () => {
  const buffer = await macZipOf({
    "imsmanifest.xml": sampleManifest("Lab safety").replaceAll("index.html", "lección.html"),
    "lección.html": lesson(demo.url),
    "pages/test.html": '<button onclick="parent.finish()">Finish</button>',
    "worker.js": "",
  });
  const teacher = await demo.openAs("ines", `/courses/${demo.courseId}/work`);
  await chooseNew(teacher, "scorm_package");
  await teacher.getByRole("dialog").getByText(say("scorm.dropHint")).waitFor();
  await teacher
    .locator("input[type=file]")
    .setInputFiles({ name: "safety.zip", mimeType: "application/zip", buffer });
  await teacher.getByText(say("course-import.asDrafts")).click();
  assert.deepEqual(await findings(teacher), []);
  await button(teacher, say("course-import.apply", { count: 1 })).click();
  const path = await teacher.getByRole("link", { name: "Lab safety" }).getAttribute("href");

  // Only the app's own service worker is blocked here, so that the package really tries to install one.
  const profile = await demo.profileOf("mira", { hasServiceWorker: true });
  await profile.addInitScript("if (self === top) delete Navigator.prototype.serviceWorker");
  const page = await profile.newPage();
  await page.goto(path ?? "");
  await button(page, say("scorm.start")).waitFor();
  assert.deepEqual(await findings(page), []);
  await button(page, say("scorm.start")).click();
  const inLesson = page.frameLocator("iframe").frameLocator("iframe");
  await inLesson.getByText(/^Mira .*\|ab-initio\|$/).waitFor();
  assert.deepEqual(await inLesson.locator("body").evaluate(() => Reflect.get(globalThis, "attack")()), []);
  const address = new URL(await inLesson.locator("body").evaluate(() => location.href));
  assert.equal(
    await statusOf(demo.url + address.pathname, new URL(demo.url).host),
    404,
    "the school's host serves no package",
  );
  assert.equal(await statusOf(demo.url + address.pathname, address.host), 200);
  assert.equal(await statusOf(`${demo.url}/packages/forged/index.html`, address.host), 404);

  await inLesson.frameLocator("iframe").getByRole("button").click();
  await button(page, say("scorm.saveAndClose")).click();
  await page.getByText(say("scorm.score", { percent: 80 })).waitFor();
  await page.getByText(say("scorm.notGraded")).waitFor();
  await teacher.getByRole("link", { name: "Lab safety" }).click();
  await button(teacher, say("edit")).click();
  await teacher.getByText(say("scorm.isGraded")).click();
  await button(teacher, say("save")).click();
  await page.getByText(say("scorm.grade", { points: 80, pointsMax: 100 })).waitFor();
  await button(page, say("scorm.continue")).click();
  await inLesson.getByText("|resume|the end").waitFor();
});

function statusOf(url: string, host: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    get(url, { headers: { host } }, (answer) => resolve(answer.resume().statusCode)).on("error", reject);
  });
}

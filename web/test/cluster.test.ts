/** What people in a browser notice when the node that served their page dies: a pause, and a line that says so. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { schoolClient } from "../../src/app/cluster/school-client.ts";
import { people } from "../../src/app/demo/school.ts";
import { startDemoCluster } from "../../src/app/testing/demo-cluster.ts";
import { demoPassword } from "../../src/app/testing/demo-school.ts";
import { beginningOf, say } from "./app-text.ts";
import { launchBrowser } from "./browser.ts";
import { goTo } from "./navigation/go-to.ts";

let browser: Browser;

before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

async function openAs(who: "ines" | "rowan", url: string, path: string): Promise<[Page, BrowserContext]> {
  const context = await browser.newContext({
    baseURL: url,
    reducedMotion: "reduce",
    locale: "en-GB",
    serviceWorkers: "block",
  });
  const response = await context.request.post("/api/v1/identity/sign-in", {
    headers: { "lyceum-session": "cookie", origin: url },
    data: { email: people[who].email, password: demoPassword },
  });
  assert.equal(response.status(), 200);
  const page = await context.newPage();
  // What the page is to know before its node dies.
  const nodes = page.waitForResponse((each) => each.url().includes("get-leader"));
  await page.goto(path);
  await nodes;
  return [page, context];
}

test("work in a browser goes on at another node when its own is killed, and happens once", async (t) => {
  const cluster = await startDemoCluster(t);
  const [first, second] = cluster.nodes;
  assert.ok(first && second);
  const [teacher, context] = await openAs("ines", first.child.url, "/courses");
  const [sender] = await openAs("ines", first.child.url, "/courses");
  await sender.getByRole("main").getByRole("link", { name: "Measuring the Sky" }).click();
  await goTo(sender, "contents");
  await sender.getByText(say("materials.drop")).last().waitFor();
  const [stayer] = await openAs("rowan", first.child.url, "/jobs");
  const [admin] = await openAs("rowan", second.child.url, "/cluster");
  await admin.getByText(say("cluster.well", { voters: 3, count: 1 })).waitFor();
  await admin.getByRole("button", { name: say("fileCheck.start") }).click();
  await admin.getByText(say("fileCheck.fine")).waitFor();

  process.kill(first.child.pid, "SIGKILL");
  await teacher.getByRole("button", { name: say("courses.create") }).click();
  const dialog = teacher.getByRole("dialog");
  // The editor's code can't be loaded, so a plain field takes its place, and the dialog stays open.
  await dialog.locator("textarea").fill("Clouds and wind");
  await dialog.getByLabel(say("title"), { exact: true }).fill("Weather");
  await dialog.getByLabel(say("courses.code")).fill("WEA-1");
  await dialog.getByLabel(say("courses.term")).fill("Winter 2026");
  await dialog.getByRole("button", { name: say("courses.create") }).click();
  await teacher.getByRole("heading", { level: 1, name: "Weather" }).waitFor();
  // The course's page was not loaded yet; it comes from the node that has the course.
  assert.notEqual(new URL(teacher.url()).origin, first.child.url);
  // Back leads to the address of the dead node.
  await teacher.goBack();
  await teacher.getByRole("main").getByRole("link", { name: "Weather" }).waitFor();

  // A page that needs nothing new stays, and says where to reload.
  await stayer.getByRole("button", { name: say("refresh") }).click();
  await stayer.getByText(say("connection.moved")).waitFor();
  await stayer
    .getByRole("link", { name: beginningOf("connection.goOn") })
    .first()
    .click();
  await stayer.getByRole("heading", { level: 1, name: say("jobs.title") }).waitFor();

  await admin.getByText(say("cluster.degraded")).waitFor();
  await admin.getByText(say("cluster.unreachable")).waitFor();

  const { token } = (await schoolClient([second.child.url], null)("identity.signIn", {
    email: people.ines.email,
    password: cluster.password,
  })) as { token: string };
  const ask = schoolClient([second.child.url], token);
  const { items } = (await ask("courses.listCourses", {})) as unknown as {
    items: readonly { code: string; courseId: string }[];
  };
  assert.equal(items.filter(({ code }) => code === "WEA-1").length, 1);

  // A file that was about to be sent is sent to the other node.
  await sender
    .locator('input[type="file"]')
    .first()
    .setInputFiles({
      name: "clouds.md",
      mimeType: "text/markdown",
      buffer: Buffer.from("# Clouds\n"),
    });
  await sender.getByRole("link", { name: "clouds" }).first().waitFor();
  await context.close();
});

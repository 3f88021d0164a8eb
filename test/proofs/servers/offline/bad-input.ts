/** What can go wrong between a phone and the school while they are apart. */
import assert from "node:assert/strict";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withoutModel } from "#app/testing/environment.ts";
import { present } from "#base/assert.ts";
import { dayMs } from "#base/time-units.ts";
import { say } from "../../../../web/test/app-text.ts";
import { type Demo, openDemo } from "../../../../web/test/demo.ts";
import { soon } from "../../../../web/test/soon.ts";
import { appDownloadMsMax, Phone } from "./phone.ts";
import { changeOutbox, storedOnDevice, untilAppIsSaved } from "./stores.ts";
import { Task } from "./task.ts";

export async function proveBadInput(program: string, build: string, print: (line: string) => void) {
  await using cleanUp = new AsyncDisposableStack();
  const ownBuild = await mkdtemp(join(tmpdir(), "lyceum-build-"));
  cleanUp.defer(() => rm(ownBuild, { recursive: true, force: true }));
  const release = await prepareRelease(build, ownBuild);
  const demo = await openDemo(withoutModel, { ownBuild });
  cleanUp.defer(() => demo.close());
  const phone = cleanUp.use(await Phone.open(program, demo.url));
  const step = (name: string, run: (demo: Demo, phone: Phone) => Promise<void>) =>
    phone.step(name, print, () => run(demo, phone));
  await phone.signIn("mira");
  await untilAppIsSaved(phone);

  await step("a file shared from another app goes into a draft", shareFile);
  await step("a deadline passes offline: the work arrives late, with its claim", missDeadline);
  await step(
    "an assignment closes offline: the work stays on the phone until there is an extension",
    missClosing,
  );
  await step("a draft changes on another device: both texts are shown", changeElsewhere);
  await step("an update keeps a draft, and replaces the saved app", () => update(demo, phone, release));
  await step("an entry of another release is shown, but not sent", useOtherRelease);
  await step("a full device says so, and queues nothing", fillDevice);
  await step("another account neither sees nor sends the first one's work", switchAccount);
  await step("a wiped store claims nothing that it doesn't have", wipeStore);
  await step("access is lost offline: the course leaves the phone, and unsent work stays", loseAccess);
  await step("signing out offline removes everything, and no one can use the session", signOut);
  assert.deepEqual(phone.errors, []);
}

async function shareFile(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Shared notes");
  // What the share menu does.
  await phone.page.setContent(
    `<form method="post" enctype="multipart/form-data" action="/share"><input type="file" name="files"><button>`,
  );
  await phone.page
    .locator("input")
    .setInputFiles({ name: "notes.txt", mimeType: "text/plain", buffer: Buffer.from("Vega") });
  await phone.page.locator("button").click();
  await phone.button("share.addTo", { title: task.title }).waitFor();
  await phone.look("20-share");
  await phone.button("share.addTo", { title: task.title }).click();
  await phone.sees("submit.draftFiles");
  assert.deepEqual(
    (await task.mine()).draft.files.map(({ file }) => file.fileName),
    ["notes.txt"],
  );
}

async function missDeadline(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Due soon");
  await task.submitOffline("Just in time");
  const dueAt = Date.now();
  await task.change({ dueAt });
  await phone.goOnline(demo.url);
  await phone.sees("outbox.submittedNow", { title: task.title });
  const attempt = present((await task.mine()).submission?.attempts[0], "it has arrived");
  assert(attempt.late && attempt.queuedAt !== null && attempt.queuedAt < dueAt);
}

async function missClosing(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Closing soon");
  await task.submitOffline("Too late");
  await task.change({ dueAt: Date.now() - 2_000, untilAt: Date.now() - 1_000 });
  await phone.goOnline(demo.url);
  await phone.sees("submit.notArrivedRefused");
  await phone.look("21-closed");
  await task.change({ untilAt: Date.now() + dayMs });
  await phone.button("retry").click();
  await task.arrives("Too late");
}

async function changeElsewhere(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Two devices");
  await task.submitOffline("From the phone");
  await demo.call("mira", "assignments.saveDraft", {
    assignmentId: task.id,
    text: "From the laptop",
    version: 0,
  });
  await phone.goOnline(demo.url);
  await phone.sees("outbox.problem.changed_elsewhere");
  const { submission, draft } = await task.mine();
  assert.deepEqual([submission, draft.text], [null, "From the laptop"]);
  await phone.button("outbox.edit").click();
  await phone.page
    .getByRole("alertdialog")
    .getByRole("button", { name: say("outbox.edit") })
    .click();
  await phone.page.locator(".draft-theirs", { hasText: "From the laptop" }).scrollIntoViewIfNeeded();
  await phone.look("22-conflict");
  await phone.button("submit.keepMine").click();
  await phone.button("submit.submit").click();
  await task.arrives("From the phone");
}

interface Release {
  readonly oldScript: string;
  readonly newScript: string;
  install(): Promise<void>;
}

/** Copies the build. Installing the release gives its main script another name, as any change to the code would. */
async function prepareRelease(build: string, folder: string): Promise<Release> {
  await cp(build, folder, { recursive: true });
  const html = await readFile(join(folder, "index.html"), "utf8");
  const oldScript = present(/\/assets\/index-[\w-]+\.js/.exec(html)?.[0], "the page has a main script");
  const newScript = "/assets/index-next.js";
  await cp(join(folder, oldScript), join(folder, newScript));
  async function install() {
    for (const path of ["index.html", "app-files.json"].map((name) => join(folder, name))) {
      await writeFile(path, (await readFile(path, "utf8")).replace(oldScript, newScript));
      for (const ending of [".br", ".gz"]) await rm(path + ending, { force: true });
    }
  }
  return { oldScript, newScript, install };
}

async function update(demo: Demo, phone: Phone, { oldScript, newScript, install }: Release) {
  const task = await Task.create(demo, phone, "Across an update");
  await task.writeOffline("Half a thought");
  await phone.sees("outbox.waitingCount", { count: 1 });
  await phone.page.goto("/offline");
  await install();
  await phone.goOnline(demo.url);
  await phone.page.reload();
  await soon(async () => assert.equal((await task.mine()).draft.text, "Half a thought"));
  await soon(async () => assert(!(await storedOnDevice(phone)).includes(`lyceum-app ${oldScript}`)));
  await phone.goOffline();
  await phone.page.reload();
  await phone.sees("offline.banner");
  assert.equal(await phone.page.locator(`script[src="${newScript}"]`).count(), 1);
  await phone.goOnline(demo.url);
}

async function useOtherRelease(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Old outbox");
  await task.submitOffline("Written long ago");
  await changeOutbox(phone, "(entry) => ({ ...entry, format: 0, work: undefined })");
  await phone.page.goto("/offline");
  await phone.goOnline(demo.url);
  await phone.sees("outbox.problem.other_release");
  await phone.page.getByText(say("outbox.showText")).click();
  await phone.page.getByText("Written long ago").waitFor();
  await phone.look("23-other-release");
  await phone.button("outbox.discard").click();
  await phone.page
    .getByRole("alertdialog")
    .getByRole("button", { name: say("outbox.discard") })
    .click();
  await phone.sees("outbox.empty");
  assert.equal((await task.mine()).submission, null);
}

async function fillDevice(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "No room");
  const { page, network } = phone;
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Storage.overrideQuotaForOrigin", { origin: network.url, quotaSize: 1 });
  await page.goto(`/courses/${demo.courseId}`);
  await phone.button("keep.start").first().click();
  await phone.sees("offline.full");
  assert.equal(await page.getByText(say("keep.kept")).count(), 0);
  await devTools.send("Storage.overrideQuotaForOrigin", { origin: network.url });

  await task.writeOffline("Still on the screen");
  // Chromium only looks at the quota for IndexedDB now and then.
  await page.evaluate(
    "IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }; 0",
  );
  await phone.button("submit.submit").click();
  await phone.sees("offline.full");
  await page.reload();
  await phone.button("submit.submit").click();
  await phone.sees("submit.notArrived");
  await phone.goOnline(demo.url);
  await task.arrives("Still on the screen");
}

async function switchAccount(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Shared phone");
  await task.submitOffline("Mira's own");
  await phone.page.goto("about:blank");
  await phone.goOnline(demo.url);
  await phone.signIn("jonas");
  await phone.page.goto("/offline");
  await soon(async () =>
    assert(!(await storedOnDevice(phone)).some((key) => key.includes("getMySubmission"))),
  );
  await phone.sees("outbox.empty");
  await phone.page.goto("/account");
  await phone.button("account.signOut").click();
  await phone.page.waitForURL("/sign-in");
  assert.deepEqual([(await task.mine()).submission, (await task.mine("jonas")).submission], [null, null]);
  await phone.signIn("mira");
  await task.arrives("Mira's own");
  await untilAppIsSaved(phone);
}

async function wipeStore(demo: Demo, phone: Phone) {
  const task = await Task.create(demo, phone, "Wiped");
  await task.submitOffline("Gone");
  const devTools = await phone.page.context().newCDPSession(phone.page);
  const storageTypes = "indexeddb,cache_storage,local_storage,service_workers";
  await devTools.send("Storage.clearDataForOrigin", { origin: phone.network.url, storageTypes });
  await phone.page.goto("about:blank");
  await phone.goOnline(demo.url);
  await phone.page.goto(task.path);
  await phone.sees("submit.nothingYet");
  await phone.page.goto(`/courses/${demo.courseId}`);
  await phone.button("keep.start").first().click();
  await phone.page.getByText(say("keep.kept")).waitFor({ timeout: appDownloadMsMax });
}

async function loseAccess(demo: Demo, phone: Phone) {
  const { courseId } = demo;
  const task = await Task.create(demo, phone, "Last words");
  await task.submitOffline("Sent from outside");
  await phone.page.goto("/offline");
  type Enrollment = { enrollmentId: string; email: string };
  const { items } = await demo.call<{ items: Enrollment[] }>("ines", "courses.listEnrollments", { courseId });
  const { enrollmentId } = present(
    items.find(({ email }) => email.startsWith("mira@")),
    "she is in the course",
  );
  await demo.call("ines", "courses.endEnrollment", { enrollmentId });
  await phone.goOnline(demo.url);
  await phone.sees("outbox.state.refused");
  await phone.sees("keep.empty");
  await soon(async () => {
    const left = (await storedOnDevice(phone)).filter((key) => /lyceum-files|materials\./.test(key));
    assert.deepEqual(left, []);
  });
  await phone.look("24-access-lost");
}

async function signOut(demo: Demo, phone: Phone) {
  const { page, network } = phone;
  const whoAmI = "/api/v1/identity/who-am-i";
  const session = (await page.context().cookies()).find(({ name }) => name === "lyceum-session");
  const headers = { cookie: `lyceum-session=${present(session, "she is signed in").value}` };
  await phone.goOffline();
  await page.goto("/account");
  await phone.sees("outbox.refusedCount", { count: 1 });
  await phone.button("account.signOut").click();
  await phone.sees("account.signOutUnsent", { count: 1 });
  await phone.look("25-sign-out");
  await page
    .getByRole("alertdialog")
    .getByRole("button", { name: say("account.signOut") })
    .click();
  await phone.sees("signedOut.wiped");
  await phone.look("26-signed-out");
  // The device's token only says that this browser has signed in before, for the limits against guessing.
  const impersonal = /^localStorage lyceum-(device|signed-out|language|school-language)$/;
  const left = async () => (await storedOnDevice(phone)).filter((key) => !impersonal.test(key));
  assert.deepEqual(
    (await left()).filter((key) => !key.startsWith("lyceum-app ")),
    [],
  );

  await phone.restart();
  await phone.page.goto("/account");
  await phone.sees("signedOut.title");
  // The next person goes straight to the API, before any page can tell the school.
  await phone.page.goto("about:blank");
  await phone.goOnline(demo.url);
  assert.equal((await phone.page.goto(whoAmI))?.status(), 401);
  assert.equal((await fetch(network.url + whoAmI, { headers })).status, 200);
  await phone.page.goto("/sign-in");
  await soon(async () => assert.equal((await fetch(network.url + whoAmI, { headers })).status, 401));
  await soon(async () => assert.deepEqual(await left(), []));
}

/** Before a deadline, each request that Submit waits for could make a student late. */
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";
import { soon } from "../soon.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

async function openDesk(settings: { readonly dueAt?: number; readonly attemptsMax?: number } = {}) {
  const fields = { title: "Week 10", pointsMax: 20, acceptsText: true, published: true, ...settings };
  const { courseId } = demo;
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId,
    ...fields,
  });
  const page = await demo.tabOf("mira");
  const [socket] = await Promise.all([
    page.waitForEvent("websocket"),
    page.goto(`/courses/${courseId}/assignments/${assignmentId}`),
  ]);
  const mine = () => demo.call("mira", "assignments.getMySubmission", { assignmentId });
  const submit = page.getByRole("button", { name: say("submit.submit"), exact: true });
  return {
    page,
    socket,
    assignmentId,
    mine,
    submit,
    answer: page.getByRole("textbox", { name: say("submit.answer") }),
  };
}

async function close(assignmentId: string): Promise<void> {
  const { version } = await demo.call<{ version: number }>("ines", "assignments.getAssignment", {
    assignmentId,
  });
  await demo.call("ines", "assignments.updateAssignment", { assignmentId, version, untilAt: Date.now() });
}

for (const order of ["before", "after"] as const)
  test(`Submit doesn't wait for a slow save that the school gets ${order} it`, async () => {
    const { page, mine, submit, answer } = await openDesk();
    const [saving, submitted] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    await page.route("**/save-draft", async (route) => {
      const early = order === "before" ? await route.fetch() : null;
      saving.resolve();
      await submitted.promise;
      await route.fulfill({ response: early ?? (await route.fetch()) });
    });
    await answer.fill("Half");
    await saving.promise;
    await answer.fill("All of it.");
    await Promise.all([page.waitForResponse("**/submit-draft"), submit.click()]);
    submitted.resolve();
    assert.partialDeepStrictEqual(await mine(), { submission: { attempts: [{ text: "All of it." }] } });
    await page
      .getByRole("status")
      .filter({ hasText: say("submit.attempt", { attempt: 1 }) })
      .waitFor();
    await answer.waitFor({ state: "detached" });
    await page.reload();
    await page.getByText("All of it.").waitFor({ state: "attached" });
    assert.equal(await answer.count(), 0);
    assert.partialDeepStrictEqual(await mine(), { draft: { text: "" } });
    await page.getByRole("button", { name: say("submit.submitAgain") }).click();
    await page.getByText(say("submit.startsEmpty")).waitFor();
  });

test("a graded discussion has no form of its own, whose text the next reply would replace", async () => {
  const { courseId } = demo;
  const { assignmentId, threadId } = await demo.call<Record<"assignmentId" | "threadId", string>>(
    "ines",
    "forum.startDiscussion",
    {
      courseId,
      title: "Why look up?",
      body: "Say why.",
      grading: { pointsMax: 5, dueAt: null },
    },
  );
  const page = await demo.openAs("mira", `/courses/${courseId}/assignments/${assignmentId}`);
  await page.getByText(say("submit.noReply")).waitFor();
  const answer = page.getByRole("textbox", { name: say("submit.answer") });
  assert.equal(await answer.count(), 0);
  await demo.call("mira", "forum.replyToThread", { threadId, body: "To see." });
  await page.getByRole("heading", { name: say("submit.attempts") }).waitFor();
  assert.equal(
    await page
      .getByRole("button", { name: say("submit.withdraw") })
      .or(answer)
      .count(),
    0,
  );
});

test("right before the deadline, a slow submission isn't sent again", async () => {
  const { page, submit, answer } = await openDesk({ dueAt: Date.now() + 19_000 });
  // The page's ten seconds pass a hundred times faster.
  await page.evaluate(() => {
    const { timeout } = AbortSignal;
    AbortSignal.timeout = (ms) => timeout.call(AbortSignal, ms === 10_000 ? 100 : ms);
  });
  let sent = 0;
  await page.route("**/submit-draft", async (route) => {
    sent += 1;
    await sleep(1_000);
    await route.continue();
  });
  await answer.fill("All of it.");
  await submit.click();
  await page.getByText(say("submit.countsFromArrival")).waitFor();
  await answer.and(page.locator("[contenteditable=false]")).waitFor();
  await page
    .getByRole("status")
    .filter({ hasText: say("submit.attempt", { attempt: 1 }) })
    .waitFor();
  assert.equal(sent, 1);
});

test("saving a text and submitting it reads nothing again", async () => {
  const { page, submit, answer } = await openDesk();
  await answer.fill("Half");
  const asked: string[] = [];
  page.on("request", (request) =>
    asked.push(...(/api\/v1\/(assignments.*)/.exec(request.url())?.slice(1) ?? [])),
  );
  await page.waitForResponse("**/save-draft");
  await submit.click();
  await answer.waitFor({ state: "detached" });
  assert.deepEqual(asked, ["assignments/save-draft", "assignments/submit-draft"]);
});

test("typing on during a slow save is no conflict", async () => {
  const { page, mine, answer } = await openDesk();
  await page.route(
    "**/save-draft",
    async (route) => {
      const response = await route.fetch();
      await answer.fill("All of it.");
      // Longer than the pause after which the page saves.
      await sleep(2_000);
      await route.fulfill({ response });
    },
    { times: 1 },
  );
  await answer.fill("Half");
  await soon(async () => assert.partialDeepStrictEqual(await mine(), { draft: { text: "All of it." } }));
  assert.equal(await page.getByText(say("submit.otherWindow")).count(), 0);
});

for (const button of ["Submit", "no button"])
  test(`with ${button} pressed, what another window has just written isn't overwritten`, async () => {
    const { page, socket, assignmentId, mine, submit, answer } = await openDesk();
    await page.route(
      "**/{save,submit}-draft",
      async (route) => {
        // The page hears of the other text before its own request is refused.
        const heard = socket.waitForEvent("framereceived", ({ payload }) =>
          payload.includes("From the bus."),
        );
        await demo.call("mira", "assignments.saveDraft", { assignmentId, text: "From the bus.", version: 0 });
        await heard;
        await route.continue();
      },
      { times: 1 },
    );
    const refused = page
      .waitForResponse((response) => response.status() === 409)
      .then(() => page.waitForResponse("**/get-my-submission?*"));
    await answer.fill("From the library.");
    if (button === "Submit") await submit.dispatchEvent("click");
    await refused;
    await page.getByText(say("submit.otherWindow")).waitFor();
    await answer.getByText("From the library.").waitFor();
    assert.equal(await page.getByText(say("submit.saving")).count(), 0);
    assert.partialDeepStrictEqual(await mine(), { draft: { text: "From the bus." }, submission: null });
  });

test("saving in one window keeps the stored text of another", async () => {
  const { page, answer } = await openDesk();
  const other = await page.context().newPage();
  await other.route("**/save-draft", () => {});
  await other.goto(page.url());
  const otherAnswer = other.getByRole("textbox", { name: say("submit.answer") });
  const typed = Promise.withResolvers<void>();
  await page.route("**/save-draft", (route) => typed.promise.then(() => route.continue()));
  await answer.fill("From the bus.");
  await otherAnswer.fill("From the library.");
  const saved = page.waitForResponse("**/save-draft");
  typed.resolve();
  await saved;
  await other.getByText(say("submit.otherWindow")).waitFor();
  await other.reload();
  await otherAnswer.getByText("From the library.").waitFor();
});

for (const attemptsMax of [1, 2])
  test(`an unsaved text stays on the screen when another window submits attempt 1 of ${attemptsMax}`, async () => {
    const { page, assignmentId, answer } = await openDesk({ attemptsMax });
    await page.route("**/save-draft", () => {});
    await answer.fill("From the library.");
    // The other window of this browser replaces the text that they share, and forgets it once it's submitted.
    await page.evaluate(() => localStorage.clear());
    await demo.call("mira", "assignments.submitDraft", { assignmentId, text: "From the bus.", version: 0 });
    await page.getByText(say(attemptsMax === 1 ? "submit.unsubmitted" : "submit.emptiedHint")).waitFor();
    assert.match(String(await answer.textContent()), /From the library/);
    const link = page.locator(`a[href="/courses/${demo.courseId}/work"]`).first();
    const ways = { confirm: () => link.click(), beforeunload: () => page.close({ runBeforeUnload: true }) };
    for (const [type, leave] of Object.entries(ways)) {
      const asked = page.waitForEvent("dialog").then((dialog) => dialog.dismiss().then(() => dialog.type()));
      await leave();
      assert.equal(await asked, type);
      assert.match(String(await answer.textContent()), /From the library/);
    }
  });

test("a text that wasn't saved before the assignment closed can still be copied after a reload", async () => {
  const { page, assignmentId, answer } = await openDesk();
  await page.route("**/save-draft", () => {});
  await answer.fill("From the library.");
  await close(assignmentId);
  await page.reload();
  await page.getByText(say("submit.unsubmitted")).waitFor();
  assert.match(await answer.inputValue(), /From the library/);
});

test("a saved draft can be copied once the assignment has closed", async () => {
  const { page, assignmentId, answer } = await openDesk();
  await Promise.all([page.waitForResponse("**/save-draft"), answer.fill("From the library.")]);
  await close(assignmentId);
  await page.reload();
  await page.getByText(say("submit.draftKept")).waitFor();
  assert.equal(await answer.inputValue(), "From the library.");
});

test("only students who haven't submitted are told that the assignment is closed", async () => {
  for (const hasSubmitted of [false, true]) {
    const { page, assignmentId, submit } = await openDesk();
    await submit.waitFor();
    if (hasSubmitted)
      await demo.call("mira", "assignments.submitDraft", { assignmentId, text: "Done.", version: 0 });
    await close(assignmentId);
    await page.reload();
    const isClosed = page.getByText("This assignment is closed");
    await (hasSubmitted ? page.getByText(say("submit.attempt", { attempt: 1 })).first() : isClosed).waitFor();
    assert.equal(await isClosed.count(), hasSubmitted ? 0 : 1);
  }
});

test("a file that was refused doesn't hold up Submit after a reload", async () => {
  const { page, submit } = await openDesk();
  const add = (name: string, content: string) =>
    page
      .locator('main input[type="file"]')
      .last()
      .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(content) });
  await add("empty.txt", "");
  await page.getByText(/empty\.txt is empty/).waitFor();
  await add("report.txt", "My report");
  await submit.click({ trial: true });
  await page.reload();
  await submit.click({ trial: true, timeout: 5_000 });
});

test("a grade from the gradebook ends the wait for one, and graders see it in the list of submissions", async () => {
  const { courseId } = demo;
  const { page, assignmentId } = await openDesk();
  await demo.call("mira", "assignments.submitDraft", { assignmentId, text: "Done.", version: 0 });
  await page.getByText(say("submit.waiting")).waitFor();
  const { student } = await demo.call<{ student: { personId: string } }>("mira", "grades.getStudentGrades", {
    courseId,
  });
  const cell = { columnId: assignmentId, studentId: student.personId, version: 1, points: 9, excused: false };
  await demo.call("ines", "grades.setGradeCells", { courseId, cells: [cell] });
  await demo.call("ines", "assignments.releaseGrades", { assignmentId });
  await page.getByText(say("steps.entered", { points: 9 })).waitFor();
  await page.getByText(say("submit.waiting")).waitFor({ state: "detached" });

  const list = await demo.openAs("ines", `/courses/${courseId}/assignments/${assignmentId}/submissions`);
  await list.getByRole("row", { name: /Mira/ }).getByText(say("grading.overriddenInGradebook")).waitFor();
});

test("photos that aren't in the draft yet are never left out of a submission", async () => {
  const { page, mine, submit, answer } = await openDesk();
  const button = (name: string) => page.getByRole("button", { name, exact: true }).last();
  await answer.fill("See the photo.");
  const photo = {
    name: "camera.jpg",
    mimeType: "image/jpeg",
    buffer: await page.screenshot({ type: "jpeg" }),
  };
  await button(say("photos.open")).click();
  await page.locator("input[capture=environment]").setInputFiles(photo);
  await page.getByRole("img", { name: say("photos.page", { page: 1 }) }).waitFor();
  await button(say("close")).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert(await submit.isDisabled());
  await button(say("photos.finish")).click();
  await Promise.all([page.waitForResponse("**/submit-draft"), submit.click()]);
  assert.partialDeepStrictEqual(await mine(), {
    submission: { attempts: [{ files: [{ mediaType: "application/pdf" }] }] },
  });
});

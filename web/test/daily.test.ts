/**
 * An ordinary day in a course, in a real browser: something is announced and read, a question is asked, found to be asked
 * already, merged and answered once for all; the search finds it, the calendar shows it, and when all is over it is closed.
 */

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { dayMs } from "../../src/base/time-units.ts";
import { beginningOf, say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { fillDate } from "./navigation/dates.ts";
import { goTo, placeLink } from "./navigation/go-to.ts";
import { openTab, publish } from "./navigation/work-menus.ts";
import { openSettled } from "./settled.ts";
import { soon } from "./soon.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("the keyboard begins at the top of a course's page and keeps its place, and on a phone the open tab is in sight", async () => {
  const { courseId } = demo;
  const page = await demo.openAs("ines", `/courses/${courseId}/grades`, { width: 390 });
  const tab = placeLink(page, "grades");
  await tab.waitFor();
  await page.getByRole("heading", { name: say("gradebook.title") }).waitFor();
  const box = await tab.boundingBox();
  assert(box !== null && box.x >= 0 && box.x + box.width <= 390, "the part that is open is in sight");
  await page.keyboard.press("Tab");
  const focused = page.locator(":focus");
  await soon(async () => assert.equal(await focused.textContent(), say("skip")));

  // The focus follows a material into another module, and stays in the list when the material is removed.
  await goTo(page, "contents");
  const name = say("actionsFor", { name: "Orion" });
  await page.getByRole("button", { name, exact: true }).press("Enter");
  await page.getByRole("menuitem", { name: say("materials.moveTo") }).press("Enter");
  await page.getByRole("dialog").getByRole("listitem").last().getByRole("button").press("Enter");
  await page.getByText(say("materials.moved", { count: 1, title: "Orion" })).waitFor();
  await focused.and(page.getByRole("button", { name, exact: true })).press("Enter");
  await page.getByRole("menuitem", { name: say("remove") }).press("Enter");
  await page.getByText(say("materials.removed", { count: 1, title: "Orion" })).waitFor();
  await page.locator(".contents-module :focus, .contents-module:focus").waitFor();
});

test("a day in a course: announced, read, asked, merged, answered, found, dated, and closed at its end", async () => {
  const { courseId } = demo;
  const at = `/courses/${courseId}`;
  const teacher = await demo.openAs("ines", `${at}/announcements`);
  const student = await demo.openAs("mira", `${at}/announcements`);

  // Announced, to stay on top; the student sees that it is new, and by reading it is counted.
  await teacher.getByRole("button", { name: say("announcements.post") }).click();
  const dialog = teacher.getByRole("dialog");
  await dialog.getByLabel(say("announcements.title")).fill("Clouds on Thursday");
  await dialog.getByLabel(say("announcements.body")).last().fill("We measure indoors with a lamp.");
  await dialog.getByText(say("announcements.pinned")).click();
  // It appears on the student's open page, where it can count as read before they click.
  const counted = student.waitForResponse((response) => response.url().includes("mark-announcements-read"));
  await dialog.getByRole("button", { name: say("announcements.post") }).click();
  await teacher.getByText(say("announcements.posted")).waitFor();
  await student.getByRole("link", { name: "Clouds on Thursday" }).click();
  await student.waitForURL(/\/announcements\/[\w-]+$/);
  await student.getByText("indoors").waitFor();
  await counted;
  await teacher.reload();
  const card = teacher.getByRole("article", { name: "Clouds on Thursday" });
  await card.getByRole("button", { name: say("announcements.readBy", { read: 1, count: 4 }) }).click();
  await teacher
    .getByRole("dialog")
    .getByText(new RegExp(`^${beginningOf("announcements.readAt")} `))
    .waitFor();
  await teacher
    .getByRole("dialog")
    .getByRole("button", { name: say("close") })
    .click();

  // Two people edit it; the second sees what changed and keeps both.
  await card.getByRole("button", { name: say("actionsFor", { name: "Clouds on Thursday" }) }).click();
  await teacher.getByRole("menuitem", { name: say("announcements.edit") }).click();
  const announcementId = new URL(student.url()).pathname.split("/").at(-1) ?? "";
  await demo.call("tomas", "courses.updateAnnouncement", {
    announcementId,
    version: 1,
    body: "We measure indoors with a lamp.\n\nBring the torch, too.",
  });
  await teacher.getByRole("dialog").getByLabel(say("announcements.title")).fill("Clouds all Thursday");
  await teacher
    .getByRole("dialog")
    .getByRole("button", { name: say("save") })
    .click();
  await teacher.getByText(say("announcements.conflict")).waitFor();
  await teacher.getByRole("button", { name: say("page.takeBoth") }).click();
  await teacher
    .getByRole("dialog")
    .getByRole("button", { name: say("save") })
    .click();
  await teacher.getByText(say("announcements.saved")).waitFor();
  const now = await demo.call<{ title: string; body: string }>("mira", "courses.getAnnouncement", {
    announcementId,
  });
  assert.equal(now.title, "Clouds all Thursday");
  assert.match(now.body, /torch, too/);

  // A student asks. The teacher merges it with an earlier question and answers both together.
  await student.goto(`${at}/forum/new`);
  await student.getByLabel(say("title"), { exact: true }).fill("Will red stars die soon?");
  await student.getByLabel(say("ask.body")).fill("Is a red star about to go out?");
  await student.getByRole("link", { name: "Do red stars die soon?" }).waitFor();
  await student.getByRole("button", { name: say("ask.submit"), exact: true }).click();
  await student.getByRole("heading", { level: 1, name: "Will red stars die soon?" }).waitFor();
  await teacher.goto(`${at}/forum`);
  await teacher.getByRole("link", { name: "Do red stars die soon?" }).click();
  await teacher.getByRole("button", { name: say("revisions.open") }).click();
  await teacher.getByRole("dialog").getByText("Are red stars dying?").first().waitFor();
  await teacher
    .getByRole("dialog")
    .getByRole("button", { name: say("close") })
    .click();
  await teacher
    .getByRole("button", { name: say("merge.open") })
    .first()
    .click();
  await teacher.getByRole("dialog").getByText("Will red stars die soon?").click();
  await teacher
    .getByRole("dialog")
    .getByRole("button", { name: say("merge.merge", { count: 1 }) })
    .click();
  await teacher
    .getByRole("textbox", { name: say("thread.answerLabel") })
    .fill("Small red stars burn for longer than the sky is old.");
  await teacher.getByRole("button", { name: say("thread.answer") }).click();
  await student.reload();
  await student.getByText("burn for longer than the sky is old").waitFor();

  // Found, at its own address; and in the calendar, on its day.
  await student.goto("/search?q=torch");
  await student.getByRole("link", { name: "Clouds all Thursday" }).first().click();
  await student.waitForURL(new RegExp(`/announcements/${announcementId}$`));
  await student.goto("/calendar?view=week");
  await student
    .getByRole("table")
    .getByRole("link", { name: /Clouds all Thursday/ })
    .waitFor();
  await student.locator("[aria-current=date]").focus();
  await student.keyboard.press("ArrowRight");
  await student.waitForURL(/day=\d{4}-\d\d-\d\d/);

  // At the end nothing is offered that would be refused, and every page says why.
  const changing = ["announcements.post", "work.new", "people.add", "add.module"].map((key) => say(key));
  await demo.call("ines", "courses.archiveCourse", { courseId });
  for (const part of ["", "/announcements", "/work", "/forum", "/people"]) {
    await openSettled(teacher, `${at}${part}`);
    await teacher.getByText(say("archived.banner")).waitFor();
    // Work can still be copied to another course from its menu.
    const names = part === "/work" ? changing : [...changing, beginningOf("actionsFor")];
    const offered = teacher
      .getByRole("main")
      .getByRole("button", { name: new RegExp(`^(${names.join("|")})`) });
    assert.equal(await offered.count(), 0, `${part}: ${await offered.allTextContents()}`);
  }
});

test("a quiz from the bank keeps the order of its questions, and isn't published without its new settings", async () => {
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", {
    code: "MAP-1",
    term: "Autumn",
    title: "Maps",
  });
  for (const text of ["One", "Two", "Three $x^2$"])
    await demo.call("ines", "question-bank.createItem", { courseId, content: { type: "essay", text } });
  const page = await demo.openAs("ines", `/courses/${courseId}/question-bank`);
  const press = (name: string) => page.getByRole("button", { name, exact: true }).last().click();
  const questions = () =>
    page
      .locator("ol .item-title")
      .evaluateAll((all) => all.map((each) => each.firstChild?.textContent?.trim()));

  await page.getByText(say("bank.selectAll")).click();
  await press(say("quiz.create"));
  await page.getByRole("dialog").getByLabel(say("title")).fill("Exam");
  await page.keyboard.press("Enter");
  await page.getByText(say("builder.addPart")).waitFor();
  assert.deepEqual(await questions(), ["One", "Two", "Three"]);

  await press(say("actionsFor", { name: "One" }));
  await page.getByRole("menuitem", { name: say("builder.moveTo") }).click();
  await page.getByLabel(say("builder.position", { last: 3 })).fill("3");
  await press(say("builder.move"));
  await page.locator("ol > li:last-child .item-title", { hasText: "One" }).waitFor();
  assert.deepEqual(await questions(), ["Two", "Three", "One"]);
  await press(say("actionsFor", { name: "Three $x^2$" }));
  await page.getByRole("menuitem", { name: say("builder.moveTo") }).click();
  await page.getByRole("dialog").getByRole("heading").locator("math").waitFor({ state: "attached" });
  await press(say("cancel"));

  // Publish saves the settings first. A day without a time opens at its start.
  await openTab(page, "work.section.details");
  await page.getByLabel(say("quiz.field.opensAt")).fill("2099-01-01");
  assert.match(await publish(page), /2099, 01:00 CET/);
  await page.getByText(say("work.published", { title: "Exam" })).waitFor();
});

test("editing an event keeps what wasn't changed", async () => {
  const tomorrow = new Date(Date.now() + dayMs).toISOString().slice(0, 10);
  const page = await demo.openAs("ines", `/calendar?view=agenda&day=${tomorrow}`);
  const dialog = page.getByRole("dialog");
  const field = (key: string) => dialog.getByLabel(say(key));
  const save = async (confirmation: string) => {
    await field("title").press("Enter");
    await page.getByText(say(confirmation)).waitFor();
  };
  const edit = async (name: string) => {
    await page
      .getByRole("button", { name: say("actionsFor", { name }) })
      .first()
      .click();
    await page.getByRole("menuitem", { name: say("edit") }).click();
  };
  const typed = { "calendar.place": "The roof", "calendar.note": "Bring a coat." };
  await page.getByRole("button", { name: say("calendar.add") }).click();
  await field("title").fill("Night watch");
  await fillDate(field("calendar.starts"), `${tomorrow}T12:00`);
  await fillDate(field("calendar.ends"), `${tomorrow}T13:00`);
  for (const [key, value] of Object.entries(typed)) await field(key).fill(value);
  await save("calendar.added");

  await edit("Night watch");
  await field("title").fill("Noon watch");
  await save("calendar.changed");
  await edit("Noon watch");
  for (const [key, value] of Object.entries(typed)) assert.equal(await field(key).inputValue(), value);
});

test("the calendar names the weekday of a course's own time if it's another day there", async () => {
  const course = { code: "BIO-9", term: "Spring", title: "Biology", timeZone: "America/Chicago" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  // The browser is in Berlin, where both are on Tuesday.
  for (const [title, time] of Object.entries({ Stargazing: "04:00", Lab: "18:00" })) {
    const startsAt = Date.parse(`2030-01-15T${time}Z`);
    await demo.call("ines", "calendar.createEvent", { courseId, title, startsAt, endsAt: startsAt + 1 });
  }
  const page = await demo.openAs("ines", "/calendar?view=agenda&day=2030-01-15");
  await page.getByText(/· Mon,? (22:00|10:00\sPM) \(America\/Chicago\)/).waitFor();
  await page.getByText(/· 12:00(\sPM)? \(America\/Chicago\)/).waitFor();
});

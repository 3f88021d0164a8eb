/** What an admin does for people, in a real browser: an import from the file to the report, and a way back in. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, afterEach, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Page } from "playwright-core";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { picture } from "./sign-in/picture.ts";
import { soon } from "./soon.ts";

/** Longer than the pause after which what was typed narrows the list. */
const slowChunkMs = 600;
let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const rows = ["Name;E-Mail;Role", "ليلى 🌙;layla@lyceum.example;student", "Nobody;nobody;student"];

test("an admin imports people: preview, apply, report, links", async () => {
  const page = await demo.openAs("rowan", "/people");
  await page.getByRole("link", { name: say("import.title") }).click();
  await page.locator("input[type=file]").setInputFiles({
    name: "september.csv",
    mimeType: "text/csv",
    buffer: Buffer.from(`\uFEFF${rows.join("\r\n")}`),
  });
  await page.getByText(/1 to add, 0 to change, 0 to deactivate/).waitFor();
  await page.getByText('"nobody" is not an email address.').waitFor();
  await page.getByRole("button", { name: say("import.apply"), exact: true }).click();
  await page.getByText(say("import.done", { adds: 1, changes: 0, deactivations: 0 })).waitFor();

  const reporting = page.waitForEvent("download");
  await page.getByRole("button", { name: say("import.report") }).click();
  const report = await reporting;
  assert.equal(report.suggestedFilename(), "september-report.csv");
  assert.match(await readFile(await report.path(), "utf8"), /2,add,ليلى 🌙,layla@lyceum\.example/);

  const linking = page.waitForEvent("download");
  await page.getByRole("button", { name: say("import.links") }).click();
  const links = await readFile(await (await linking).path(), "utf8");
  const [link = ""] = /http\S+\/invitation#[^,\s]+/.exec(links) ?? [];
  await page.goto(link);
  await page.getByRole("heading", { name: /ليلى/ }).waitFor();
});

test("an admin corrects a name and makes a link, by which the person chooses a new password, once", async () => {
  const page = await demo.openAs("rowan", "/people");
  // The page of a person comes later than the list would be narrowed, and it is there that one wants to go.
  await page.route(/\/get-person-[^/]*\.js/, async (route) => {
    await setTimeout(slowChunkMs);
    await route.continue();
  });
  await page.getByLabel(say("people.search")).fill("mira");
  await page.getByRole("link", { name: /Mira/ }).click();
  const name = page.getByRole("textbox", { name: say("name") });
  const before = await name.inputValue();
  await name.fill(`${before} 🌟`);
  await page.getByRole("button", { name: say("save") }).click();
  await page.getByRole("heading", { level: 1, name: `${before} 🌟` }).waitFor();

  await page.getByRole("button", { name: say("person.newPasswordLink") }).click();
  await page.getByRole("button", { name: say("person.makeLink") }).click();
  const link = await page.getByRole("textbox", { name: say("person.resetLink") }).inputValue();
  const hers = await demo.openAs(null, link);
  await hers.getByLabel(say("password.new")).fill("password");
  await hers.getByText(say("password.fair")).waitFor();
  await hers.getByRole("button", { name: say("reset.submit") }).click();
  await hers.getByText("too common").waitFor();
  assert.equal(await hers.getByText(say("password.fair")).count(), 0);
  await hers.locator("[name=password]").fill("nine loud herons");
  await hers.getByRole("button", { name: say("reset.submit") }).click();
  await hers.getByText(say("reset.doneTitle")).waitFor();
  await hers.goto("/sign-in");
  await hers.goto(link);
  await hers.getByText(/already/).waitFor();
});

test("an admin makes one account of two, after seeing what comes of it and typing the name", async () => {
  const { person } = await demo.call<{ person: { id: string } }>("rowan", "identity.addPerson", {
    name: "Jonas Twice",
    email: "jonas.private@lyceum.example",
    roles: ["instructor"],
  });
  const page = await demo.openAs("rowan", `/people/${person.id}`);
  await page.getByRole("link", { name: say("merge.link") }).click();
  await page.getByRole("button", { name: /^Select Jonas/ }).click();
  // Jonas's own account is the one to keep.
  await page.getByRole("button", { name: say("merge.swap") }).click();
  await page.getByText(say("merge.roles", { roles: "Instructor, Student" })).waitFor();
  await picture(page, "merge");
  const merge = page.getByRole("button", { name: say("merge.do") });
  await soon(async () => assert(await merge.isDisabled()));
  await page.getByLabel(say("merge.typeName", { name: "Jonas Twice" })).fill("jonas twice");
  await merge.click();
  await page.getByText(say("merge.doneTitle")).waitFor();
  await picture(page, "merged");
  await page.goto(`/people/${person.id}`);
  await page.getByText(say("person.mergedTitle")).waitFor();
  await page.getByRole("link", { name: say("person.toKept") }).click();
  await page.getByRole("heading", { level: 1, name: /Jonas/ }).waitFor();
});

test("people are narrowed in the address, and all other sessions end on the account page", async () => {
  const page = await demo.openAs("rowan", "/people?role=admin&signIn=password_only");
  await page.getByRole("link", { name: "Rowan" }).first().waitFor();
  assert.equal(await page.getByRole("link", { name: /Mira/ }).count(), 0);
  await picture(page, "people");
  await page.getByLabel(say("people.search")).fill("nobody at all");
  await page.getByText(say("noOneFound")).waitFor();
  assert.match(page.url(), /q=nobody/);

  const elsewhere = await demo.openAs("jonas", "/join");
  await elsewhere.getByRole("textbox").fill("ABCD");
  const jonas = await demo.openAs("jonas", "/account");
  await picture(jonas, "sessions");
  await jonas.getByRole("button", { name: say("sessions.endOthers") }).click();
  await jonas
    .getByRole("alertdialog")
    .getByRole("button", { name: say("sessions.endOthers") })
    .click();
  await jonas.getByText(/other sessions? ended/).waitFor();
  await jonas.getByText(say("sessions.inUse")).waitFor();
  await elsewhere.getByText(say("signIn.again")).waitFor({ timeout: 15_000 });
  await soon(async () => assert.equal(await elsewhere.locator("[name=joinCode]").inputValue(), "ABCD"));
});

test("a time zone of one's own on the account page, and the school's for everybody else", async () => {
  const choose = async (page: Page, label: RegExp | string, zone: string) => {
    await page.getByRole("button", { name: label }).click();
    await page.getByRole("option", { name: zone }).click();
  };
  const amina = await demo.openAs("amina", "/account");
  await choose(amina, /^Time zone|time zone$/i, "America/New York");
  await amina.getByText(say("account.timeZoneSaved")).waitFor();
  await picture(amina, "account-time-zone");

  const rowan = await demo.openAs("rowan", "/school");
  await choose(rowan, say("school.timeZone"), "Europe/Vienna");
  await rowan.getByRole("button", { name: say("save") }).click();
  await rowan.getByText(say("school.saved")).waitFor();
  await picture(rowan, "school-time-zone");

  await amina.goto("/notifications/preferences");
  await amina.getByText(say("notificationPreferences.zone", { timeZone: "America/New York" })).waitFor();
  await picture(amina, "notification-kinds");
  await amina.goto("/account");
  await choose(amina, /^Time zone|time zone$/i, say("account.schoolTimeZone", { zone: "Europe/Vienna" }));
  await amina.getByText(say("account.timeZoneSaved")).waitFor();
  await amina.goto("/notifications/preferences");
  await amina.getByText(say("notificationPreferences.zone", { timeZone: "Europe/Vienna" })).waitFor();
});

test("whoever forgot the password finds the way from the sign-in page", async () => {
  const page = await demo.openAs(null, "/sign-in");
  await page.getByRole("link", { name: say("forgot.title") }).click();
  // The demo sends no mail, and says whom to ask.
  await page.getByText(say("forgot.noMail")).waitFor();
});

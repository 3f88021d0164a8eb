/** People limit an access token to areas, including those of slices that plug in. */
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { say } from "./app-text.ts";
import { launchBrowser } from "./browser.ts";
import { type Demo, openDemo } from "./demo.ts";

let browser: Browser;
let demo: Demo;

before(async () => {
  browser = await launchBrowser();
  demo = await openDemo(browser);
});
after(async () => {
  await demo.close();
  await browser.close();
});

test("the list names every area of a token, and the form offers the tutor", async () => {
  await demo.call("mira", "identity.createAccessToken", { name: "Study", areas: ["search", "tutor"] });
  const { page, context } = await demo.openAs("mira", "/account");
  await page.getByText(say("tokens.onlyAreas", { areas: "Search and Tutor" })).waitFor();
  await page.getByRole("button", { name: say("tokens.create") }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText(say("tokens.limits")).click();
  await dialog.getByText(say("tokens.area.tutor"), { exact: true }).waitFor();
  await context.close();
});

/** People limit an access token to areas, including those of slices that plug in. */
import { after, before, test } from "node:test";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("the list names every area of a token, and the form offers the tutor", async () => {
  await demo.call("mira", "identity.createAccessToken", { name: "Study", areas: ["search", "tutor"] });
  const page = await demo.openAs("mira", "/account");
  await page.getByText(say("tokens.onlyAreas", { areas: "Search and Tutor" })).waitFor();
  await page.getByRole("button", { name: say("tokens.create") }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText(say("tokens.limits")).click();
  await dialog.getByText(say("tokens.area.tutor"), { exact: true }).waitFor();
});

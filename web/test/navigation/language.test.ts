/** Someone chooses a language before signing in, and keeps it. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { people } from "../../../src/app/demo/school.ts";
import { translator } from "../../../src/engines/translations/translations.ts";
import { say } from "../app-text.ts";
import { type Demo, demoPassword, openDemo } from "../demo.ts";
import { soon } from "../soon.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("a language that is chosen on the sign-in page is used for errors too, and saved in the account", async () => {
  const page = await (await demo.profileOf(null)).newPage();
  const loaded = new Set<string>();
  page.on("request", (request) => {
    const language = /\/language-([a-z]{2})-\w+\.json$/.exec(request.url())?.[1];
    if (language !== undefined) loaded.add(language);
  });
  await page.goto("/sign-in");
  await page.getByLabel(say("language")).selectOption("ar");

  await page.locator("input[name=email]").fill(people.mira.email);
  const password = page.locator("input[name=password]");
  await password.fill("not the password");
  await password.press("Enter");
  await page.getByText(translator("ar")("Wrong email, username or password.")).waitFor();
  await password.fill(demoPassword);
  await page.locator("button[type=submit]:not([data-pending])").click();

  await page.locator("html[lang=ar][dir=rtl] .frame").waitFor();
  await soon(async () => {
    const { language } = await demo.call<{ language: string | null }>("mira", "identity.whoAmI", {});
    assert.equal(language, "ar");
  });
  assert.deepEqual([...loaded], ["ar"]);
});

/** Inside the app, a page's data is loaded before the click. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { pagesOf } from "../all-pages.ts";
import { type Demo, openDemo } from "../demo.ts";
import { openSettled } from "../settled.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

for (const way of ["hover", "focus"] as const)
  test(`a course is loaded in one request on ${way}, and then opens without the network`, async () => {
    const { who, path } =
      (await pagesOf(demo)).find(({ name }) => name === "contents-student") ?? assert.fail();
    await using context = await demo.profileOf(who);
    const page = await context.newPage();
    await openSettled(page, `${path}/home`);
    const link = page.locator(`a[href="${path}"]`).first();
    const [response] = await Promise.all([page.waitForResponse(/api.*get-course-contents/), link[way]()]);
    assert.match(response.url(), /list-placed-assignments/);
    await response.finished();

    await page.route(/\/api\//, () => {});
    await link.click();
    await page.locator(`main a[href^="${path}/materials/"]`).first().waitFor();
  });

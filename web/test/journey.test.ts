/** The main job once, in a real browser against a real server, with files of more than 20 MB. */
import { after, before, test } from "node:test";
import { copyEmptySchool } from "../../src/app/testing/demo-school.ts";
import { withoutModel } from "../../src/app/testing/environment.ts";
import { type Demo, demoPassword, openDemo } from "./demo.ts";
import { travel } from "./journey.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo(withoutModel, { fill: copyEmptySchool });
});
after(() => demo?.close());

test("the whole journey, from an empty course to a grade that its student sees", async () => {
  const { browser, url } = demo;
  await travel({ browser, url, password: demoPassword }, { code: "READ-7", fileBytes: 21_000_000 });
});

/** A student lets a tutor follow their progress: the code, what it shows, and how it ends. */
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { pagesOf } from "./all-pages.ts";
import { beginningOf, say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("a student gives a code, a tutor reads how they are doing, and the student ends it", async () => {
  const student = await demo.openAs("jonas", "/account");
  await student.getByRole("button", { name: say("observers.createCode") }).click();
  const code = await student.getByRole("dialog").getByLabel(say("observers.code")).inputValue();
  await student.getByRole("button", { name: say("done") }).click();

  const tutor = await demo.openAs("kofi", "/");
  await tutor.getByRole("link", { name: "Mira Osei" }).waitFor();
  await tutor.getByRole("button", { name: say("observed.useCode") }).click();
  const dialog = tutor.getByRole("dialog");
  await dialog.getByLabel(say("observers.code")).fill("AAAAA-AAAAA");
  await dialog.getByRole("button", { name: say("observers.redeem") }).click();
  await dialog.getByText(say("observers.unknown")).waitFor();
  await dialog.getByLabel(say("observers.code")).fill(code.toLowerCase());
  await dialog.getByRole("button", { name: say("observers.redeem") }).click();
  await tutor.getByRole("heading", { level: 1, name: "Jonas Weber" }).waitFor();
  await tutor.getByRole("link", { name: "Measuring the Sky" }).click();
  await tutor.getByRole("heading", { name: say("myGrades.of", { name: "Jonas Weber" }) }).waitFor();
  await tutor.getByRole("heading", { name: say("progress.of", { name: "Jonas Weber" }) }).waitFor();
  const main = tutor.getByRole("main");
  await main.getByText("Measure the Earth").first().waitFor();
  assert.equal(await main.getByRole("link", { name: "Measure the Earth" }).count(), 0, "nothing to open");
  const text = (await main.textContent()) ?? "";
  for (const other of ["Mira Osei", "Amina Haddad"]) assert(!text.includes(other), `${other} is not told of`);

  await student.reload();
  await student
    .getByRole("button", { name: say("observers.endOf", { observer: "Kofi Osei", student: "Jonas Weber" }) })
    .click();
  await student
    .getByRole("alertdialog")
    .getByRole("button", { name: say("remove"), exact: true })
    .click();
  await student.getByText(say("observers.none")).waitFor();
  await tutor.reload();
  await tutor.getByText("doesn't exist, or you can't see it").waitFor();
  await tutor.goto("/");
  await tutor.getByRole("link", { name: "Mira Osei" }).waitFor();
  assert.equal(await tutor.getByRole("link", { name: "Jonas Weber" }).count(), 0);
});

test("an observer reads that a file was given back, and cannot open it", async () => {
  const pages = await pagesOf(demo);
  const pathOf = (wanted: string) => pages.find(({ name }) => name === wanted)?.path ?? "";
  const teacher = await demo.openAs("ines", pathOf("submissions"));
  await teacher.getByRole("link", { name: "Mira Osei" }).click();
  await teacher.getByText(beginningOf("grading.files")).click();
  await teacher
    .getByRole("complementary")
    .locator("input[type=file]")
    .setInputFiles({ name: "annotated.md", mimeType: "text/markdown", buffer: Buffer.from("# Look\n") });
  await teacher.getByRole("button", { name: say("attach.remove", { file: "annotated.md" }) }).waitFor();
  const tutor = await demo.openAs("kofi", pathOf("observed-course"));
  const main = tutor.getByRole("main");
  await main.getByText(say("observed.feedbackFiles", { count: 1, name: "Mira Osei" })).waitFor();
  assert(!((await main.textContent()) ?? "").includes("annotated.md"));
});

test("an admin links two people, and ends it again", async () => {
  const { items } = await demo.call<{ items: { id: string }[] }>("rowan", "identity.listPeople", {
    search: "amina",
  });
  const page = await demo.openAs("rowan", `/people/${items[0]?.id}`);
  await page.getByText(say("observers.observedByNone", { name: "Amina Haddad" })).waitFor();
  await page.getByRole("button", { name: say("observers.addObserver") }).click();
  await page.getByRole("dialog").getByLabel(say("observers.search")).fill("kofi");
  await page.getByRole("button", { name: say("observers.choose", { name: "Kofi Osei" }) }).click();
  await page
    .getByRole("button", {
      name: say("observers.endOf", { observer: "Kofi Osei", student: "Amina Haddad" }),
    })
    .click();
  await page
    .getByRole("alertdialog")
    .getByRole("button", { name: say("remove"), exact: true })
    .click();
  await page.getByText(say("observers.observedByNone", { name: "Amina Haddad" })).waitFor();
});

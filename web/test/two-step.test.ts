/** Two-step sign-in as people meet it: set up on the account page, asked for at the gate, in a real browser. */
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { Secret, TOTP } from "otpauth";
import { people } from "../../src/app/demo/school.ts";
import { say } from "./app-text.ts";
import { type Demo, demoPassword, openDemo } from "./demo.ts";
import { picture } from "./sign-in/picture.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("a student sets up an app, and signs in with its code", async () => {
  const page = await demo.openAs("mira", "/account", { width: 390, height: 844 });
  await page.getByRole("button", { name: say("twoStep.setUp") }).click();
  await page.getByRole("dialog").getByLabel(say("signIn.password")).fill(demoPassword);
  await page.getByRole("button", { name: say("twoStep.next") }).click();
  await page.getByRole("img", { name: say("secondStep.qr") }).waitFor();
  const secret = await page.getByLabel(say("secondStep.secret")).inputValue();
  await picture(page, "set-up");
  const app = new TOTP({ secret: Secret.fromBase32(secret) });
  await page.getByLabel(say("secondStep.firstCode")).fill(app.generate());
  await page.getByRole("button", { name: say("secondStep.confirm") }).click();
  const codes = page.getByRole("list", { name: say("recovery.title") }).getByRole("listitem");
  await codes.first().waitFor();
  assert.equal(await codes.count(), 10);
  const recoveryCode = (await codes.first().innerText()).trim();
  await picture(page, "codes");

  const gate = await demo.openAs(null, "/sign-in", { scheme: "dark" });
  await gate.getByLabel(say("signIn.account")).fill(people.mira.email);
  await gate.getByLabel(say("signIn.password"), { exact: true }).fill(demoPassword);
  await gate.getByRole("button", { name: say("signIn.title"), exact: true }).click();
  await gate.getByRole("heading", { name: say("secondStep.title") }).waitFor();
  await gate.getByLabel(say("secondStep.code")).fill("000000");
  await gate.getByRole("button", { name: say("signIn.title"), exact: true }).click();
  await gate.getByText("Wrong code.").first().waitFor();
  await picture(gate, "gate");
  await gate.getByLabel(say("secondStep.code")).fill(recoveryCode);
  await gate.getByRole("button", { name: say("signIn.title"), exact: true }).click();
  await gate.getByRole("heading", { level: 1, name: /Mira/ }).waitFor();
});

test("an admin who looks as a student is told so on every page, and ends it", async () => {
  const { items } = await demo.call<{ items: { id: string; name: string }[] }>(
    "rowan",
    "identity.listPeople",
    {
      search: people.jonas.email,
    },
  );
  const page = await demo.openAs("rowan", "/account");
  const headers = { "lyceum-session": "cookie", origin: demo.url };
  const data = { personId: items[0]?.id };
  const begun = await page.context().request.post("/api/v1/identity/view-as", { headers, data });
  assert.equal(begun.status(), 200, await begun.text());
  await page.goto("/");
  await page.getByRole("region", { name: say("view.title") }).waitFor();
  await picture(page, "view");
  await page.getByRole("button", { name: say("view.end") }).click();
  await page.getByRole("heading", { level: 1, name: /Rowan/ }).waitFor();
});

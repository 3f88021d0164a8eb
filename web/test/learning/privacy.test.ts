/** A student, a guardian and an admin on the privacy pages. */
import { after, afterEach, before, test } from "node:test";
import { say } from "../app-text.ts";
import { type Demo, demoPassword, openDemo } from "../demo.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("a guardian allows a use for a minor, who sees that and asks for a correction that an admin answers", async () => {
  const idOf = async (who: "mira" | "kofi") =>
    (await demo.call<{ person: { personId: string } }>(who, "consent.getChoices", {})).person.personId;
  await demo.call("rowan", "consent.setGuardians", {
    personId: await idOf("mira"),
    adultOn: "2099-01-01",
    guardianIds: [await idOf("kofi")],
  });
  const purpose = say("privacy.purpose.personalization");
  const guardian = await demo.openAs("kofi", "/account");
  await guardian.getByRole("link", { name: say("privacy.titleOf", { name: "Mira Osei" }) }).click();
  await guardian.getByRole("switch", { name: purpose }).press("Space");
  await guardian.getByText(say("privacy.given", { purpose })).waitFor();

  const student = await demo.openAs("mira", "/privacy");
  await student.getByRole("switch", { name: purpose, checked: true }).waitFor({ state: "attached" });
  await student.getByRole("button", { name: say("privacy.request") }).click();
  await student.getByLabel(say("privacy.requestRecord")).fill("My name");
  await student.getByLabel(say("privacy.requestReason")).fill("It's Mirabel.");
  await student.getByRole("button", { name: say("privacy.requestSend") }).click();
  await student.getByText(say("privacy.requested"), { exact: true }).waitFor();

  const admin = await demo.openAs("rowan", "/school-privacy");
  await admin.getByRole("button", { name: say("privacy.answer"), exact: true }).click();
  await admin.getByLabel(say("privacy.answerLabel")).fill("Changed.");
  await admin.getByRole("button", { name: say("privacy.answerSend") }).click();
  await admin.getByText(say("privacy.noneWaiting")).waitFor();
  await student.getByText(say("privacy.answerWas", { answer: "Changed." })).waitFor();
});

test("a student requires their own password for their private data", async () => {
  const page = await demo.openAs("mira", "/account");
  const turnOn = { name: say("ownSignIn.turnOn") };
  await page.getByRole("button", turnOn).click();
  await page.getByRole("dialog").getByLabel(say("unlock.password")).fill(demoPassword);
  await page.getByRole("dialog").getByRole("button", turnOn).click();
  await page.getByText(say("ownSignIn.on")).waitFor();
});

/** What someone can do with an admin's stolen access token: nothing that lasts. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import type { PeopleImport } from "../imports/schema.ts";
import type { Person, PersonDetails } from "../schema.ts";
import { openSchool } from "../testing.ts";

eachEngine("an admin's access token", (engine) => {
  onSqlite().test("keeps accounts up to date, but makes no admin and opens no admin's account", async (t) => {
    const school = await openSchool(t, engine);
    const { admin, student } = school.school;
    const { secret } = await school.must<{ secret: string }>(admin.token, "identity.createAccessToken", {
      name: "School information system",
    });
    const details = async (personId: string) =>
      school.must<PersonDetails>(secret, "identity.getPerson", { personId });
    const uploadId = await school.upload(
      `person:${admin.id}`,
      "people.csv",
      Buffer.from("name,email,roles\nMallory,mallory@else.example,admin\n"),
    );
    const { id: importId } = await school.must<PeopleImport>(secret, "identity.uploadPeopleImport", {
      uploadId,
    });
    await school.kernel.settle();
    const { person: retired } = await school.must<{ person: Person }>(admin.token, "identity.addPerson", {
      ...{ name: "Retired", email: "retired@lindenhof.example", roles: ["admin"] },
    });
    const leaver = { personId: retired.id };
    await school.must(admin.token, "identity.setPersonActive", { ...leaver, active: false });
    const { id: erasureId } = await school.must<{ id: string }>(secret, "identity.previewErasure", leaver);
    await school.kernel.settle();
    const newcomer = { name: "Mallory", email: "m@else.example" };
    const { version } = await school.must<{ version: number }>(null, "identity.getSchool", {});
    const own = { personId: admin.id, version: (await details(admin.id)).version };
    const other = { personId: student.id, version: (await details(student.id)).version };
    const refused: readonly [string, JsonObject][] = [
      ["identity.createPasswordReset", { personId: admin.id }],
      ["identity.reissueInvitation", { personId: admin.id }],
      ["identity.updatePerson", { ...own, email: "m@else.example" }],
      ["identity.updatePerson", { ...other, roles: ["admin"] }],
      ["identity.addPerson", { ...newcomer, roles: ["admin"] }],
      ["identity.applyPeopleImport", { importId }],
      ["identity.endPersonSessions", { personId: admin.id }],
      ["identity.setPersonActive", { personId: admin.id, active: false }],
      ["identity.setPersonActive", { ...leaver, active: true }],
      ["identity.erasePerson", { erasureId, confirmEmail: retired.email }],
      ["identity.updateSchool", { version, twoStepRequiredFor: "teachers" }],
    ];
    for (const [operation, input] of refused) {
      const answer = await school.call(secret, operation, input);
      assert("failure" in answer, `${operation} ${JSON.stringify(input)} was done`);
      assert.equal(answer.failure.code, "forbidden", operation);
      assert.match(answer.failure.message, /Sign in to do this/);
    }
    await school.must(secret, "identity.addPerson", { ...newcomer, roles: ["student"] });
    await school.must(secret, "identity.updatePerson", { ...other, name: "Ada King" });
    await school.must(secret, "identity.createPasswordReset", { personId: student.id });
    await school.must(secret, "identity.endPersonSessions", { personId: student.id });
    await school.must(secret, "identity.updateSchool", { version, name: "Lindenhof" });
    // Someone who is signed in can do all of it.
    await school.must(admin.token, "identity.applyPeopleImport", { importId });
    await school.must(admin.token, "identity.createPasswordReset", { personId: admin.id });
  });

  test("no link from before opens the account of someone who becomes an admin", async (t) => {
    const school = await openSchool(t, engine);
    const { admin, student } = school.school;
    const add = async (name: string) =>
      school.must<{ person: { id: string }; invitationLink: string }>(admin.token, "identity.addPerson", {
        ...{ name, email: `${name}@lindenhof.example`, roles: ["instructor"] },
      });
    const reset = async (personId: string) =>
      (await school.must<{ resetLink: string }>(admin.token, "identity.createPasswordReset", { personId }))
        .resetLink;
    const promote = async (personId: string) => {
      const { version } = await school.must<PersonDetails>(admin.token, "identity.getPerson", { personId });
      const request = { personId, version, roles: ["admin"] };
      await school.must(admin.token, "identity.updatePerson", request);
    };
    const open = async (operation: string, input: JsonObject) => {
      const answer = await school.call(null, operation, { ...input, password: "nine loud herons" });
      return "failure" in answer ? answer.failure.code : "opened";
    };

    const [changed, newcomer] = [await reset(student.id), await add("newcomer")];
    await promote(student.id);
    await promote(newcomer.person.id);
    assert.equal(await open("identity.resetPassword", { resetToken: changed }), "reset_invalid");
    const invitationToken = newcomer.invitationLink;
    assert.equal(await open("identity.acceptInvitation", { invitationToken }), "invitation_invalid");

    const [imported, merged] = [await add("imported"), await add("merged")];
    for (const { invitationLink } of [imported, merged])
      assert.equal(await open("identity.acceptInvitation", { invitationToken: invitationLink }), "opened");
    const links = [await reset(imported.person.id), await reset(merged.person.id)];
    const uploadId = await school.upload(
      `person:${admin.id}`,
      "people.csv",
      Buffer.from("name,email,roles\nimported,imported@lindenhof.example,admin\n"),
    );
    const { id: importId } = await school.must<PeopleImport>(admin.token, "identity.uploadPeopleImport", {
      uploadId,
    });
    await school.kernel.settle();
    await school.must(admin.token, "identity.applyPeopleImport", { importId });
    await school.must(admin.token, "identity.mergePeople", {
      ...{ fromId: student.id, intoId: merged.person.id, confirmName: student.name },
    });
    await school.kernel.settle();
    for (const link of links)
      assert.equal(await open("identity.resetPassword", { resetToken: link }), "reset_invalid");
  });
});

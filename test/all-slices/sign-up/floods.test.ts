/** Someone with a join code can't use it to fill a mailbox or the audit trail. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { openSchool } from "./school.ts";

eachEngine("misusing a join code", (engine) => {
  test("an address gets three confirmation emails a day at most, without the name that was typed", async (t) => {
    const school = await openSchool(t, engine);
    const email = "victim@home.example";
    const asked = await Promise.all([1, 2, 3, 4].map(() => school.ask("Cheap Pills", { email })));
    assert.deepEqual(await school.admit(...asked), { admitted: 4 });
    await school.kernel.settle();
    const sent = school.mailer.sent.filter(({ to }) => to === email);
    assert.equal(sent.length, 3);
    assert.doesNotMatch(JSON.stringify(sent), /cheap|pills/i);
  });

  onSqlite().test("only requests that reach the waiting list are in the audit trail", async (t) => {
    const { must, outcome, ask, joinCode, admin } = await openSchool(t, engine);
    const operation = "courses.askToJoin";
    const weak = { joinCode, name: "Bot", password: "password1234" };
    assert.equal(await outcome(null, operation, weak), "weak_password");
    await ask("Mia");
    const { items } = await must<{ items: [] }>(admin.token, "system.listAuditEntries", { operation });
    assert.equal(items.length, 1);
  });
});

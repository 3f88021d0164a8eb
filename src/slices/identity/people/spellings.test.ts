/** One mailbox is one account however its address is spelled, and people are found in any spelling. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { fixturePassword } from "../fixtures.ts";
import { openSchool } from "../testing.ts";

eachEngine("spellings", (engine) => {
  test("no spelling of an address makes a second account, and each signs in to the first", async (t) => {
    const { must, call, school } = await openSchool(t, engine);
    const { email } = school.student;
    const [local, domain] = email.split("@");
    const spellings = [`${local}\u200b@${domain}`, `mailto:${email}`, `Somebody <${email}>`, `${email};`];
    for (const spelling of spellings) {
      const person = { name: "Somebody", email: spelling, roles: ["student"] };
      const added = await call(school.admin.token, "identity.addPerson", person);
      assert.equal("failure" in added && added.failure.kind, "conflict", JSON.stringify(spelling));
      await must(null, "identity.signIn", { email: spelling, password: fixturePassword });
    }
    const broken = { name: "Somebody", email: `a;b@${domain}`, roles: ["student"] };
    const refused = await call(school.admin.token, "identity.addPerson", broken);
    assert.equal("failure" in refused && refused.failure.code, "invalid_input");
  });

  test("people are found by what their names look like", async (t) => {
    const { must, school } = await openSchool(t, engine);
    const email = "s.g@spellings.example";
    const person = {
      name: "Søren O\u2019Grady-Groß\u00adŁęcki",
      email: `mailto:${email}`,
      roles: ["student"],
    };
    await must(school.admin.token, "identity.addPerson", person);
    for (const search of ["soren", "o'grady", "O\u2019Grady", "grosslecki", "GROSS\u00adŁ", email]) {
      const { items } = await must<{ items: readonly { email: string }[] }>(
        school.admin.token,
        "identity.listPeople",
        { search },
      );
      assert.deepEqual(
        items.map((each) => each.email),
        [email],
        search,
      );
    }
  });
});

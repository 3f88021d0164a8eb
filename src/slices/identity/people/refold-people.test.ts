/**
 * One mailbox is one account however its address is spelled, and people are found in any spelling, even in old rows.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { fixturePassword } from "../fixtures.ts";
import type { IdentityTables } from "../tables.ts";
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

  test("people are found by what their names look like, whenever they were added", async (t) => {
    const { must, school, kernel } = await openSchool(t, engine);
    const { id, email } = school.student;
    await kernel.store.write(({ database }) =>
      tablesOf<IdentityTables>(database)
        .updateTable("people")
        .set({
          name: "Søren O\u2019Grady-Groß\u00adŁęcki",
          email: `mailto:${email}`,
          name_key: "00",
          search_key: "old",
        })
        .where("id", "=", id)
        .execute(),
    );
    await kernel.settle();
    for (const search of ["soren", "o'grady", "O\u2019Grady", "grosslecki", "GROSS\u00adŁ", email]) {
      const { items } = await must<{ items: readonly { id: string }[] }>(
        school.admin.token,
        "identity.listPeople",
        { search },
      );
      assert.deepEqual(
        items.map((each) => each.id),
        [id],
        search,
      );
    }
    await must(null, "identity.signIn", { email, password: fixturePassword });
  });
});

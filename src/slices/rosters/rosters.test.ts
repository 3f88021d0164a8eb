import assert from "node:assert/strict";
import test from "node:test";
import type { JsonObject } from "#base/json.ts";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { rosterOf, schoolRows, zipOf } from "./fixtures.ts";
import { openRosterSchool } from "./testing.ts";

eachEngine("rosters", (engine) => {
  test("a roster adds terms, courses, people and enrollments, finds who is there already, and changes nothing twice", async (t) => {
    const { sync, school, idOf, members, must } = await openRosterSchool(t, engine);
    const rows = schoolRows(["ada", "bo"]);
    const added = ["fall", "a", "b", "tess", "ada", "bo", "tess-a", "ada-a", "bo-a", "tess-b"];
    assert.deepEqual(
      await sync(rows),
      added.map((id) => `${id === "ada" ? "change" : "add"} ${id}`),
    );
    assert.equal(await idOf("person", "ada"), school.student.id);
    assert.deepEqual(await members("a"), ["ada Berg", "bo Berg", "tess Berg"]);
    const { code, term, state } = await must<JsonObject>("courses.getCourse", {
      courseId: await idOf("course", "b"),
    });
    assert.deepEqual([code, term, state], ["BIO-b", "Fall 2020", "draft"]);
    assert.deepEqual(await sync(rows), []);

    const academicSessions = rows.academicSessions.map((each) => ({ ...each, title: "Autumn" }));
    const users = rows.users.map((each) =>
      each.sourcedId === "bo" ? { ...each, email: "new@lindenhof.example" } : each,
    );
    assert.deepEqual(await sync({ ...rows, academicSessions, users }), [
      "change fall",
      "change a",
      "change b",
      "change bo",
    ]);
    assert.equal(
      (await must<JsonObject>("identity.getPerson", { personId: await idOf("person", "bo") })).email,
      "new@lindenhof.example",
    );
  });

  test("the classes of a course can become its sections, and later rosters move students between them", async (t) => {
    const { sync, idOf, members, must } = await openRosterSchool(t, engine);
    const separate = schoolRows(["bo", "cy"]);
    const rows = {
      ...separate,
      classes: separate.classes.map((each) => ({ ...each, courseSourcedId: "bio" })),
    };
    await sync(rows, "bulk", { combineClasses: true });
    assert.deepEqual(await members("bio/fall"), ["bo Berg", "cy Berg", "tess Berg"]);
    assert.deepEqual(await sync(rows), []);
    const enrollments = rows.enrollments.map((each) =>
      each.userSourcedId === "bo" ? { ...each, sourcedId: "bo-b", classSourcedId: "b" } : each,
    );
    assert.deepEqual(await sync({ ...rows, enrollments }), ["change bio/fall/bo"]);
    const { items } = await must<{ items: JsonObject[] }>("courses.listSections", {
      courseId: await idOf("course", "bio/fall"),
    });
    assert.deepEqual(
      items.map(({ name, studentCount }) => `${name}: ${studentCount}`),
      ["Biology a: 1", "Biology b: 1"],
    );
  });

  test("what a roster leaves out is removed and can come back, while changes by hand stay", async (t) => {
    const { sync, school, idOf, members, must } = await openRosterSchool(t, engine);
    await sync(schoolRows(["bo", "cy", "di"]));
    const courseId = await idOf("course", "a");
    await must("courses.enrollPerson", { courseId, email: school.student.email, role: "student" });
    await must("courses.endEnrollment", { enrollmentId: await idOf("enrollment", "cy-a") });
    assert.deepEqual(await sync(schoolRows(["bo", "cy"])), ["remove di", "kept cy-a", "remove di-a"]);
    assert.deepEqual(await members("a"), ["Ada Lovelace", "bo Berg", "tess Berg"]);
    assert.deepEqual(await sync(schoolRows(["bo", "cy", "di"])), ["change di", "kept cy-a", "change di-a"]);

    const moved = { sourcedId: "di-a", classSourcedId: "b", userSourcedId: "di", role: "student" };
    const dropped = {
      sourcedId: "bo-a",
      classSourcedId: "a",
      userSourcedId: "bo",
      role: "student",
      status: "tobedeleted",
    };
    assert.deepEqual(await sync({ enrollments: [moved, dropped] }, "delta"), [
      "add di-a",
      "remove di-a",
      "remove bo-a",
    ]);
    assert.deepEqual(
      [await members("a"), await members("b")],
      [
        ["Ada Lovelace", "tess Berg"],
        ["di Berg", "tess Berg"],
      ],
    );
    const back = {
      enrollments: [
        { ...moved, status: "tobedeleted" },
        { ...moved, sourcedId: "di-again" },
      ],
    };
    assert.deepEqual([await sync(back, "delta"), await sync(back, "delta")], [["change di-again"], []]);
    // Next term's roster no longer has these classes.
    assert.deepEqual(await sync({ classes: [], enrollments: [] }), []);
  });

  onSqlite().test(
    "a roster that would remove half of the school needs the number, and an old preview isn't applied",
    async (t) => {
      const { sync, preview, codeOf, members } = await openRosterSchool(t, engine);
      await sync(schoolRows(["bo", "cy", "di"]));
      const { importId, removals, mustConfirm } = await preview(await rosterOf(schoolRows(["bo"])));
      assert.deepEqual([removals, mustConfirm], [4, true]);
      assert.equal(await codeOf("rosters.applyOneRoster", { importId }), "confirm_removals");
      assert.equal(
        await codeOf("rosters.applyOneRoster", { importId, confirmRemovals: 3 }),
        "confirm_removals",
      );
      assert.equal((await members("a")).length, 4);
      await sync(schoolRows(["bo", "cy", "di", "ed"]));
      assert.equal(
        await codeOf("rosters.applyOneRoster", { importId, confirmRemovals: 4 }),
        "preview_outdated",
      );
    },
  );

  onSqlite().test(
    "mistakes remove no one, a reused address inherits no account, and admins stay as they are",
    async (t) => {
      const { sync, school, must, codeOf } = await openRosterSchool(t, engine);
      const rows = schoolRows(["bo", "cy", "noor"]);
      assert((await sync(rows)).includes("kept noor"));
      const [tess, bo, cy, noor] = rows.users;
      assert(tess && bo && cy && noor);
      const users = [
        tess,
        { ...bo, email: "nonsense" },
        cy,
        cy,
        { ...bo, sourcedId: "newcomer" },
        { ...noor, email: "thief@evil.example", enabledUser: "false" },
      ];
      assert.deepEqual(await sync({ ...rows, users }), [
        "invalid bo",
        "invalid cy",
        "invalid newcomer",
        "kept noor",
      ]);
      assert.equal(
        (await must<JsonObject>("identity.getPerson", { personId: school.admin.id })).email,
        school.admin.email,
      );
      assert.equal(
        await codeOf("rosters.setExternalId", { kind: "person", id: school.student.id, externalId: "bo" }),
        "external_id_taken",
      );
    },
  );

  onSqlite().test("archives that aren't rosters, are damaged or are bombs fail with a reason", async (t) => {
    const { preview } = await openRosterSchool(t, engine);
    const manifest = "propertyName,value\noneroster.version,1.2\nfile.users,bulk";
    const sized = async (bytes: number) => {
      const zip = await zipOf({
        "manifest.csv": manifest,
        "users.csv": "sourcedId,givenName,familyName,email\n".repeat(500),
      });
      zip.writeUInt32LE(bytes, zip.lastIndexOf("PK\x01\x02") + 24);
      return zip;
    };
    const leaving = await zipOf({ "manifest.csv": manifest, "aa/users.csv": "" });
    for (const [archive, reason] of [
      [await zipOf({ "notes.csv": "a" }), /no manifest\.csv/],
      [await zipOf({ "manifest.csv": manifest }), /no users\.csv/],
      [await zipOf({ "manifest.csv": manifest, "users.csv": "sourcedId,email" }), /users\.csv: .*givenName/],
      [await sized(2 ** 31), /too large/],
      [await sized(100), /damaged/],
      [Buffer.from(leaving.toString("latin1").replaceAll("aa/users", "../users"), "latin1"), /damaged/],
    ] as const)
      assert.match((await preview(archive)).problem ?? "", reason);
  });
});

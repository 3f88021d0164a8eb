/** What OneRoster allows, and the exports of districts have. */
import assert from "node:assert/strict";
import test from "node:test";
import type { JsonObject } from "#base/json.ts";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { schoolRows, zipOf } from "./fixtures.ts";
import { openRosterSchool } from "./testing.ts";

const session = (sourcedId: string, title: string, startDate: string, endDate: string, more = {}) => ({
  sourcedId,
  title,
  type: "semester",
  startDate,
  endDate,
  ...more,
});
const section = (sourcedId: string, termSourcedIds: string) => ({
  sourcedId,
  title: "Soils",
  classCode: "SOIL",
  termSourcedIds,
});
const enrollment = (userSourcedId: string, classSourcedId: string, endDate: string) => ({
  sourcedId: `${userSourcedId}-${classSourcedId}`,
  userSourcedId,
  classSourcedId,
  role: "student",
  endDate,
});

eachEngine("rosters of districts", (engine) => {
  test("schools share a term with the same name, and the order of the lines changes nothing", async (t) => {
    const { sync, idOf } = await openRosterSchool(t, engine);
    const north = session("north", "Semester 2", "2020-01-10", "2020-06-20");
    const south = session("south", "Semester 2", "2020-01-10", "2020-06-05");
    const classes = [
      section("1-district", "north"),
      section("2-district", "south"),
      section("3-district", "south"),
    ];
    assert.deepEqual(await sync({ academicSessions: [north, south], classes }), [
      "add north",
      "change south",
      "add 1-district",
      "add 2-district",
      "add 3-district",
    ]);
    assert.equal(await idOf("term", "south"), await idOf("term", "north"));
    assert.deepEqual(await sync({ academicSessions: [south, north], classes: classes.toReversed() }), []);

    const later = {
      academicSessions: [{ ...north, sourcedId: "west" }],
      classes: [section("4", "west")],
      users: schoolRows([]).users,
      enrollments: [enrollment("tess", "2-district", south.endDate)],
    };
    assert.deepEqual(await sync(later, "delta"), ["change west", "add 4", "add tess", "add tess-2-district"]);
    assert.deepEqual(await sync({ academicSessions: [north, { ...south, title: "Spring" }] }), ["add south"]);
    assert.notEqual(await idOf("term", "south"), await idOf("term", "north"));
  });

  onSqlite().test(
    "a class can last a quarter or several terms, and only students who leave early lose access",
    async (t) => {
      const { sync, idOf, must, members } = await openRosterSchool(t, engine);
      await sync({
        ...schoolRows(["bo", "cy", "di"]),
        academicSessions: [
          session("q3", "Quarter 3", "2020-01-10T00:00:00Z", "2020-03-20 00:00", {
            type: "gradingPeriod",
            parentSourcedId: "s2",
          }),
          session("s1", "Semester 1", "2019-09-01", "2020-01-10", { parentSourcedId: "year" }),
          session("s2", "Semester 2", "2020-01-10", "2020-06-20", { parentSourcedId: "year" }),
          session("year", "Lindenhof Secondary School of Arts, the whole year", "2019-09-01", "2020-06-20"),
        ],
        classes: [section("a", "s1,s2"), section("b", "q3")],
        enrollments: [
          enrollment("bo", "a", "2020-06-19"),
          enrollment("cy", "a", "2020-02-01"),
          enrollment("di", "a", ""),
          enrollment("bo", "b", "2020-03-20"),
        ],
      });
      const termOf = async (id: string) =>
        (await must<JsonObject>("courses.getCourse", { courseId: await idOf("course", id) })).term;
      assert.deepEqual(
        [await termOf("a"), await termOf("b")],
        ["Lindenhof Secondary… the whole year 2019", "Quarter 3 2020"],
      );
      assert.deepEqual([await members("a"), await members("b")], [["bo Berg", "di Berg"], ["bo Berg"]]);
      assert.deepEqual(await sync({ enrollments: [enrollment("di", "a", "2020-02-01")] }, "delta"), [
        "remove di-a",
      ]);
    },
  );

  onSqlite().test(
    "a second role demotes no one, an ended one gives way, and inactive means removed",
    async (t) => {
      const { sync, preview } = await openRosterSchool(t, engine);
      const { users, roles } = schoolRows([]);
      await sync({ users, roles });
      const second = { userSourcedId: "tess", roleType: "secondary", role: "student" };
      assert.deepEqual(await sync({ users, roles: [second] }, "delta"), []);
      assert.deepEqual(await sync({ users, roles: [{ ...roles[0], endDate: "2020-01-01" }, second] }), [
        "change tess",
      ]);
      const fromExcelOnMac = await zipOf({
        "export/manifest.csv": "\uFEFFpropertyName,value\noneroster.version,1.1\nfile.users,delta",
        "export/users.csv": "\uFEFFsourcedId,status,givenName,familyName,email\ntess,inactive,,,",
        "__MACOSX/export/._users.csv": "\0",
      });
      assert.equal((await preview(fromExcelOnMac)).removals, 1);
    },
  );
});

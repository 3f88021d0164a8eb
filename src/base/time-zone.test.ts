import assert from "node:assert/strict";
import { test } from "node:test";
import { isTimeZone, zonedAt } from "./time-zone.ts";

const offsetsOf = (name: string) => [0, 6].map((month) => zonedAt(Date.UTC(2027, month), name).offset);

test("old names that people have saved still have their clock changes", () => {
  for (const name of ["PST", "US/Pacific-New", "america/los_angeles", "SystemV/PST8PDT"])
    assert.deepEqual(offsetsOf(name), ["-08:00", "-07:00"], name);
  assert.deepEqual(offsetsOf("IST"), ["+05:30", "+05:30"]);
});

test("every saved name from System V has the offsets that it shows", () => {
  const offset = (hours: number) => `-${String(hours).padStart(2, "0")}:00`;
  const names = "AST4 AST4ADT CST6 CST6CDT EST5 EST5EDT HST10 MST7 MST7MDT PST8 PST8PDT YST9 YST9YDT";
  for (const name of names.split(" ")) {
    const winter = Number.parseInt(name.slice(3), 10);
    const summer = name.endsWith("DT") ? winter - 1 : winter;
    assert.deepEqual(offsetsOf(`systemv/${name}`), [offset(winter), offset(summer)], name);
  }
});

test("only names from the IANA database are accepted, because pages can't calculate with others", () => {
  const names = ["Europe/Vienna", "asia/calcutta", "Etc/GMT+5", "UTC"];
  assert.deepEqual(names.filter(isTimeZone), names);
  const others = ["+01:00", "Nowhere", "SystemV/PST8PDT", "PST", "T12:00[UTC]", "T1200-0100"];
  assert.deepEqual(others.filter(isTimeZone), []);
});

test("a name with a letter that only looks right is refused, also after the real name was used", () => {
  assert.ok(isTimeZone("Asia/Tokyo"));
  // In lowercase, the Kelvin sign is an ordinary k.
  assert.ok(!isTimeZone("Asia/To\u212Ayo"));
});

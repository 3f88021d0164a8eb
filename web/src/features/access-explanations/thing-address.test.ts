import assert from "node:assert/strict";
import { test } from "node:test";
import { feature as assignments } from "../assignments/feature.ts";
import { feature as courses } from "../courses/feature.ts";
import { feature as threads } from "../forum/feature.ts";
import { feature as identity } from "../identity/feature.ts";
import { feature as materials } from "../materials/feature.ts";
import { thingAt } from "./thing-address.ts";

const [one, two, three] = ["1", "2", "3"].map((end) => `01890a5d-ac96-774b-bcce-b302099a805${end}`);

test("the most particular thing of an address is meant", () => {
  const features = [assignments, courses, identity, materials, threads];
  const things = new Map(features.flatMap((feature) => Object.entries(feature.things ?? {})));
  const at = (path: string) => thingAt(`https://school.example${path}`, things);
  assert.deepEqual(at(`/courses/${one}`), { kind: "course", id: one });
  assert.deepEqual(at(`/courses/${one}/materials/${two}#page=2`), { kind: "material", id: two });
  assert.deepEqual(at(`/courses/${one}/assignments/${two}/grade?submission=${three}`), {
    kind: "submission",
    id: three,
  });
  assert.deepEqual(at(`/courses/${one}/forum/${two}`), { kind: "thread", id: two });
  assert.deepEqual(at(`/people/${one?.toUpperCase()}`), { kind: "person", id: one });
  for (const path of ["/", "/courses", "/courses/new", `/terms/${one}`]) assert.equal(at(path), null, path);
});

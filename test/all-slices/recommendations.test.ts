/** Recommendations and the catalog, with real materials, enrollments and the search index. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import { personToken } from "#kernel/testing.ts";
import { buildBareCourse, type Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPerson } from "#slices/identity/fixtures.ts";
import { countItemUseNow } from "#slices/recommendations/api.ts";
import { peopleMin } from "#slices/recommendations/ranking/co-use.ts";
import type { CatalogCourse, Recommendation, RecommendationReason } from "#slices/recommendations/schema.ts";

const others = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("recommendations", others, (built) => {
  const must = <Output = Record<string, string>>(who: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(built().people[who].token, name, input);
  async function recommended() {
    const { items } = await must<{ items: Recommendation[] }>(
      "student",
      "recommendations.listRecommendations",
      {
        courseId: built().course.courseId,
      },
    );
    return items.map(({ title, reason }) => `${title}: ${reason.kind}`);
  }
  const pages = new Map<string, string>();
  const classmates: string[] = [];
  async function open(token: string, ...titles: string[]) {
    for (const title of titles) {
      built().test.clock.advance(1_000);
      await built().test.must(token, "materials.recordReading", { materialId: pages.get(title) ?? "" });
    }
  }

  test("on the first day, the outline is recommended, without drafts and locked materials", async () => {
    const { test: kernel, course } = built();
    for (const title of ["Shadows", "Draft", "Locked", "Parallax", "Spectra", "Comets"]) {
      const page = { courseId: course.courseId, title, text: title, published: title !== "Draft" };
      pages.set(title, (await must("instructor", "materials.createPage", page)).materialId ?? "");
    }
    await must("instructor", "materials.setMaterialRelease", {
      materialId: pages.get("Locked") ?? "",
      version: 1,
      availableFrom: kernel.clock.now() + 9 * dayMs,
    });
    assert.deepEqual(await recommended(), [
      "Shadows: next",
      "Parallax: next",
      "Spectra: next",
      "Comets: next",
    ]);
  });

  test("what classmates opened counts once there are enough of them, and not if one opts out", async () => {
    const { test: kernel, course, people } = built();
    const random = seededRandom(5);
    await open(people.student.token, "Shadows");
    for (let count = 1; count <= peopleMin; count++) {
      await countItemUseNow(kernel.kernel, kernel.clock.now());
      assert.equal((await recommended())[0], "Parallax: next");
      const email = `reader-${count}@lindenhof.example`;
      const reader = await buildPerson(
        kernel,
        { name: `Reader ${count}`, email, roles: ["student"] },
        random,
      );
      await must("instructor", "courses.enrollPerson", { courseId: course.courseId, email, role: "student" });
      const token = personToken(reader.id, "student");
      await open(token, "Shadows", "Comets");
      classmates.push(token);
    }
    await countItemUseNow(kernel.kernel, kernel.clock.now());
    assert.equal((await recommended())[0], "Comets: used_together");
    const turn = (isOn: boolean) =>
      kernel.must(classmates[0] ?? "", "consent.setChoice", { purpose: "personalization", isGiven: isOn });
    await turn(false);
    await countItemUseNow(kernel.kernel, kernel.clock.now());
    assert.equal((await recommended())[0], "Parallax: next");
    await turn(true);
    await countItemUseNow(kernel.kernel, kernel.clock.now());
  });

  test("with personalization off, nothing depends on what the student did", async () => {
    await must("student", "consent.setChoice", { purpose: "personalization", isGiven: false });
    assert.deepEqual(await recommended(), [
      "Shadows: next",
      "Parallax: next",
      "Comets: popular",
      "Spectra: next",
    ]);
    await must("student", "consent.setChoice", { purpose: "personalization", isGiven: true });
  });

  test("a course can be seen and joined only as far as its instructor and the school allow", async () => {
    const { test: kernel, people, course } = built();
    const { courseId } = await buildBareCourse(kernel, people.instructor, { code: "ASTRO-201" });
    async function outcomes(who: Persona, id = courseId) {
      const { items } = await must<{ items: CatalogCourse[] }>(who, "recommendations.listCatalog", {});
      const result = await kernel.call(people[who].token, "recommendations.joinCatalogCourse", {
        courseId: id,
      });
      return [
        items.find((each) => each.course.courseId === id)?.joining,
        "failure" in result ? result.failure.code : "done",
      ];
    }
    const list = (listing: string, id = courseId) =>
      must("instructor", "recommendations.setCatalogListing", { courseId: id, listing });
    const setMode = (mode: string) => must("admin", "recommendations.setCatalogSettings", { mode });
    assert.deepEqual(await outcomes("outsider"), [undefined, "not_in_catalog"]);
    await setMode("all");
    assert.deepEqual(await outcomes("outsider"), ["code", "join_code_needed"]);
    await list("open");
    await setMode("off");
    assert.deepEqual(await outcomes("outsider"), [undefined, "not_in_catalog"]);
    await setMode("chosen");
    assert.deepEqual(await outcomes("outsider"), ["open", "done"]);
    assert.deepEqual(await outcomes("outsider"), ["member", "done"]);
    assert.equal((await must("outsider", "courses.getCourse", { courseId })).myRole, "student");
    await list("open", course.courseId);
    assert.deepEqual(await outcomes("former", course.courseId), ["ask", "enrollment_ended"]);

    kernel.clock.advance(dayMs);
    for (const token of classmates)
      await kernel.must(token, "recommendations.joinCatalogCourse", { courseId });
    await countItemUseNow(kernel.kernel, kernel.clock.now());
    const { items } = await must<{ items: (CatalogCourse & { reason: RecommendationReason })[] }>(
      "student",
      "recommendations.listRecommendedCourses",
      {},
    );
    assert.deepEqual(
      items.map(({ course, reason }) => [course.code, reason.kind]),
      [["ASTRO-201", "used_together"]],
    );
    await must("instructor", "courses.archiveCourse", { courseId });
    assert.deepEqual(await outcomes("student"), [undefined, "not_in_catalog"]);
  });
});

/** Where a problem is filed, and that it comes before questions about terms. */
import assert from "node:assert/strict";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { updateSkillsNow } from "#slices/skills/api.ts";
import { buildPracticeCourse, practiceSlices } from "../testing.ts";

const modules = {
  Coasts: `A **lagoon** is a shallow body of salt water behind a sandbar or a reef. An **estuary** is the wide mouth of a
    river where fresh water meets the tide. A **fjord** is a deep and narrow inlet that a glacier has carved between cliffs.`,
  Weather: `The monsoon brings months of heavy rain to the south of Asia. Farmers plant rice as soon as the wind turns,
    and they store some of the rain in ponds for the dry months that follow.`,
};

eachCourse("problems in practice", practiceSlices, (school) => {
  onSqlite().test(
    "a problem goes to the topic that teaches it, or to its sheet's module, and is practiced first",
    async () => {
      const { test, people } = school();
      const { courseId, call } = await buildPracticeCourse(school());
      const added = [];
      for (const [title, text] of Object.entries(modules)) {
        const own = { courseId, published: true };
        const { moduleId } = await call("courses.createModule", { ...own, title }, "instructor");
        const page = { ...own, moduleId, title: "scan0042", text: text.replaceAll(/\s+/g, " ") };
        added.push({ ...(await call("materials.createPage", page, "instructor")), moduleId });
      }
      const sheet = Buffer.from("## Problem 1\n\nHow much rain does a monsoon bring in three months?");
      const uploadId = await test.upload(`person:${people.instructor.id}`, "Sheet.md", sheet);
      const { sheetId } = await call("problems.uploadSheet", { courseId, uploadId }, "instructor");
      async function topicsWithProblems(moduleId: string | null) {
        await test.kernel.settle();
        const { version, title, marks } = await call("problems.getSheet", { sheetId }, "instructor");
        await call(
          "problems.saveSheet",
          { sheetId, version, title, marks, moduleId, isConfirmed: true },
          "instructor",
        );
        await test.kernel.settle();
        await updateSkillsNow(test.kernel, courseId);
        const { topics } = await call("practice.getStudy", { courseId });
        return topics.flatMap(({ title, problems }) => problems.map(() => title));
      }
      assert.deepEqual(await topicsWithProblems(null), ["Weather"]);
      assert.deepEqual(await topicsWithProblems(added[0]?.moduleId ?? null), ["Coasts"]);
      for (const { materialId } of added) await call("materials.markMaterialRead", { materialId });
      assert.equal((await call("practice.getStudy", { courseId })).next?.kind, "problem");
    },
  );
});

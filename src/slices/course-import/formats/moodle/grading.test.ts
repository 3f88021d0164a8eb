/** What the categories and rubrics of a Moodle backup become. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { moodleFiles, moodleGradebook, tarOf } from "../../fixtures.ts";
import { readInProcess } from "../../testing/imports.ts";

const [mean, weighted, natural] = [0, 10, 13];

/** Each category as "title weight: what is in it", with a question mark if it isn't exact. */
async function categoriesOf(...gradebook: Parameters<typeof moodleGradebook>): Promise<string[]> {
  const { items } = await readInProcess(await tarOf(moodleGradebook(...gradebook)));
  return items
    .filter(({ kind }) => kind === "grade_category")
    .map(({ key, title, settings, notes }) => {
      const members = items
        .filter(({ column }) => column?.categoryKey === key && column.counts)
        .map((member) => member.title);
      return `${title} ${settings.weight}: ${members.join(", ")}${notes.length > 0 ? "?" : ""}`;
    });
}

test("a gradebook that adds up points needs no weights", async () => {
  const course = { path: "/1/", aggregation: natural };
  const inCourse = { assign: { categoryid: 1 }, quiz: { categoryid: 1 } };
  assert.deepEqual(await categoriesOf([course], inCourse), []);
  const logs = { path: "/1/2/", fullname: "Logs", aggregation: natural, grademax: 20 };
  assert.deepEqual(await categoriesOf([course, logs], { ...inCourse, assign: { categoryid: 2 } }), [
    "Logs 0: The assign",
  ]);
});

test("weights become percentages, however Moodle has stored them", async () => {
  const logs = { path: "/1/2/", fullname: "Logs", aggregation: natural };
  assert.deepEqual(
    await categoriesOf(
      [
        { path: "/1/", aggregation: weighted },
        { ...logs, aggregationcoef: 3 },
      ],
      { assign: { categoryid: 2 }, quiz: { categoryid: 1, aggregationcoef: 1 } },
    ),
    ["Logs 75: The assign", "Other work 25: The quiz"],
  );
  assert.deepEqual(
    await categoriesOf([{ path: "/1/", aggregation: natural }], {
      assign: { categoryid: 1, aggregationcoef2: 0.4 },
      quiz: { categoryid: 1, aggregationcoef2: 0.6, weightoverride: 1 },
    }),
    ["The quiz 60: The quiz", "The assign 40: The assign"],
  );
});

test("a mean of grades with different points, and a nested category, aren't exact", async () => {
  const course = { path: "/1/", aggregation: weighted };
  const work = { path: "/1/2/", fullname: "Work", aggregationcoef: 1 };
  const grades = { assign: { categoryid: 2 }, quiz: { categoryid: 2 } };
  assert.deepEqual(await categoriesOf([course, { ...work, aggregation: mean }], grades), [
    "Work 100: The assign, The quiz?",
  ]);
  assert.deepEqual(
    await categoriesOf(
      [course, { ...work, aggregation: natural }, { path: "/1/2/3/", aggregation: natural }],
      {
        ...grades,
        quiz: { categoryid: 3 },
      },
    ),
    ["Work 0: The assign, The quiz?"],
  );
});

test("a rubric keeps its order, and its lowest levels count as Moodle counted them", async () => {
  const level = (score: number, text: string) =>
    `<level><score>${score}.00000</score><definition>${text}</definition></level>`;
  const criterion = (order: number, text: string) =>
    `<criterion><sortorder>${order}</sortorder><description>${text}</description><levels>${level(1, "Weak")}${level(4, "Good")}</levels></criterion>`;
  async function assignmentWith(method: string, options: string) {
    const grading = `<areas><area><activemethod>${method}</activemethod><definitions><definition><method>rubric</method><status>20</status>
      <options>${options}</options><plugin_gradingform_rubric_definition><criteria>${criterion(2, "Style")}${criterion(1, "Times")}</criteria>
      </plugin_gradingform_rubric_definition></definition></definitions></area></areas>`;
    const { items } = await readInProcess(await tarOf({ ...moodleFiles, "assign/grading.xml": grading }));
    return items.find(({ kind }) => kind === "assignment");
  }
  const withPoints = (weak: number, good: number) => [
    {
      title: "Times",
      levels: [
        { title: "Weak", points: weak },
        { title: "Good", points: good },
      ],
    },
    { title: "Style" },
  ];
  const usual = await assignmentWith("rubric", '{"lockzeropoints":"1","alwaysshowdefinition":"1"}');
  assert.partialDeepStrictEqual(usual?.settings.rubric, withPoints(1, 4));
  assert.doesNotMatch(String(usual?.notes), /rubric/);
  const old = await assignmentWith("rubric", '{"alwaysshowdefinition":null}');
  assert.partialDeepStrictEqual(old?.settings.rubric, withPoints(0, 3));
  assert.match(String(old?.notes), /only saw its rubric after grading/);
  assert.equal((await assignmentWith("$@NULL@$", ""))?.settings.rubric, undefined, "it was turned off");
});

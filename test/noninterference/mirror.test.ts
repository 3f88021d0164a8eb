/** The mirror image of noninterference: whatever a limited assistant does, another section has the same as before. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Result } from "#kernel/testing.ts";
import { slices } from "../../src/app/slices.ts";
import { rowsOf } from "../../src/app/testing/known-ids.ts";
import { commandsFor, send } from "./act.ts";
import { differencesOf } from "./differences.ts";
import { School } from "./school.ts";
import { secret } from "./secret.ts";
import { otherSectionSecrets } from "./secrets/sections.ts";
import { essay, exam, question, submit } from "./secrets/work.ts";
import { targetsOf } from "./targets.ts";

/** A student's work, groups and grades. */
const ownReads =
  /^(?:assignments\.(?:getAssignment|getMySubmission|getRubric)|quizzes\.(?:getQuiz|getMyAttempts|reviewAttempt)|grades\.getStudentGrades|reviews\.listMyReviews|surveys\.getSurvey|live-classes\.(?:listClasses|getMyAttendance))$/;

/** Shared work gets a new version when it gives the assistant's own sections more time. */
const comparable = (answer: unknown) => JSON.stringify(answer).replaceAll(/"version":\d+/g, "");

test("whatever a limited assistant does, another section has the same work, keys, groups and grades", async () => {
  await using school = await School.open();
  const {
    test: { kernel, call },
    people,
  } = school;
  await school.addMarkedCourse(() => false);
  for (const each of [...otherSectionSecrets, hiddenWork]) {
    await school.add(each, true);
    await school.nextMinute();
  }
  const rows = await rowsOf(
    kernel.store,
    slices.flatMap(({ tables }) => Object.keys(tables)),
  );
  const { reads } = targetsOf(school, rows, []);
  const own = [];
  for (const read of reads.filter(
    ({ operation, input }) => ownReads.test(operation) && !("studentId" in input),
  ))
    own.push({ ...read, token: people.student.token });
  const keys = reads.filter(
    ({ operation, input }) => operation === "quizzes.getQuizParts" && Object.keys(input).length === 1,
  );
  const groups = reads.filter(({ operation }) => operation === "courses.listGroups");
  const watched = [...own, ...[...keys, ...groups].map((read) => ({ ...read, token: people.teacher.token }))];

  async function look() {
    const seen = new Map<string, string>();
    for (const { token, operation, input } of watched) {
      const result = await call(token, operation, input);
      const answer = operation === "courses.listGroups" ? groupsWith(people.student.id, result) : result;
      seen.set(`${operation} ${JSON.stringify(input)}`, comparable(answer));
    }
    return seen;
  }

  let before = await look();
  const changes: string[] = [];
  let done = 0;
  for (const command of await commandsFor(school, rows)) {
    if (
      ![...(await send(school, people.assistant, command)).values()].some(
        (result) => "output" in Object(result),
      )
    )
      continue;
    done++;
    await kernel.settle();
    const after = await look();
    changes.push(
      ...differencesOf(before, after, new Set())
        .slice(0, 1)
        .map((line) => `${command[0]} changed ${line}`),
    );
    before = after;
  }
  assert.deepEqual(changes, []);
  assert(done > 50, `only ${done} commands were carried out, so the test shows little`);
});

/** The groups that a student is in. */
function groupsWith(personId: string, result: Result): unknown {
  const { items = [] } = "output" in result ? (result.output as { items?: unknown[] }) : {};
  return items.filter((group) => JSON.stringify(group).includes(personId));
}

/** What the holes in version 0.3 needed. */
const hiddenWork = secret(
  "work that an assistant could open or join",
  [],
  async ({ teacher, student, classmate, text }) => {
    const { moduleId } = await teacher.does("courses.createModule", { title: text(), published: false });
    const { quizId } = await teacher.does("quizzes.createQuiz", exam(await question(teacher)));
    await teacher.does("materials.placeAssignment", { assignmentId: quizId, moduleId });
    const { groupSetId } = await teacher.does("courses.createGroupSet", { name: "Separate", groupCount: 2 });
    const { groupId } = await teacher.does("courses.listGroups", { groupSetId });
    await teacher.does("courses.setGroupOfPerson", { groupSetId, groupId, personId: student.id });
    await submit(classmate, (await teacher.does("assignments.createAssignment", essay)).assignmentId);
  },
);

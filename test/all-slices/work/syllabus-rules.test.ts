/** Weights by rank and absences, from the scheme and the roll call to the export and the record of final grades. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import type { GradeTotal } from "#shared/grade-totals/schema.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import type { GradeColumn, GradingScheme } from "#slices/grades/schema.ts";
import { buildClass } from "#slices/live-classes/fixtures.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("weights by rank and absences", used, (built) => {
  const call = <Output>(name: string, input: JsonObject = {}, who: Persona = "instructor") =>
    built().test.must<Output>(built().people[who].token, `grades.${name}`, {
      courseId: built().course.courseId,
      ...input,
    });
  const total = async () => (await call<{ total: GradeTotal }>("getStudentGrades", {}, "student")).total;

  test("they're in the student's total, the export and the record, and stay if a script leaves them out", async () => {
    const { test: school, people } = built();
    const studentId = people.student.id;
    const scheme = { method: "weighted", missing: "zero", showsTotal: true, letters: [] };
    const exams = { title: "Exams", weight: 100 };
    const { categories } = await call<GradingScheme>("updateGradingScheme", {
      ...{ version: 1, ...scheme, categories: [{ ...exams, rankWeights: [3, 1] }] },
      absences: { allowed: 1, deductionEach: 2.5 },
    });
    for (const points of [6, 10]) {
      const { columnId } = await call<GradeColumn>("addGradeColumn", {
        title: `Exam ${points}`,
        pointsMax: 10,
      });
      await call("setGradeCells", { cells: [{ columnId, studentId, version: 1, points, excused: false }] });
    }
    for (const status of ["absent", "late", "excused", "absent"]) {
      const classId = await buildClass(built(), { isInRoom: true });
      await school.must(people.instructor.token, "live-classes.markAttendance", {
        classId,
        personIds: [studentId],
        status,
      });
    }
    const same = { ...scheme, categories: [{ ...exams, categoryId: categories[0]?.categoryId ?? "" }] };
    await call("updateGradingScheme", { version: 2, ...same });
    const { percent, absences } = await total();
    assert.deepEqual([percent, absences], [87.5, { count: 2, deduction: 2.5, percentBefore: 90 }]);
    const { text } = await call<{ text: string }>("exportGradebook");
    assert.match(text, /Deducted for absences,Total %.*,6,10,2\.5,87\.5,/s);

    await call("finalizeGrades");
    await school.kernel.settle();
    await call("updateGradingScheme", { version: 3, ...same, absences: null });
    assert.equal((await total()).percent, 90);
    const record = await call<{ scheme: GradingScheme; total: GradeTotal }>("getFinalCalculation", {
      studentId,
    });
    assert.deepEqual([record.total.absences, record.scheme.categories[0]?.rankWeights], [absences, [3, 1]]);
  });
});

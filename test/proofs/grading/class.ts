/** Thirty students in the demo school, who answer the same question. */
import { people } from "#app/demo/school.ts";
import { present } from "#base/assert.ts";
import { seasons, seasonsAnswers, seasonsLesson, seasonsRubric } from "#slices/ai-grading/fixtures.ts";
import { joinSchool } from "../../../web/test/assignments/join-school.ts";
import type { Demo } from "../../../web/test/demo.ts";

const firstNames =
  `Adaeze Bruno Chiara Dmitri Elif Farid Greta Hiro Imani Joaquin Katya Lars Meera Nils Oona Pavel Quentin
  Rania Soren Thandi Umar Vera Wanjiru Xavier Yara Zoltan Anouk Bashir Carmen Dario`.split(/\s+/);
const lastNames = ["Okafor", "Lindqvist", "Moreau", "Tanaka", "Petrov", "Alvarez", "Demir"];
/** Mira has a password in the demo school, so she looks at her grade. */
const placeOfMira = 27;

export interface Student {
  readonly name: string;
  readonly token: string;
  readonly text: string;
  /** The position of the right level in each criterion. */
  readonly levels: readonly number[];
}

export async function buildClass(demo: Demo) {
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", {
    code: "GEO-100",
    term: "Autumn",
    title: "Earth and Sun",
  });
  await demo.call("ines", "materials.createPage", {
    courseId,
    title: "The seasons",
    text: seasonsLesson,
    published: true,
  });
  const students: Student[] = [];
  for (const [at, [text, ...levels]] of seasonsAnswers.entries()) {
    const newcomer = {
      name: `${firstNames[at]} ${lastNames[at % lastNames.length]}`,
      email: `student${at}@lindenfeld.example`,
    };
    const { name, email } = at === placeOfMira ? people.mira : newcomer;
    const token = at === placeOfMira ? await demo.tokenOf("mira") : await joinSchool(demo, newcomer);
    await demo.call("ines", "courses.enrollPerson", { courseId, email, role: "student" });
    students.push({ name, token, text, levels });
  }

  /** A new assignment with a rubric, which everyone has submitted. */
  async function assign(): Promise<string> {
    const { assignmentId } = await demo.call<{ assignmentId: string }>(
      "ines",
      "assignments.createAssignment",
      { ...seasons, courseId, published: true, acceptsText: true },
    );
    await demo.call("ines", "assignments.setRubric", { assignmentId, version: 0, criteria: seasonsRubric });
    for (const { token, text } of students) {
      const { version } = await demo.post<{ version: number }>(
        "assignments.saveDraft",
        { assignmentId, text, version: 0 },
        token,
      );
      await demo.post("assignments.submitDraft", { assignmentId, version }, token);
    }
    return assignmentId;
  }
  return {
    courseId,
    assign,
    named: (name: string) =>
      present(
        students.find((each) => each.name === name),
        `a student called ${name}`,
      ),
  };
}

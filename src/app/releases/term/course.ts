/** A course of the term: its members, teams, modules and gradebook. */
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { Work, WorkKind } from "./kept-term.ts";
import type { Student, Term } from "./term.ts";

export type Course = Awaited<ReturnType<typeof addCourse>>;

interface Plan {
  readonly code: string;
  readonly title: string;
  readonly timeZone?: string;
  /** The members of each team. Together, the teams include all students. */
  readonly teams: readonly (readonly Student[])[];
}

export async function addCourse(term: Term, { teams, ...fields }: Plan) {
  const { create, teach, person } = term;
  const { code } = fields;
  const course = { ...fields, term: "Spring 2027", published: true };
  const courseId = await create(code, "courseId", "courses.createCourse", course);
  const set = { courseId, name: "Teams", groupCount: teams.length };
  const groupSetId = await create("Teams", "groupSetId", "courses.createGroupSet", set);
  const groups = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
  for (const [at, { groupId }] of groups.items.entries()) term.names.set(groupId, `team ${at}`);
  const addQuestion = (text: string) =>
    create(text, "itemId", "question-bank.createItem", {
      courseId,
      content: { type: "numeric", text, numbers: [{ value: "7" }] },
    });
  const itemId = await addQuestion("How many days are in a week?");

  const enrollments = new Map<Student, string>();
  const categories = new Map<string, string>();
  const work: Work[] = [];
  /** The threads of graded discussions, by title. */
  const threads = new Map<string, string>();
  const idOf = (title: string) =>
    present(work.find((each) => each.title === title)?.id, `${code} has ${title}`);
  const enrollmentOf = (who: Student) => ({ enrollmentId: present(enrollments.get(who), who) });
  const teamId = (team: number) => present(groups.items[team], "the team").groupId;

  async function enroll(who: Student): Promise<void> {
    const input = { courseId, email: person(who).email, role: "student" };
    enrollments.set(who, await create(who, "enrollmentId", "courses.enrollPerson", input));
  }
  const putInTeam = (who: Student, team: number) =>
    teach("courses.setGroupOfPerson", { groupSetId, personId: person(who).id, groupId: teamId(team) });
  for (const [team, members] of teams.entries())
    for (const who of members) {
      await enroll(who);
      await putInTeam(who, team);
    }

  function note(kind: WorkKind, title: string, id: string, ids?: Work["ids"]): string {
    if (!term.names.has(id)) term.names.set(id, title);
    work.push({ kind, title, id, ...(ids && { ids }) });
    return id;
  }

  return {
    ...{
      term,
      code,
      courseId,
      groupSetId,
      itemId,
      addQuestion,
      work,
      threads,
      idOf,
      note,
      teamId,
      enroll,
      putInTeam,
    },
    students: () => [...enrollments.keys()],
    remove: (who: Student) => teach("courses.endEnrollment", enrollmentOf(who)),
    restore: (who: Student) => teach("courses.restoreEnrollment", enrollmentOf(who)),
    addModule: (title: string, published = true) =>
      create(title, "moduleId", "courses.createModule", { courseId, title, published }),
    async place(moduleId: string, ...titles: string[]): Promise<void> {
      await term.school().finishWork();
      for (const title of titles)
        await teach("materials.placeAssignment", {
          courseId,
          assignmentId: idOf(title),
          moduleId,
          showToStudents: true,
        });
    },
    /** Adds a page that opens once the student has done this work. */
    async addPageAfter(title: string, moduleId: string): Promise<void> {
      const page = { courseId, moduleId, title: `After ${title}`, text: "Well done.", published: true };
      const materialId = await create(page.title, "materialId", "materials.createPage", page);
      const after = [{ kind: "assignment", id: idOf(title) }];
      await teach("materials.setMaterialRelease", { materialId, version: 1, after });
    },
    async setScheme(changes: JsonObject): Promise<void> {
      const { scheme } = await teach<{ scheme: JsonObject }>("grades.getGradebook", { courseId });
      const saved = await teach<{ categories: { categoryId: string; title: string }[] }>(
        "grades.updateGradingScheme",
        { courseId, ...scheme, ...changes },
      );
      for (const { categoryId, title } of saved.categories) {
        categories.set(title, categoryId);
        term.names.set(categoryId, title);
      }
    },
    async categorize(category: string, ...titles: string[]): Promise<void> {
      const categoryId = present(categories.get(category), category);
      for (const title of titles)
        await teach("grades.updateGradeColumn", { courseId, columnId: idOf(title), categoryId });
    },
    updateColumn: (title: string, changes: JsonObject) =>
      teach("grades.updateGradeColumn", { courseId, columnId: idOf(title), ...changes }),
    /** Types grades into the gradebook. */
    enter: (title: string, grades: Partial<Record<Student, number | "excused">>) =>
      teach("grades.setGradeCells", {
        courseId,
        cells: Object.entries(grades).map(([who, grade]) => ({
          columnId: idOf(title),
          studentId: person(who).id,
          version: 1,
          points: grade === "excused" ? null : grade,
          excused: grade === "excused",
        })),
      }),
  };
}

import { z } from "zod";
import { courseIdField, PersonName } from "#slices/courses/api.ts";
import { seesMastery } from "../policy.ts";
import { StudentSkill, studentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { studentSkillOf, viewedMastery } from "./viewed-mastery.ts";

/** Instructors get exactly what the student sees. */
export const getMastery = operation({
  name: "skills.getMastery",
  summary: "Returns the skills of a course, and how well you or one of your students has mastered each.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, studentId: studentIdField }),
  output: z.object({ student: PersonName, skills: z.array(StudentSkill) }),
  policy: seesMastery,
  async handle(context) {
    const { student, skills } = await viewedMastery(context);
    return { student, skills: skills.map(studentSkillOf) };
  },
});

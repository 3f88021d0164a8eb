import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { courseIdField, courseTimeZone, sectionFilterField, visibleStudents } from "#slices/courses/api.ts";
import { classMastery, type MasteryLevel } from "#slices/skills/api.ts";
import { loadClass } from "../help/class-record.ts";
import { seesEverybodysProgress } from "../policy.ts";
import { operation } from "../tables.ts";
import { loadActivity, weeksOfActivity } from "./activity.ts";
import { SkillOfClass, WeekOfActivity, weeksMax } from "./schema.ts";

/** Returns the figures behind an instructor's charts. Its size doesn't grow with the class. */
export const getDashboard = operation({
  name: "progress.getDashboard",
  summary: "Returns how many students were active each week, and how far the class is in each skill.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ courseId: courseIdField, sectionId: sectionFilterField }),
  output: z
    .object({
      students: z.int().meta({ description: "The number of students in the course." }),
      weeks: z.array(WeekOfActivity).meta({
        description: `Up to ${weeksMax} periods of seven days, oldest first. The last one ends today.`,
      }),
      skills: z.array(SkillOfClass).meta({ description: "In the order of the outline." }),
    })
    .meta({ id: "ClassDashboard" }),
  policy: seesEverybodysProgress,
  async handle({ input: { courseId, sectionId }, found, db, now, slices }) {
    const among = await visibleStudents(db, found, sectionId);
    const activity = await loadActivity(db, courseId, await loadClass({ db, slices }, found, exactTime(now)));
    const { skills, students } = await classMastery(db, courseId, among);
    const shown = [...activity].filter(([id]) => among?.has(id) ?? true).map(([, days]) => days);
    return {
      students: students.size,
      weeks: weeksOfActivity(shown, { now: exactTime(now), timeZone: await courseTimeZone(db, courseId) }),
      skills: skills.map(({ skillId, title, moduleId, moduleTitle }) => {
        const levels = [...students.values()].map((own) => own.get(skillId)?.level ?? "not_started");
        const atLevel = (level: MasteryLevel) => levels.filter((each) => each === level).length;
        return {
          skillId,
          title,
          moduleId,
          moduleTitle,
          mastered: atLevel("mastered"),
          learning: atLevel("learning"),
          needsPractice: atLevel("needs_practice"),
          notStarted: atLevel("not_started"),
        };
      }),
    };
  },
});

/** The API's types for an instructor's decisions and charts. */
import { z } from "zod";
import { PersonName } from "#slices/courses/api.ts";
import { masteryLevels } from "#slices/skills/api.ts";

export const decisionsMax = 8;
/** A command changes at most 512 rows. The other students come up again once these were contacted. */
export const contactedMax = 400;
export const weeksMax = 12;
/** Columns of the table of mastery. */
export const skillsShownMax = 40;

export const DecisionTopic = z.enum(["needs_help", "missing_work", "unopened_module", "weak_skill"]).meta({
  id: "DecisionTopic",
  description: "Its subject is a column of the gradebook, a module or a skill. `needs_help` has none.",
});
export type DecisionTopic = z.output<typeof DecisionTopic>;

export const DecisionSubject = z
  .object({ subjectId: z.string(), title: z.string() })
  .meta({ id: "DecisionSubject" });

export const Decision = z
  .object({
    topic: DecisionTopic,
    subject: DecisionSubject.nullable(),
    count: z.int().meta({ description: "The number of students that it's about." }),
    of: z.int().meta({
      description: "The number of students in the course. For a skill, students who have started it.",
    }),
    students: z.array(PersonName).meta({
      description: `Who to contact: up to ${contactedMax}, students who need help most first. Empty for a skill.`,
    }),
  })
  .meta({ id: "InstructorDecision" });
export type Decision = z.output<typeof Decision>;

const students = (who: string) => z.int().meta({ description: `The number of students ${who}.` });

export const WeekOfActivity = z
  .object({
    firstDay: z.string().meta({ description: "Such as `2027-03-14`, in the course's time zone." }),
    submitted: students("who submitted work"),
    read: students("who finished a material"),
    answered: students("who answered questions"),
  })
  .meta({ id: "WeekOfActivity" });
export type WeekOfActivity = z.output<typeof WeekOfActivity>;

export const SkillOfClass = z
  .object({
    skillId: z.string(),
    title: z.string(),
    moduleId: z.string().meta({ description: "Empty for the general contents." }),
    moduleTitle: z.string(),
    mastered: students("who have mastered it"),
    learning: students("who are learning it"),
    needsPractice: students("who need more practice"),
    notStarted: students("who haven't started it"),
  })
  .meta({ id: "SkillOfClass" });
export type SkillOfClass = z.output<typeof SkillOfClass>;

export const MasteryOfStudent = z
  .object({
    student: PersonName,
    levels: z.array(z.enum(masteryLevels)).meta({ description: "In the order of `skills`." }),
  })
  .meta({ id: "MasteryOfStudent" });

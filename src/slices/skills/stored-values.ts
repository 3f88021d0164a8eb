/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { MasteryLevel } from "./schema.ts";

export const EditableField = z.enum(["title", "sources", "prerequisites"]);
export type EditableField = z.output<typeof EditableField>;

/** Where a skill is taught. */
export const SkillSource = z.object({
  materialId: z.string(),
  /** Such as `page=3`. Empty for the whole material. */
  place: z.string(),
  /** The headings of its section, joined by " › ". Passages with this `heading`, or one below it, teach the skill. */
  heading: z.string(),
  /** Further sections, such as the rest of a run of slides. */
  moreHeadings: z.array(z.string()).readonly().exactOptional(),
  /** The `materialEdition` that a skill's title was read from, if students couldn't open it then. */
  draftEdition: z.string().exactOptional(),
});
export type SkillSource = z.output<typeof SkillSource>;

export const SkillSection = SkillSource.pick({ materialId: true, heading: true, place: true }).extend({
  /** Its own heading, as the name of a topic. */
  name: z.string(),
});
export type SkillSection = z.output<typeof SkillSection>;

export const SkillOutline = z.object({
  sections: z.array(SkillSection).readonly(),
  /** Markdown, each with the `materialEdition` that states it. */
  objectives: z.array(z.object({ text: z.string(), materialId: z.string(), edition: z.string() })).readonly(),
});
export type SkillOutline = z.output<typeof SkillOutline>;

/** The answers of many students in one skill. `right` is the sum of their credit. */
export const AnswerCounts = z.object({
  answers: z.number(),
  right: z.number(),
  /** How many students answered, and the credit of their first answers. */
  students: z.number(),
  firstRight: z.number(),
});
export type AnswerCounts = z.output<typeof AnswerCounts>;

/** A class has tens of thousands of these, so they're stored without the names of the fields. */
export const StoredSkill = z.tuple([
  MasteryLevel,
  z.number().nullable(), // chance
  z.number(), // answers
  z.number(), // right
  z.number(), // rightInARow
  z.number().nullable(), // lastAt
  z.number().nullable(), // masteredAt
]);
export type StoredSkill = z.output<typeof StoredSkill>;

/** What a student did on one day, whether it belongs to a skill or not. */
export const DayOfActivity = z.object({
  /** `2027-03-14`, in the course's time zone. */
  day: z.string(),
  answers: z.number(),
  right: z.number(),
  /** Materials read to the end. */
  readings: z.number(),
});
export type DayOfActivity = z.output<typeof DayOfActivity>;

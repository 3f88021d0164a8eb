/** The API's types for interventions, and their limits. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { idField, PersonName } from "#slices/courses/api.ts";
import { DecisionSubject, DecisionTopic } from "../dashboard/schema.ts";

/** How long after an intervention its outcome is measured. */
export const followUpMs = 14 * dayMs;
export const titleLengthMax = 200;
export const bodyLengthMax = 5_000;
export const namesShownMax = 10;

export const interventionIdField = idField("the intervention");

export const InterventionAction = z.enum(["message", "conversation", "practice"]).meta({
  id: "InterventionAction",
  description:
    "`message` writes to each student, `conversation` records that you talked to them, and `practice` pins a skill for the whole class.",
});
export type InterventionAction = z.output<typeof InterventionAction>;

export const Intervention = z
  .object({
    interventionId: z.string(),
    action: InterventionAction,
    topic: DecisionTopic,
    subject: DecisionSubject.nullable().meta({ description: "Null if it has none, or that was removed." }),
    title: z.string().meta({ description: "The subject line of a message. Otherwise empty." }),
    count: z.int().meta({ description: "The number of students. 0 if it was for the whole class." }),
    students: z.array(PersonName).meta({ description: `The first ${namesShownMax}.` }),
    by: PersonName,
    at: z.int().meta({ description: "When it was made, in milliseconds UTC." }),
    outcomeAt: z.int().meta({ description: "When its outcome is final: 14 days later." }),
  })
  .meta({ id: "Intervention" });
export type Intervention = z.output<typeof Intervention>;

export const Change = z
  .object({
    before: z.int().meta({ description: "The number of students at the time of the intervention." }),
    after: z.int().meta({ description: "The number of students 14 days later, or so far." }),
    of: z.int().meta({ description: "The size of the group." }),
  })
  .meta({ id: "InterventionChange" });
export type Change = z.output<typeof Change>;

export const OutcomeMeasure = z
  .object({
    measure: z
      .enum(["submitted", "opened", "mastered", "needs_practice", "caught_up", "active", "needs_help"])
      .meta({
        description:
          "Who has `submitted` the work, `opened` the module, `mastered` or `needs_practice` in the skill, has `caught_up` on all that was due at the time, was `active` in the 14 days before, or `needs_help` by the forecast.",
      }),
    students: Change,
    others: Change.nullable().meta({
      description: "Students who also seemed to need help, but weren't contacted. Null if there were none.",
    }),
  })
  .meta({ id: "OutcomeMeasure" });
export type OutcomeMeasure = z.output<typeof OutcomeMeasure>;

/** "Assign to" in inputs and outputs. */
import { z } from "zod";
import { instantField } from "#kernel/declare/instant-field.ts";
import { idField } from "../schema.ts";

export const assigneesMax = 200;

const Assignee = z
  .strictObject({
    kind: z.enum(["section", "student"]).meta({ id: "AssigneeKind" }),
    id: idField("the section or student"),
    opensAt: instantField("start", "When it opens, starts or is posted for them.").nullable().default(null),
    dueAt: instantField("end", "Their due date.").nullable().default(null),
    closesAt: instantField("end", "Their closing date.").nullable().default(null),
  })
  .meta({ id: "Assignee", description: "Where a date is null, the activity's applies." });
export const assigneeKindField = Assignee.shape.kind;

export const AssignTo = z
  .strictObject({
    everyoneElse: z
      .boolean()
      .meta({ description: "Whether it's also for all other students, with the activity's dates." }),
    assignees: z.array(Assignee).max(assigneesMax).default([]),
  })
  .meta({ id: "AssignTo", description: "Who it's for. New activities are for everyone by default." });
export type AssignTo = z.output<typeof AssignTo>;

const dateField = z.int().nullable().meta({ description: "Milliseconds UTC." });

export const AssignedDates = z
  .object({ opensAt: dateField, dueAt: dateField, closesAt: dateField })
  .meta({ id: "AssignedDates" });

export const assignedDatesField = z.array(AssignedDates).meta({
  description:
    "In reads by people who teach: the distinct dates of the sections and students that it's for. Empty without assignees.",
});

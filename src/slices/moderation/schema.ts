/** The API's types for moderation, and all limits. */
import { z } from "zod";
import { hourMs } from "#base/time-units.ts";
import { courseIdField, idField, PersonName } from "#slices/courses/api.ts";

export const noteLengthMax = 500;
/** Reports per person. */
export const reportLimit = { attemptsMax: 20, windowMs: hourMs };
/** Reports that a case keeps. More would tell a moderator nothing new. */
export const reportsPerCaseMax = 20;
/** Cases per page. Each can have a long text and many reports. */
export const casesPerPageMax = 25;

export const Concern = z.enum(["abuse", "distress", "frustration"]).meta({
  id: "ModerationConcern",
  description: "`abuse` includes reports of spam and cheating. Only the support contact sees `distress`.",
});
export type Concern = z.output<typeof Concern>;

export const CaseState = z.enum(["open", "hidden", "confirmed", "dismissed"]).meta({
  id: "ModerationCaseState",
  description: "`confirmed`: the concern was right and was dealt with, but the content stays visible.",
});
export type CaseState = z.output<typeof CaseState>;

export const ReportReason = z
  .enum(["abuse", "spam", "cheating", "distress", "other"])
  .meta({ id: "ReportReason" });
export type ReportReason = z.output<typeof ReportReason>;

/** The input fields that name a post or message. */
export const contentFields = {
  courseId: courseIdField,
  kind: z.string().min(1).max(50).meta({ description: "The kind of content, such as `query` or `answer`." }),
  contentId: idField("the post or message"),
};

const Report = z
  .object({ reporter: PersonName, reason: ReportReason, note: z.string() })
  .meta({ id: "ModerationReport" });

export const Case = z
  .object({
    caseId: z.string(),
    concern: Concern,
    state: CaseState,
    kind: z.string(),
    contentId: z.string(),
    author: PersonName,
    text: z.string().meta({ description: "The text when the case was opened." }),
    isEdited: z.boolean().meta({ description: "Whether the author has changed the text since." }),
    path: z.string().nullable().meta({ description: "Its page. Null if it was deleted or is private." }),
    flaggedText: z
      .string()
      .nullable()
      .meta({ description: "The passage that the classifier flagged. Null if only people reported it." }),
    reports: z.array(Report),
    openedAt: z.int().meta({ description: "Milliseconds UTC." }),
    decidedBy: PersonName.nullable(),
    version: z.int(),
    isDeleted: z.boolean().meta({ description: "Whether the content has been deleted since." }),
  })
  .meta({ id: "ModerationCase" });
export type Case = z.output<typeof Case>;

export const Overview = z
  .object({
    supportContact: PersonName.nullable().meta({
      description: "Who is told when a student may be in distress. Null if no one teaches the course.",
    }),
    isSupportContact: z.boolean().meta({ description: "Whether that's you." }),
    staff: z.array(PersonName).meta({ description: "Who can be the support contact." }),
    open: z
      .array(z.object({ concern: Concern, count: z.int() }).meta({ id: "OpenModerationCases" }))
      .meta({ description: "The open cases that you can see. Concerns without any are left out." }),
  })
  .meta({ id: "ModerationOverview" });
export type Overview = z.output<typeof Overview>;

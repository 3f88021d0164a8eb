/** The API's types for recommendations and the catalog, and all limits. */
import { z } from "zod";
import { StudyMedium } from "#contributions/study-items.ts";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { CourseName } from "#slices/courses/api.ts";

const recommendationsMax = 20;
/** In a larger catalog, the newest courses count. */
export const catalogCoursesMax = 3_000;

export const limitField = (usual: number) =>
  z
    .int()
    .min(1)
    .max(recommendationsMax)
    .default(usual)
    .meta({ description: `The number of recommendations to return, 1 to ${recommendationsMax}.` });

export const isPersonalizedField = z
  .boolean()
  .meta({ description: "False if you've turned personalization off. Nothing you did or said is used then." });

export const RecommendationReason = z
  .object({
    kind: z.enum(["pinned", "weak_skill", "used_together", "interest", "similar", "next", "popular"]),
    about: z.string().nullable().meta({
      description:
        "The skill for `pinned` and `weak_skill`, your own words for `interest`, and the title of something you opened or took for `used_together` and `similar`.",
    }),
  })
  .meta({ id: "RecommendationReason" });
export type RecommendationReason = z.output<typeof RecommendationReason>;

export const Recommendation = z
  .object({
    kind: subjectKindField,
    id: z.string(),
    title: z.string(),
    medium: StudyMedium,
    moduleTitle: z.string().meta({ description: "Empty if it isn't in a module." }),
    path: pathField,
    reason: RecommendationReason,
  })
  .meta({ id: "Recommendation" });
export type Recommendation = z.output<typeof Recommendation>;

export const CatalogMode = z.enum(["off", "chosen", "all"]).meta({
  id: "CatalogMode",
  description:
    "`chosen` lists the courses whose instructors ask for it. `all` lists every course unless its instructors hide it.",
});
export type CatalogMode = z.output<typeof CatalogMode>;

export const CatalogListing = z.enum(["hidden", "listed", "open"]).meta({
  id: "CatalogListing",
  description:
    "Students need the join code for a course that is `listed`. Anyone at the school can join an `open` one.",
});
export type CatalogListing = z.output<typeof CatalogListing>;

export const CatalogCourse = z
  .object({
    course: CourseName,
    summary: z.string().meta({ description: "The beginning of its description, in plain text." }),
    instructors: z.array(z.string()).meta({ description: "Their names." }),
    joining: z.enum(["member", "open", "code", "ask"]).meta({
      description:
        "You're a `member`, can join because it's `open`, need its join `code`, or have left it and must `ask` an instructor.",
    }),
  })
  .meta({ id: "CatalogCourse" });
export type CatalogCourse = z.output<typeof CatalogCourse>;

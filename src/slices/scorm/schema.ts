/** The API's types for SCORM packages, and their limits. */
import { z } from "zod";
import { idField } from "#slices/courses/api.ts";

export const packagesMax = 300;
export const partsMax = 100;
export const descriptionLengthMax = 4_000;
/** `cmi.suspend_data` in SCORM 2004. */
export const valueLengthMax = 64_000;
/** SCORM 2004 asks for room for 250 interactions, 100 objectives and 250 comments. */
export const valuesMax = 8_000;
/** All values of one part together. */
export const valuesLengthMax = 600_000;

export const packageIdField = idField("the SCORM package");
export const partField = z
  .int()
  .min(0)
  .max(partsMax - 1)
  .default(0)
  .meta({ description: "The position of the part, from 0." });
export const pointsMaxField = z
  .number()
  .min(0)
  .max(10_000)
  .meta({ description: "What a full score is worth." });

export const Standard = z.enum(["scorm_12", "scorm_2004"]).meta({ id: "ScormStandard" });
export type Standard = z.output<typeof Standard>;

export const ScormValue = z
  .strictObject({
    name: z
      .string()
      .max(120)
      .regex(/^(cmi|adl\.data)(\.\w+)+$/)
      .meta({ description: "An element of SCORM's data model, such as cmi.suspend_data." }),
    value: z.string().max(valueLengthMax),
  })
  .meta({ id: "ScormValue" });
export type ScormValue = z.output<typeof ScormValue>;

/** What the manifest says about something that can be opened. */
export const Part = z.object({
  title: z.string().max(200),
  /** A path in the package, maybe with a query. */
  address: z.string().max(2_000),
  /** False for an asset, such as a plain page. It reports nothing, so opening it completes it. */
  isSco: z.boolean(),
  launchData: z.string().max(4_096),
  /** From -1 to 1. */
  passingScore: z.number().min(-1).max(1).nullable(),
  /** The other elements that the manifest sets, such as a time limit. */
  given: z.array(ScormValue).exactOptional(),
  /** Whether only the part itself may say that it's completed. */
  setsCompletion: z.boolean().exactOptional(),
});
export type Part = z.output<typeof Part>;

export const Status = z
  .enum(["not_started", "in_progress", "completed", "passed", "failed"])
  .meta({ id: "ScormStatus" });
export type Status = z.output<typeof Status>;

export const ScormPackage = z
  .object({
    packageId: z.string(),
    courseId: z.string(),
    title: z.string(),
    description: z.string().meta({ description: "In Markdown." }),
    standard: Standard,
    pointsMax: z.number(),
    isGraded: z.boolean().meta({ description: "Whether its points count in the gradebook." }),
    published: z.boolean(),
    version: z.int(),
    mayTeach: z
      .boolean()
      .meta({ description: "Whether the caller can change it. Their progress isn't saved." }),
    parts: z.array(
      z
        .object({
          title: z.string(),
          status: Status.meta({ description: "The caller's own." }),
          percent: z.number().nullable().meta({ description: "The caller's best score, from 0 to 100." }),
        })
        .meta({ id: "ScormPart" }),
    ),
    points: z.number().nullable().meta({
      description: "The caller's result, which is a grade if `isGraded`. Null until all parts are finished.",
    }),
  })
  .meta({ id: "ScormPackage" });
export type ScormPackage = z.output<typeof ScormPackage>;

/** The API's types for search, and all limits. */
import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { declaredKinds, kindsMax } from "#kernel/contributions/declared-kinds.ts";
import { CourseName, courseIdField } from "#slices/courses/api.ts";
import { kindNames } from "./kinds.ts";

const textLengthMax = 300;
/** Length of a draft to compare. The rest is ignored. */
export const draftLengthMax = 2_000;
/** Results that one search checks. For more, people should use rarer words. */
export const hitsMax = 400;
/**
 * The most things whose access is checked before a search. With more, search only matches words, and checks access to its hits
 * afterward.
 */
export const sourcesMax = { school: 2_000, course: 10_000 } as const;
/** Places shown per result. */
export const placesMax = 3;
export const similarMax = 8;
/** How long a search can wait for the index. */
export const waitMsMax = 3_000;

export const ResultKind = declaredKinds(kindNames).meta({ id: "ResultKind" });
export type ResultKind = z.output<typeof ResultKind>;

export const textField = z.string().max(textLengthMax).regex(/\S/, "Enter at least one word.").meta({
  description:
    'Words or a question. Also finds texts that say it in other words. Put a "phrase in quotation marks" to find it exactly.',
});
export const kindsField = z
  .array(ResultKind)
  .min(1)
  .max(kindsMax)
  .optional()
  .meta({ description: "Return only results of these kinds." });
export const inCourseField = courseIdField
  .optional()
  .meta({ description: "Return only results in this course." });

/** Where the words are in a result, with the lines around them. */
export const HitLocation = z
  .object({
    place: z.string().meta({
      description: "Where to open the result, such as page=3, slide=2, time=95 or line=40. Can be empty.",
    }),
    page: z.int().nullable().meta({ description: "The page of a PDF, starting at 1. Otherwise null." }),
    heading: z.string().nullable().meta({ description: "The heading above the text, if there is one." }),
    headingNumber: z
      .int()
      .nullable()
      .meta({ description: "The number of that heading in the text, starting at 1." }),
    replyId: z
      .string()
      .nullable()
      .meta({ description: "The answer that contains the text, if it's in one." }),
    excerpt: z.array(z.object({ text: z.string(), isHit: z.boolean() }).meta({ id: "ExcerptSegment" })).meta({
      description: "Plain text in parts, with the found words marked.",
    }),
    pageText: z.object({ isByModel: z.boolean() }).meta({ id: "FoundPageText" }).optional().meta({
      description:
        "Set if the excerpt is from a text that AI or an instructor wrote for this page of a PDF. Its formulas are TeX between dollar signs.",
    }),
  })
  .meta({ id: "Place" });
export type HitLocation = z.output<typeof HitLocation>;

export const SearchResult = z
  .object({
    kind: ResultKind,
    sourceId: z.string().meta({ description: "The id of what was found." }),
    course: CourseName,
    title: z.string(),
    places: z.array(HitLocation),
    path: pathField,
  })
  .meta({ id: "SearchResult" });
export type SearchResult = z.output<typeof SearchResult>;

/** How far the answering node's index has come. */
export const IndexProgress = z
  .object({
    isCurrent: z.boolean().meta({ description: "Whether the index is up to date." }),
    isReading: z.boolean().meta({ description: "Whether the text of some files is still being read." }),
  })
  .meta({ id: "IndexProgress" });

/** Conversations and their turns in the API, and their limits. */

import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import { Choice, Citation, Flag, Link, OutsideSource, Stage, Verdict } from "../pipeline/chunks.ts";

const questionLengthMax = 8_000;
const selectionLengthMax = 2_000;
export const titleLengthMax = 80;
/** The most turns in a conversation, so that one command can delete it with all its files. */
export const turnsMax = 100;

export const conversationIdField = idField("the conversation");

export const stopKeyField = z.string().min(1).max(64);

export const AskInput = z.strictObject({
  courseId: courseIdField,
  question: z
    .string()
    .trim()
    .min(1, "Enter a question.")
    .max(
      questionLengthMax,
      `A question can have up to ${questionLengthMax} characters. Shorten it, or attach the text as a file.`,
    )
    .meta({ description: "Your question, in your own words." }),
  conversationId: idField("the conversation to continue. Default: a new one").optional(),
  materialId: idField("the material that you're reading").optional(),
  page: z
    .int()
    .positive()
    .optional()
    .meta({ description: "The page, slide, section, line or second of that material, from 1." }),
  problemId: idField("the practice problem that you're working on").optional(),
  assignmentId: idField("the assignment that you're working on").optional(),
  selection: z
    .string()
    .trim()
    .max(selectionLengthMax)
    .default("")
    .meta({ description: "A text that the question is about." }),
  attachmentId: idField("a file from `attachFile`").optional(),
  // A device with an odd zone must still get its answer, so an unknown name isn't refused.
  timeZone: z.string().max(64).optional().meta({
    description:
      "The time zone for dates, such as Europe/Vienna. If it's missing or unknown, your account's.",
  }),
  quoteOnly: z
    .boolean()
    .default(false)
    .meta({ description: "Only search the course, without a chat model." }),
  preview: z.boolean().default(false).meta({
    description:
      "For a question that you're still writing: only quote, and keep nothing in your conversations.",
  }),
  stopKey: stopKeyField.optional().meta({
    description:
      "Any unique text. With it, the answer is finished and stored even if you disconnect. Use `stopAnswer` to stop it.",
  }),
});
export type AskInput = z.output<typeof AskInput>;

export const Rating = z.enum(["helpful", "unhelpful"]);

export const Conversation = z
  .object({
    conversationId: z.string(),
    courseId: z.string(),
    title: z.string(),
    askedAt: z.int().meta({ description: "When the last question was asked, in milliseconds UTC." }),
  })
  .meta({ id: "TutorConversation" });
export type Conversation = z.output<typeof Conversation>;

export const Attachment = z
  .object({ attachmentId: z.string(), file: FileReference })
  .meta({ id: "TutorAttachment" });

export const Answer = z
  .object({
    text: serverText.meta({
      description: "Markdown that no model wrote, such as a quotation. Can be empty.",
    }),
    explanation: z.string().meta({ description: "Markdown that a chat model wrote. Can be empty." }),
    citations: z.array(Citation),
    outside: z.array(OutsideSource),
    flags: z.array(Flag),
    choices: z.array(Choice),
    links: z.array(Link),
    trace: z.array(Stage),
    verdict: Verdict.nullable().meta({ description: "Null if the answer was stopped before it began." }),
  })
  .meta({ id: "TutorAnswer" });

export const Turn = z
  .object({
    turnId: z.string(),
    question: z.string(),
    selection: z.string().meta({ description: "The text that the question was about. Can be empty." }),
    attachment: Attachment.nullable(),
    answer: Answer,
    isWithdrawn: z.boolean().meta({
      description:
        "Whether the answer is hidden, because its material has changed or you can no longer read it.",
    }),
    rating: Rating.nullable(),
    ratingComment: z.string(),
    askedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "TutorTurn" });
export type Turn = z.output<typeof Turn>;

/** The version of a material or other source that was looked at for an answer. */
export const SourceVersion = z.object({
  kind: z.string(),
  sourceId: z.string(),
  version: z.string(),
  isRemembered: z
    .boolean()
    .optional()
    .meta({ description: "Whether an earlier answer that the model was given rests on it." }),
});
export type SourceVersion = z.output<typeof SourceVersion>;

/** The chunks that an answer arrives in. */

import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import type { ChunkSchema } from "#kernel/declare/stream.ts";
import type { WholeAnswerOf } from "#shared/whole-answer.ts";
import { StageName } from "./stage-names.ts";

const number = z.int().positive().meta({ description: "The text refers to it as [1], [2] and so on." });

export const Stage = z
  .object({
    name: StageName,
    state: z.enum(["started", "done", "failed"]),
    durationMs: z.int().nonnegative(),
    detail: z.string().meta({ description: "What it found or decided. Can be empty." }),
  })
  .meta({ description: "A stage has started or ended. Those that have ended are the trace." });
export type Stage = z.output<typeof Stage>;

export const Citation = z
  .object({
    number,
    role: z
      .enum(["source", "further"])
      .meta({ description: "Whether the text rests on it, or it's another place to look." }),
    kind: z.string().meta({ description: "The kind of source, as in search." }),
    sourceId: z.string(),
    title: z.string(),
    place: z.string().meta({ description: "Such as page=3, slide=2 or time=90. Can be empty." }),
    heading: z.string(),
    quote: z.string().meta({ description: "Plain text that was checked against the stored passage." }),
    path: z.string().meta({ description: "The page that opens with the quote highlighted." }),
    readOn: z
      .object({
        rest: z.string().meta({ description: "What the text leaves out of the passage, in Markdown." }),
        passageId: z.string().meta({ description: "For `after` in `search.readPassages`." }),
      })
      .optional()
      .meta({ description: "Only for a passage that the answer shows: how the text goes on." }),
    matches: z.array(z.string()).optional().meta({
      description: "Only for a passage that the answer shows: its words that the question has too.",
    }),
    origin: z
      .object({ url: z.string(), fetchedAt: z.int() })
      .optional()
      .meta({ description: "Only for a passage from a website: its address, and when it was fetched." }),
  })
  .meta({ description: "A place in the course." });
export type Citation = z.output<typeof Citation>;

export const OutsideSource = z
  .object({ number, title: z.string(), url: z.string(), quote: z.string() })
  .meta({ description: "A web page. It's not from the course." });
export type OutsideSource = z.output<typeof OutsideSource>;

export const Flag = z
  .object({ claim: z.string().meta({ description: "The part that is meant. Empty for the whole answer." }) })
  .meta({ description: "A second call found that the answer may contradict its sources." });
export type Flag = z.output<typeof Flag>;

export const Choice = z
  .object({ label: z.string(), question: z.string() })
  .meta({ description: "A question that the student can ask next with one click." });
export type Choice = z.output<typeof Choice>;

export const Link = z
  .object({ label: serverText, path: z.string() })
  .meta({ description: "A page of the school, such as an assignment or the grades." });
export type Link = z.output<typeof Link>;

export const Outcome = z.enum([
  "quoted",
  "written",
  "closest",
  "outside",
  "hint",
  "asked_back",
  "not_in_materials",
  "off_topic",
  "no_materials",
  "school_facts",
  "distress",
  "small_talk",
  "declined",
]);
export type Outcome = z.output<typeof Outcome>;

export const Verdict = z
  .object({
    outcome: Outcome,
    offersInstructor: z.boolean().meta({ description: "Whether asking the instructor is the next step." }),
    relevance: z.number().optional().meta({ description: "How close the course is in meaning, up to 1." }),
    searchedFor: z
      .string()
      .optional()
      .meta({ description: "The question as it was understood, after typos or for a follow-up." }),
    isChecked: z.boolean().optional().meta({
      description: "Whether a second call compared the answer with its sources.",
    }),
    offersSupport: z.boolean().optional().meta({
      description:
        "Whether the text starts with a line about where to get help, in case the student is in distress.",
    }),
    isUnfinished: z
      .boolean()
      .optional()
      .meta({ description: "Only in a stored answer: whether it was stopped, or is still being written." }),
    isTruncated: z.boolean().optional().meta({
      description:
        "Whether the model's answer breaks off. Send “Continue” in the same conversation for the rest.",
    }),
    isExample: z.boolean().optional().meta({
      description: "Only in the demo: an AI wrote the question and the answer in advance. The tutor didn't.",
    }),
    workId: z.string().optional().meta({ description: "The graded work that the question is about." }),
  })
  .meta({ description: "What kind of answer it was. Ends the answer." });
export type Verdict = z.output<typeof Verdict>;

export const answerChunks = {
  stage: Stage,
  text: serverText.meta({
    description:
      "More of the answer, in Markdown. After the verdict of a chat model's answer, one more lists its sources.",
  }),
  byModel: z.boolean().meta({
    description:
      "Whether a chat model writes the text from here on. Don't follow its links, or load its pictures.",
  }),
  provisional: z.object(Verdict.shape).meta({
    description:
      "The answer is complete, but a chat model may still replace it. If you stop listening, this is the verdict.",
  }),
  queue: z
    .object({ place: z.int().nonnegative() })
    .meta({ description: "Your place in the queue for the chat model. 1 is next, and 0 ends the wait." }),
  restart: z
    .object({ reason: serverText })
    .meta({ description: "Discard everything so far except the stages. Another answer follows." }),
  citation: Citation,
  outside: OutsideSource,
  flag: Flag,
  choice: Choice,
  link: Link,
  verdict: Verdict,
};

/** A model's words are an `explanation` in the pipeline and in storage. Clients get them as `text` (`sent-chunks.ts`). */
export type Chunk = z.output<ChunkSchema<typeof answerChunks & { explanation: z.ZodString }>>;

/** What `wholeAnswer` makes of the chunks. */
export type WholeAnswer = WholeAnswerOf<Chunk>;

/** A part of the pipeline: it yields chunks, and can return something to its caller. */
export type Chunks<Result = void> = AsyncGenerator<Chunk, Result, undefined>;

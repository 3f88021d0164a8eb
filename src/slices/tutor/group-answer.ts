/**
 * Answers a question that many people will read. The tutor then reads the course as a student who has just joined it.
 * Such a student is in no group and has completed nothing, so everyone in the course may read what they may.
 */

import { systemClock } from "#base/clock.ts";
import { checkDistress } from "#engines/distress/distress.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Actor, previewedStudentId } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services } from "#kernel/declare/services.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { courseName } from "#slices/courses/api.ts";
import { modelsForJob } from "#slices/language-models/api.ts";
import { answer } from "./answer.ts";
import { bindTools, readAs, type ToolContext } from "./conversations/bind-tools.ts";
import type { Citation } from "./pipeline/chunks.ts";
import type { AnswerOptions, SchoolTopic, Tools } from "./pipeline/tools.ts";
import { withTaskFiles } from "./rules/task-files.ts";
import { requireTutor, rulesForMessage } from "./rules/tutor-rules.ts";
import type { TutorTables } from "./tables.ts";

/** The parts of a running job that answering needs. */
interface Run {
  readonly read: <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;
  readonly services: Services;
  readonly signal: AbortSignal;
  readonly now: number;
}

export interface GroupQuestion {
  readonly courseId: string;
  readonly asker: Extract<Actor, { kind: "person" }>;
  readonly question: string;
}

export interface GroupAnswer {
  /** Markdown. It refers to its citations as [1], [2] and so on. */
  readonly text: string;
  readonly citations: readonly Pick<Citation, "number" | "title" | "place" | "path">[];
}

const personalTopics: readonly SchoolTopic[] = ["grade", "grading", "submitted"];

/** If the tutor is closed to the asker, or the question is about their own results, the answer says so. */
export async function answerForGroup(run: Run, asked: GroupQuestion): Promise<GroupAnswer> {
  const { courseId, asker } = asked;
  const actor = newStudentOf(asked);
  const context: ToolContext = {
    actor,
    input: { courseId },
    clock: systemClock,
    services: run.services,
    signal: run.signal,
    read: (work) => run.read((database) => work(tablesOf<TutorTables>(database), actor)),
  };
  try {
    const options = await optionsFor(context, asked);
    const use = { courseId, personId: asker.personId, purpose: "tutor", ability: "tools" };
    const { chat, can, refusing, affordableTokens } = await modelsForJob(run, use);
    const tools = withoutPersonalFacts(bindTools(context, { chat, can, refusing, affordableTokens }).tools);
    const ask = async (given: Tools) =>
      wholeAnswer(await Array.fromAsync(answer(asked.question, given, options)));
    const first = await ask(tools);
    // A message can't be marked as doubtful, so it has the quotation instead.
    const { text, explanation, citations, verdict } =
      first.flags.length > 0 ? await ask({ ...tools, chat: null }) : first;
    return shown(text + explanation + (verdict?.isTruncated ? " …" : ""), citations);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return shown(error.message, []);
  }
}

function shown(text: string, citations: readonly Citation[]): GroupAnswer {
  return {
    text,
    citations: citations.map(({ number, title, place, path }) => ({ number, title, place, path })),
  };
}

function newStudentOf({ courseId, asker }: GroupQuestion): Actor {
  return {
    kind: "person",
    personId: previewedStudentId,
    sessionId: "",
    scope: "student",
    roles: ["student"],
    view: { viewerId: asker.personId, courseId, preview: { byAdmin: true } },
  };
}

async function optionsFor(
  context: ToolContext,
  { courseId, asker, question }: GroupQuestion,
): Promise<AnswerOptions> {
  const check = await checkDistress(question, context.services.embedder);
  const options = await readAs(context, async (reading) => {
    const own = await rulesForMessage({ ...reading, actor: asker }, courseId, check);
    // The reason can name the asker's exam, which the others may not know about.
    if (own.closed !== null)
      throw new Refusal(own.closed.code, "The tutor isn't available to you right now.");
    // Work that the asker has finished can still be open for others.
    const common = await requireTutor(reading, courseId, check);
    const openWork = new Map([...own.openWork, ...common.openWork].map((work) => [work.id, work]));
    const isCommon = (id: string) => common.openWork.some((work) => work.id === id);
    return {
      courseTitle: (await courseName(reading.database, courseId)).title,
      switches: common.switches,
      // Instructors can read this conversation, so a mere suspicion of distress is left to moderation.
      distress: { ...check, isSuspected: false },
      supportContact: common.supportContact || undefined,
      gradedWork: [...openWork.values()].map((work) => ({
        ...work,
        ...(isCommon(work.id) ? {} : { title: "Graded work", mode: "off" as const, isSecret: true }),
      })),
    };
  });
  return withTaskFiles(context, options);
}

function withoutPersonalFacts(tools: Tools): Tools {
  return {
    ...tools,
    offerRound: async () => null,
    schoolFacts(topic) {
      if (!personalTopics.includes(topic)) return tools.schoolFacts(topic);
      throw new Refusal("forbidden", "Others can read this. To ask about your own work, open the tutor.");
    },
  };
}

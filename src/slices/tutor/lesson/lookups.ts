/**
 * The tools of a strong model. They only read, through `Tools`, which are bound to one student and one course. No argument
 * is an id, so the model has no way to name another person, another course or a hidden material.
 */

import { z } from "zod";
import { sharedCount, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { translatable } from "#shared/languages.ts";
import type { PersonalLookup } from "#shared/tutor-lesson.ts";
import { calculate } from "#slices/question-bank/api.ts";
import { unfinished } from "../explanation/answering.ts";
import { maySearchWeb, searchWeb } from "../explanation/web.ts";
import { tellFacts } from "../intents/school-facts.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { SchoolTopic } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { checkWork } from "./coach.ts";
import { passagesFor, textPassages } from "./course.ts";
import { numberOf } from "./desk.ts";
import type { Lesson } from "./lesson.ts";
import { found, type Lookup, lookup, unavailable } from "./lookup.ts";
import { search } from "./search.ts";

const problemsMax = 5;
const number = z.coerce.number().int().min(0).max(1_000_000);
const material = number.meta({ description: "Its number in the outline: 2 for M2." });
const noInput = z.object({});

const pagesOf = (material: number, { desk, tools }: Lesson) =>
  textPassages(desk.materials[material - 1]?.materialId, tools);

const readPages = lookup({
  name: "read_pages",
  description:
    "Reads a material, or only some of its pages, slides or sections. Go by their position, not by a printed number.",
  input: z.object({ material, from: number.optional(), to: number.optional() }),
  isListed: ({ course }) => !course.isWhole,
  async run({ material, from = 0, to = Infinity }, lesson) {
    const all = await pagesOf(material, lesson);
    return found(
      all.filter((each) => from <= numberOf(each) && numberOf(each) <= to),
      lesson,
    );
  },
});

const lookAtPage = lookup({
  name: "look_at_page",
  description: "Shows you a page or slide as a picture, for its graphs, drawings or formulas.",
  input: z.object({ material, page: number.meta({ description: "Its position, not a printed number." }) }),
  isListed: ({ model }) => model.chat.seesSlides,
  async run({ material, page }, lesson) {
    const passages = passagesFor(page, await pagesOf(material, lesson));
    const finding = found(passages, lesson);
    const isSeen = await lesson.desk.addPicture(page, passages);
    return isSeen ? finding : { ...finding, result: `${finding.result} There is no picture.` };
  },
});

const findProblems = lookup({
  name: "find_problems",
  description: "Finds practice problems of the course, without their solutions.",
  input: z.object({
    sheet: z.string().max(200).optional().meta({ description: "Its title in the outline." }),
    problem: z.string().max(50).optional().meta({ description: "Its number in the outline." }),
    topic: z.string().max(200).optional().meta({ description: "Words that the problem may have." }),
  }),
  isListed: ({ course }) => course.problems.length > 0,
  async run({ sheet, problem, topic = "" }, lesson) {
    const fits = (name: string, wanted?: string) =>
      !wanted || wordsOf(name).join() === wordsOf(wanted).join();
    const terms = termsOf(topic);
    const best = lesson.course.problems
      .filter(({ title, heading }) => fits(title, sheet) && fits(heading, problem))
      .map((each) => ({ ...each, score: sharedCount(terms, termsOf(`${each.title}\n${each.text}`)) }))
      .sort((one, other) => other.score - one.score);
    return found(best.slice(0, problemsMax), lesson);
  },
});

const calculator = lookup({
  name: "calculate",
  description: "Calculates a formula such as sqrt(2) * 3^4 / ln(10). Angles are in radians.",
  input: z.object({ formula: z.string().min(1).max(300) }),
  async run({ formula }) {
    const { exact, problem } = calculate(formula, new Map());
    return { result: problem ?? String(exact) };
  },
});

/** The model doesn't choose the words, so nothing that it has read can leave in a search. */
const webSearch = lookup({
  name: "web_search",
  description: "Searches the web for the student's message. Only use it if the course has no answer.",
  input: noInput,
  isListed: ({ tools, switches }) => Boolean(tools.webSearch && switches.web_search),
  isAllowed: ({ tools, options, done }) =>
    maySearchWeb(tools, options) && !done.has("own_records") && !done.has("web_search"),
  async run(_input, lesson) {
    lesson.done.add("web_search");
    return found(await searchWeb(lesson, lesson.question), lesson);
  },
});

const shownByCode: Partial<Record<PersonalLookup, SchoolTopic>> = { my_dates: "due", my_work: "grade" };

function personal(
  name: PersonalLookup,
  description: string,
  input: z.ZodType<{ title?: string | undefined }> = noInput,
): Lookup {
  return lookup({
    name,
    description,
    input,
    isAllowed: ({ tools }) => tools.ownRecords?.[name] !== undefined,
    instead: (lesson) => withoutRecords(shownByCode[name], lesson),
    async run({ title }, { tools, done }) {
      done.add("own_records");
      return { result: (await tools.ownRecords?.[name]?.(title)) || "There is nothing to show." };
    },
  });
}

/** If the model may not read the student's records, code shows them their dates or grades, and the page asks for consent. */
async function* withoutRecords(topic: SchoolTopic | undefined, lesson: Lesson): Chunks<string> {
  const { tools, options, question, done } = lesson;
  const told = [unavailable];
  yield unfinished({ outcome: "school_facts", offersInstructor: false });
  if (tools.mayAskConsent) told.push("The student can allow it above your answer.");
  if (tools.mayAskConsent && !done.has("own_records")) yield* traced(tools, "ask_consent", () => "");
  if (tools.mayAskConsent === false && !done.has("own_records"))
    yield { link: { label: translatable("Privacy"), path: "/privacy" } };
  done.add("own_records");
  try {
    if (topic !== undefined && !done.has(topic) && (yield* tellFacts(topic, question, tools, options))) {
      done.add(topic);
      yield { text: "\n\n" };
      told.push("They see this information above your answer, and you can't.");
    }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    told.push(error.message);
  }
  return `${told.join(" ")} Briefly help as far as you can without it.`;
}

/** All lookups, in the order in which the model gets them. */
export const lookups: readonly Lookup[] = [
  search,
  readPages,
  lookAtPage,
  findProblems,
  checkWork,
  calculator,
  webSearch,
  personal("my_progress", "How well this student knows each topic of the course."),
  personal(
    "my_work",
    "This student's returned work with its points, and their grade so far. With a title, why that work got its points: the rubric, deductions, comments and their answers.",
    z.object({ title: z.string().max(200).optional() }),
  ),
  personal(
    "my_dates",
    "Today's date, this student's due dates and submissions, coming events, and who teaches.",
  ),
  personal(
    "my_last_answer",
    "Your last answer about this student's records, which the conversation leaves out.",
  ),
];

/**
 * The tools of a strong model. They only read, through `Tools`, which are bound to one student and one course. No argument
 * is an id, so the model has no way to name another person, another course or a hidden material.
 */

import { z } from "zod";
import { sharedCount, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import { readPlace } from "#shared/place-address.ts";
import type { PersonalLookup } from "#shared/tutor-lesson.ts";
import { calculate } from "#slices/question-bank/api.ts";
import type { Passage } from "#slices/search/api.ts";
import { maySearchWeb, searchWeb } from "../explanation/explain.ts";
import { checkWork } from "./coach.ts";
import { type Lesson, pagesOf, passagesFor } from "./course.ts";
import { type Finding, found, type Lookup, lookup } from "./lookup.ts";
import { search } from "./search.ts";

const problemsMax = 5;
const number = z.coerce.number().int().min(0).max(1_000_000);
const material = number.meta({ description: "Its number in the outline." });
const noInput = z.object({});

const readPages = lookup({
  name: "read_pages",
  description:
    "Reads a material, or only some of its pages, slides or sections. Go by their position, not by a printed number.",
  input: z.object({ material, from: number.optional(), to: number.optional() }),
  run: async (range, lesson) => foundPages(await pagesOf(range, lesson), lesson),
});

const lookAtPage = lookup({
  name: "look_at_page",
  description: "Shows you a page or slide as a picture, for its graphs, drawings or formulas.",
  input: z.object({ material, page: number.meta({ description: "Its position, not a printed number." }) }),
  isOffered: ({ model }) => model.chat.seesSlides,
  async run({ material, page }, lesson) {
    const passages = passagesFor(page, await pagesOf({ material }, lesson));
    const finding = foundPages(passages, lesson);
    const isSeen = await lesson.desk.addPicture(page, passages);
    return isSeen ? finding : { ...finding, result: `${finding.result} There is no picture.` };
  },
});

/** The student sees which pages were read. */
function foundPages(passages: readonly Passage[], lesson: Lesson): Finding {
  const finding = found(passages, lesson);
  const read = lesson.desk.passagesAt(lesson.desk.add(passages));
  const pages = read
    .flatMap(({ place }) => readPlace(place) ?? [])
    .filter(({ kind }) => kind === "page" || kind === "slide");
  const ends = new Set([pages[0]?.number, pages.at(-1)?.number]);
  const range = `${ends.size === 1 ? "page" : "pages"} ${[...ends].join("–")}`;
  return pages.length === 0 ? finding : { ...finding, detail: `${finding.detail}, ${range}` };
}

const findProblems = lookup({
  name: "find_problems",
  description: "Finds practice problems of the course, without their solutions.",
  input: z.object({
    sheet: z.string().max(200).optional().meta({ description: "Its title in the outline." }),
    problem: z.string().max(50).optional().meta({ description: "Its number in the outline." }),
    topic: z.string().max(200).optional().meta({ description: "Words that the problem may have." }),
  }),
  isOffered: ({ problems }) => problems.length > 0,
  async run({ sheet, problem, topic = "" }, lesson) {
    const fits = (name: string, wanted?: string) =>
      !wanted || wordsOf(name).join() === wordsOf(wanted).join();
    const terms = termsOf(topic);
    const best = lesson.problems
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
  isOffered: ({ tools, options, done }) =>
    maySearchWeb(tools, options) && !done.has("own_records") && !done.has("web_search"),
  async run(_input, lesson) {
    lesson.done.add("web_search");
    return found(await searchWeb(lesson, lesson.question), lesson);
  },
});

function personal(
  name: PersonalLookup,
  description: string,
  input: z.ZodType<{ title?: string | undefined }> = noInput,
): Lookup {
  return lookup({
    name,
    description,
    input,
    isOffered: ({ tools }) => tools.ownRecords?.[name] !== undefined,
    async run({ title }, { tools, done }) {
      done.add("own_records");
      return { result: (await tools.ownRecords?.[name]?.(title)) || "There is nothing to show." };
    },
  });
}

/** Takes the place of the personal lookups until the student has decided. */
const askConsent = lookup({
  name: "ask_consent",
  description:
    "Asks this student to let you read their progress, grades, feedback and dates. Call it if you need those.",
  input: noInput,
  isOffered: ({ tools, done }) => tools.mayAskConsent === true && !done.has("own_records"),
  async run(_input, { done }) {
    done.add("own_records");
    return {
      result: "They can allow it above your answer. Say so, and briefly help as far as you can without it.",
    };
  },
});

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
  askConsent,
];

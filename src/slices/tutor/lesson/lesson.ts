/** Gathers what a strong model needs for one message, so that most messages need no lookup. */
import { readPlace } from "#shared/place-address.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Answering } from "../explanation/answering.ts";
import type { Sections } from "../explanation/request.ts";
import { questionText, workText } from "../explanation/sources.ts";
import { type Recognized, workAskedAbout } from "../hints/recognize.ts";
import { closestFirst, copies, restrictedWork } from "../hints/tasks.ts";
import type { GradedWork } from "../pipeline/tools.ts";
import { searchedCharactersMax } from "../quotation/context.ts";
import { gate } from "../quotation/gate.ts";
import { openPlace } from "../quotation/open-place.ts";
import { materialsNamedIn, placeNamedIn, tokensOf } from "../quotation/place-names.ts";
import { type Course, passagesFor, readCourse, textPassages } from "./course.ts";
import { Desk, numberOf } from "./desk.ts";
import { type Exchange, rememberedTurns } from "./history.ts";
import { bytesPerToken, roomFor } from "./prompt.ts";
import type { LessonTools } from "./tools.ts";

/** What all calls and lookups of one answer share. */
export interface Lesson extends Answering {
  readonly tools: LessonTools;
  readonly question: string;
  readonly course: Course;
  readonly desk: Desk;
  readonly history: readonly Exchange[];
  /** The student's message, and what comes with it. */
  readonly asked: Sections;
  /** The page that the message names by its number, to be shown large. */
  readonly namedPage: Passage | undefined;
  /** Whether search found nothing near the message. */
  readonly isOffTopic: boolean;
  /** The graded work that the wording, the page or an attachment suggests. */
  readonly suspected: Recognized | null;
  /** The graded work that the model says the message is about. */
  graded?: GradedWork | undefined;
  /** What has happened that limits later lookups. */
  readonly done: Set<string>;
}

const foundMax = 6;
const scanNote = "(Recognized from a photo that you can't see. Lines and symbols can be missing or wrong.)\n";
export const inBrackets = (labels: readonly string[]) => labels.map((label) => `[${label}]`).join(" ");

/** `share` is how much of the usual room the course gets. */
export async function prepareLesson(answering: Answering, question: string, share: number): Promise<Lesson> {
  const { model, options } = answering;
  const tools: LessonTools = answering.tools;
  const searched = [question, options.selectedText].join(" ").slice(0, searchedCharactersMax).trim();
  const retrieved = await tools.retrieve(searched, foundMax);
  const isOffTopic = gate(retrieved, searched) === "off_topic";
  const found = isOffTopic ? [] : retrieved.passages;
  const place = placeNamedIn(question);
  const named = place === null ? [] : await passagesNamed(place, question, answering);
  const cited = options.history?.flatMap(({ citations = [] }) => citations).toReversed() ?? [];

  const desk = new Desk(answering, await tools.outline(), roomFor("added", model));
  const affordable = bytesPerToken * (tools.affordableTokens ?? Infinity);
  const course = await readCourse(desk, tools, {
    courseTitle: options.courseTitle,
    room: share * Math.min(roomFor("course", model), affordable),
    relevant: [
      named[0]?.sourceId,
      ...materialsNamedIn(tokensOf(searched), desk.materials).map(({ materialId }) => materialId),
      options.materialId,
      ...[...found.slice(0, 1), ...cited, ...found].map(({ sourceId }) => sourceId),
    ],
  });
  const page = named.find((each) => ["page", "slide"].includes(readPlace(each.place)?.kind ?? ""));
  if (page) await desk.addPicture(numberOf(page), named);
  const open = await openText(answering, desk, course);
  const asked = {
    named: inBrackets(desk.add(named)),
    open: open.text,
    today: `${new Date(tools.clock.now()).toISOString().slice(0, 10)} (UTC)`,
    work: (options.scan ? scanNote : "") + workText(options, roomFor("work", model)),
    message: questionText(question, roomFor("work", model)),
  };
  // Announcements, instructors' answers and websites are never part of the course's text.
  desk.add([...found, ...course.problems.filter(({ id }) => cited.some(({ sourceId }) => sourceId === id))]);
  return {
    ...answering,
    question,
    course,
    desk,
    asked,
    isOffTopic,
    history: rememberedTurns(answering, desk),
    namedPage: place?.number === undefined && !place?.step ? undefined : page,
    suspected: await suspectedWork(question, [...named, ...open.passages], answering),
    done: new Set(),
  };
}

/** Empty unless code can tell which page or problem is meant. The model can still look it up. */
async function passagesNamed(
  place: NonNullable<ReturnType<typeof placeNamedIn>>,
  text: string,
  { tools, options }: Answering,
): Promise<Passage[]> {
  const opening = openPlace(
    { ...place, text, mayBeGraded: restrictedWork(options).length > 0 },
    tools,
    options,
  );
  for (;;) {
    const step = await opening.next();
    if (step.done) return step.value?.quoted.map(({ passage }) => passage) ?? [];
  }
}

/** Puts the open page or problem on the desk, and says what is open. Empty if that is nothing that the student may read. */
async function openText(
  { tools, options }: Answering & { tools: LessonTools },
  desk: Desk,
  { problems }: Course,
) {
  const { materialId, page, problemId, workId } = options;
  const problem = problems.filter(({ sourceId }) => sourceId === problemId);
  if (problem.length > 0) {
    // The text of a long problem is cut short, and can end before the part that the student has reached.
    const part = tools.coach?.parts.find(({ isFinished }) => !isFinished);
    const reached = part?.label ? `\nTheir first unfinished part is ${part.label}: ${part.text}` : "";
    return { text: `The practice problem ${inBrackets(desk.add(problem))}${reached}`, passages: problem };
  }
  const material = desk.materialNumber(materialId);
  if (material === 0)
    return { text: options.gradedWork?.find(({ id }) => id === workId)?.title ?? "", passages: [] };
  if (page === undefined) return { text: `M${material}`, passages: [] };
  const passages = passagesFor(page, await textPassages(materialId, tools));
  await desk.addPicture(page, passages);
  return { text: `M${material}, at ${page}: ${inBrackets(desk.add(passages))}`, passages };
}

/** Code can't tell what a file or a photo is about, so any of them counts. */
async function suspectedWork(
  question: string,
  pointedAt: readonly Passage[],
  { tools, options }: Answering,
): Promise<Recognized | null> {
  const works = restrictedWork(options);
  const isAttached = options.attachmentText || options.photo;
  const work = isAttached
    ? closestFirst(works, workText(options))[0]
    : works.find((each) => copies(pointedAt.map(({ text }) => text).join("\n"), each));
  return (await workAskedAbout(question, tools, options)) ?? (work ? { work, how: "attached" } : null);
}

import type { Answering } from "../explanation/answering.ts";
import { contradictedClaims } from "../explanation/assess.ts";
import type { Clearance } from "../explanation/explain.ts";
import { orElse, UnusableReply } from "../explanation/request.ts";
import { attachmentNote, questionText, workText } from "../explanation/sources.ts";
import { memoryOf } from "../explanation/understand.ts";
import { unlessDisguised } from "../hints/disguise.ts";
import type { Recognized } from "../hints/recognize.ts";
import type { Chunks, Outcome, Verdict } from "../pipeline/chunks.ts";
import { traced } from "../pipeline/trace.ts";
import { type Asked, addFound, addLastCited, addOpenPlace, type Lesson, readCourse } from "./course.ts";
import { declines, forStudent, namedIn, paragraphsOf, quizzes } from "./labels.ts";
import { keyOf, runLookup } from "./lookup.ts";
import { lookups } from "./lookups.ts";
import { writeReply } from "./reply.ts";

/** Calls in which the model can write. The last one has no tools. */
export const stepsMax = 4;
const lookupsMax = 8;
const cleared: Clearance = { passed: Promise.resolve(), hasPassed: () => true };
const factsNote =
  "(The dates or grades that they ask about. They see those below your answer, and you can't.)\n";
const scanNote = "(Recognized from a photo that you can't see. Lines and symbols can be missing or wrong.)\n";

/**
 * Streams the lesson. `first` is the verdict without a model. Throws `ModelFailure` if there is no lesson, or if it has
 * to be withdrawn. If the message turns out to be about graded work, it returns that work.
 */
export async function* giveLesson(
  answering: Answering,
  asked: Asked,
  first: Verdict,
): Chunks<Verdict | Recognized> {
  const done: Lesson["done"] = new Set(asked.showsFacts ? ["own_records"] : []);
  const lesson: Lesson = { ...answering, ...asked, ...(await readCourse(answering)), done };
  const text = yield* lookUpAndWrite(lesson);
  if (typeof text !== "string") return text;
  yield* attachmentNote(lesson.options);
  const contradicted = yield* lastCheck(text, lesson);
  for (const claim of contradicted ?? []) yield { flag: { claim: forStudent(claim, text) } };
  const outcome = outcomeOf(text, lesson, first);
  return {
    outcome,
    isChecked: contradicted !== null && lesson.desk.passagesAt(namedIn(text)).length > 0,
    offersInstructor: outcome === "outside" || Boolean(contradicted?.length),
  };
}

/** Returns the reply with its labels. One that is refused before anything was shown is written again, once. */
async function* lookUpAndWrite(lesson: Lesson): Chunks<string | Recognized> {
  const { model, tools, options, desk } = lesson;
  const given = {
    outline: lesson.outline,
    open: (lesson.showsFacts ? factsNote : "") + (await addOpenPlace(lesson)),
    work: (options.scan ? scanNote : "") + workText(options),
    conversation: memoryOf(options, model),
    question: questionText(lesson.question),
  };
  addFound(lesson);
  await addLastCited(lesson);
  const results: string[] = [];
  const searched = {
    text: lesson.question,
    evidence: lesson.quotation?.evidence ?? null,
    open: lesson.pointedAt,
  };
  const called = new Set<string>();
  let isRepeating = false;
  let refusal = "";
  let checked = "";
  for (let step = 1; step <= stepsMax; step++) {
    await tools.requireConsent?.();
    await desk.requireReadable();
    const left: number = step < stepsMax && !isRepeating ? lookupsMax - results.length : 0;
    const offered = lookups.filter((each) => left > 0 && each.isOffered(lesson));
    const seen = { ...given, ...desk.sections(), lookups: results };
    const prompt = { ...seen, photo: options.photo, refusal, offered };
    const write = (clearance: Clearance) =>
      traced(tools, "write", writeReply(lesson, prompt, clearance), () => model.chat.name);
    // The check for graded work is repeated whenever the model has more to read. That is the desk's contents, plus the student's
    // records, which aren't on the desk.
    const read = JSON.stringify([seen.sources, seen.pictures, lesson.done.has("own_records") && results]);
    const result =
      read === checked ? yield* write(cleared) : yield* unlessDisguised(lesson, { ...searched, seen }, write);
    checked = read;
    if (typeof result === "string") return result;
    if (result instanceof UnusableReply) {
      if (refusal !== "") throw result;
      refusal = result.message;
      continue;
    }
    if ("work" in result) return result;
    await desk.requireReadable();
    for (const call of result.slice(0, left)) {
      if (called.has(keyOf(call))) isRepeating = true;
      else results.push(yield* runLookup(call, offered, lesson));
      called.add(keyOf(call));
    }
  }
  throw new UnusableReply("The model didn't get to an answer.");
}

/** The paragraphs that contradict the cited passages, or null if that wasn't checked. Throws if most do. */
async function* lastCheck(
  text: string,
  { model, tools, options, uses, desk, question }: Lesson,
): Chunks<readonly string[] | null> {
  const cited = namedIn(text);
  if (!uses("judge_answer") || cited.length === 0) return null;
  await tools.requireConsent?.();
  const claims = paragraphsOf(text);
  const check = () =>
    contradictedClaims(model, claims, {
      ...desk.sectionsFor(cited),
      conversation: memoryOf(options, model),
      work: workText(options),
      question: questionText(question),
    });
  const describe = ({ length }: string[]) => `${length} of ${claims.length} paragraphs contradicted`;
  const contradicted = yield* orElse(null, traced(tools, "judge_answer", check, describe));
  if (2 * (contradicted?.length ?? 0) > claims.length)
    throw new UnusableReply("The sources didn't confirm the model's answer.");
  await desk.requireReadable();
  return contradicted;
}

/**
 * A lesson's outcome, which decides whether instructors see the question in their insights. What would be private without a model
 * stays private, unless the model found an answer in the course that the relevance gate missed.
 */
function outcomeOf(text: string, { desk, done }: Lesson, { outcome: first }: Verdict): Outcome {
  if (done.has("own_records")) return "school_facts";
  if (first === "school_facts" || first === "small_talk" || first === "asked_back") return first;
  if (desk.passagesAt(namedIn(text)).length > 0) return "written";
  if (quizzes(text)) return "asked_back";
  return first === "off_topic" || declines(text) ? "off_topic" : "outside";
}

/** Answers questions about the course itself from the school's data, without a model. */

import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { dueText } from "#engines/translations/due-text.ts";
import { translatable } from "#shared/languages.ts";
import { searchTerms } from "#slices/search/api.ts";
import type { Chunks, Link, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, SchoolFacts, SchoolTopic, Tools, WorkFact } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { quoteSyllabus } from "../quotation/syllabus.ts";

const listedMax = 5;

interface Reply {
  readonly text: string;
  readonly links: readonly Link[];
}

/** What only an instructor can allow. */
const requests: readonly SchoolTopic[] = ["late", "absence", "exception"];
/** What a syllabus calls these rules. A student's own words are often others, as in "Can I hand it in on Monday?". */
const ruleWords: Partial<Record<SchoolTopic, string>> = {
  late: "late lateness extension verspätet Verspätung Fristverlängerung retraso tardía prórroga retard prolongation تأخير متأخر تمديد",
  absence:
    "absence absent attendance sick illness missed Anwesenheit Krankheit Attest asistencia ausencia enfermedad assiduité maladie الغياب الحضور",
};
/** A syllabus or an announcement often has office hours, the dates of exams and the rules for late work. */
const syllabusTopics: readonly SchoolTopic[] = ["due", "schedule", "exam", ...requests];
/** How much of the question one passage must have, to be about the same thing. */
const coverageMin = 0.5;
const calendar = { label: translatable("Calendar"), path: "/calendar" };

/** Says what the school knows, and links to where it's shown. Returns null if the materials should answer, after that. */
export async function* tellFacts(
  topic: SchoolTopic,
  question: string,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict | null> {
  const words = ruleWords[topic];
  if (words !== undefined && (yield* quoteSyllabus(question, words, tools))) {
    yield { text: "\n\n" };
    yield { text: "If you need an exception, ask your instructor as early as you can." };
    // Such a message often gives a personal reason, and instructors don't see turns with this outcome.
    return { outcome: "school_facts", offersInstructor: true };
  }
  const facts = yield* traced(tools, "school_facts", () => tools.schoolFacts(topic));
  const workId = options.workId ?? options.history?.at(-1)?.verdict?.workId;
  const current = /\b(?:it|this)\b(?! (?:week|month|course|class))/i.test(question)
    ? facts.work.filter(({ path }) => workId !== undefined && path.includes(workId))
    : [];
  const named = current.length > 0 ? current : namedWork(question, facts.work);
  const { text, links } = replyTo(topic, facts, named, tools.clock.now());
  // "What is due next?" names nothing, and any date will do.
  const dated = topic === "due" && named.length === 0 ? facts.work : named;
  const hasDate = ["due", "schedule"].includes(topic) && dated.some(({ dueAt }) => dueAt !== null);
  if (!hasDate && syllabusTopics.includes(topic) && (await isInMaterials(question, tools))) {
    if (requests.includes(topic)) yield { text: `${text}\n\n` };
    if (topic === "schedule") yield { link: calendar };
    return null;
  }
  yield { text };
  for (const link of links) yield { link };
  const offersInstructor = ["instructor", "schedule", "exam", "grading", ...requests].includes(topic);
  return { outcome: "school_facts", offersInstructor };
}

async function isInMaterials(question: string, tools: Tools): Promise<boolean> {
  return (await tools.retrieve(question, 1)).coverage >= coverageMin;
}

/** The work whose title shares the most words with the question. */
function namedWork(question: string, work: readonly WorkFact[]): WorkFact[] {
  if (/\b(?:next|upcoming)\b/i.test(question)) return [];
  const wordsOf = (text: string) => [...searchTerms(text), ...(text.match(/\d+/g) ?? [])];
  const asked = new Set(wordsOf(question));
  const shared = work.map(({ title }) => wordsOf(title).filter((word) => asked.has(word)).length);
  const most = Math.max(1, ...shared);
  const named = work.filter((_, at) => shared[at] === most);
  return named.length > listedMax ? [] : named;
}

function replyTo(topic: SchoolTopic, facts: SchoolFacts, named: readonly WorkFact[], now: number): Reply {
  if (topic === "grade") return grades(facts, named);
  if (topic === "grading") {
    const { text, links } = grades(facts, named);
    const where =
      "Your grades page shows how the total is calculated. Open an assignment or quiz to see its feedback.";
    return { text: `${text}\n\n${where}`, links };
  }
  if (topic === "exam")
    return {
      text: "I found nothing on what it covers. Your instructor can tell you.",
      links: named.map(linkTo),
    };
  if (topic === "instructor") {
    const names = new Intl.ListFormat(facts.language).format(facts.instructors.map(asMarkdown));
    const text =
      names === ""
        ? "This course has no instructor yet."
        : `This course is taught by ${names}. You can send them a question from here.`;
    return { text, links: [] };
  }
  if (requests.includes(topic))
    return {
      text: "That's up to your instructor. Tell them what happened and what you need, as early as you can.",
      links: named.map(linkTo),
    };
  if (topic === "schedule" && named.length === 0)
    return {
      text: "Look for the time and place in your calendar. If it's not there, ask your instructor.",
      links: [calendar],
    };
  const byDate = facts.work.toSorted((a, b) => (a.dueAt ?? Number.MAX_VALUE) - (b.dueAt ?? Number.MAX_VALUE));
  const upcoming = byDate.filter(({ dueAt, grade }) => (dueAt === null ? grade === null : dueAt >= now));
  const past = byDate
    .filter((work) => !upcoming.includes(work))
    .filter(({ submittedAt, grade }) => topic === "submitted" || (submittedAt === null && grade === null));
  const work = named.length > 0 ? named : [...upcoming, ...past.reverse()];
  const time = (at: number) => dueText(at, facts.timeZones, facts.language);
  const lines = work.map(({ title, dueAt, submittedAt, grade }) => {
    // There was nothing to submit for an exam on paper, or for a column of the gradebook.
    if (submittedAt === null && grade !== null && dueAt === null) return gradeLine({ title, grade });
    const due = dueAt === null ? "has no due date" : `${dueAt < now ? "was" : "is"} due ${time(dueAt)}`;
    const state =
      submittedAt === null ? "You haven't submitted it." : `You submitted it ${time(submittedAt)}.`;
    const deadline = `**${asMarkdown(title)}** ${due}.`;
    return `${deadline} ${state}`;
  });
  const how =
    topic === "submitting"
      ? "Open the assignment or quiz to see its points and to submit your work.\n\n"
      : "";
  return {
    text: how + (list(lines) || "Nothing is due for you in this course right now."),
    links: [
      ...work.slice(0, listedMax).map(linkTo),
      { label: translatable("All assignments"), path: facts.paths.work },
    ],
  };
}

function grades({ work, total, paths }: SchoolFacts, named: readonly WorkFact[]): Reply {
  const graded = work.filter(({ grade }) => grade !== null).sort((a, b) => (b.dueAt ?? 0) - (a.dueAt ?? 0));
  const lines = (named.length > 0 ? named : graded).map(gradeLine);
  const overall = total === null ? "" : `Your grade in this course so far is **${asMarkdown(total)}**.`;
  const paragraphs = named.length > 0 ? [list(lines), overall] : [overall, list(lines)];
  return {
    text: paragraphs.join("\n\n").trim() || "You have no grades in this course yet.",
    links: [...named.map(linkTo), { label: translatable("Grades"), path: paths.grades }],
  };
}

function gradeLine({ title, grade }: Pick<WorkFact, "title" | "grade">): string {
  return `**${asMarkdown(title)}**: ${asMarkdown(grade ?? translatable("not graded yet"))}`;
}

function list(lines: readonly string[]): string {
  if (lines.length <= 1) return lines.join("");
  const rest = lines.length > listedMax ? [translatable(`and ${lines.length - listedMax} more`)] : [];
  return [...lines.slice(0, listedMax), ...rest].map((line) => `- ${line}`).join("\n");
}

function linkTo({ title, path }: WorkFact): Link {
  return { label: title, path };
}

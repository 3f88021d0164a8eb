/** Finds the course's own rule on late work, absences and the like. */
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { isOrganizational } from "#engines/guide/organizational.ts";
import { ownHeading } from "#engines/text-analysis/parts.ts";
import { matchingWords, type Passage } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { cite } from "./cite.ts";
import { wholeExcerpt } from "./excerpts.ts";
import { citationChunks, passagesText } from "./quote.ts";

/** The lectures can have many passages with a question's other words, such as "problem" or "day". */
const candidatesMax = 60;

/**
 * Quotes the passage about how the course is run that has most of `words`, which name the rule. Returns false, without a
 * reply, if none has any.
 */
export async function* quoteSyllabus(question: string, words: string, tools: Tools): Chunks<boolean> {
  const search = () => tools.retrieve(question, candidatesMax, words);
  const { passages, language } = yield* traced(tools, "retrieve", search);
  const syllabus = (await tools.outline()).find(({ isSyllabus }) => isSyllabus);
  const isAboutCourse = ({ sourceId, title, heading }: Passage) =>
    sourceId === syllabus?.materialId || isOrganizational(title, [{ heading: ownHeading(heading) }]);
  const shared = ({ heading, text }: Passage) => matchingWords(`${heading}\n${text}`, words, language).length;
  const quoted = passages
    .filter((each) => isAboutCourse(each) && shared(each) > 0)
    .toSorted((one, other) => shared(other) - shared(one))
    .slice(0, 1)
    .flatMap(wholeExcerpt);
  const citations = await cite({ quoted }, tools);
  const [first] = citations;
  if (first === undefined) return false;
  const { number } = first;
  const title = asMarkdown(first.title);
  yield { text: passagesText(quoted, `This rule in “${title}” may apply [${number}]:`) };
  yield* citationChunks(citations, quoted, null);
  return true;
}

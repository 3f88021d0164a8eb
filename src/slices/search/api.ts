/** What other slices may use of search. */
export { matchingWords } from "#engines/text-index/ranking/question-terms.ts";
export { searchTerms, stopWords } from "#engines/text-index/ranking/terms.ts";
export type { Search } from "./access.ts";
export { embedNext } from "./embed-passages.ts";
export type { SearchEngines } from "./rank.ts";
export {
  neighborsOf,
  type Passage,
  passagesInOrder,
  type Retrieved,
  rankPassages,
  readablePassages,
  retrieve,
  stillReadable,
} from "./retrieve.ts";
export { allowedSources, similarSources } from "./similar-sources.ts";
export { type IndexedPassage, passageIdOf, passagesOfSources, StillReading } from "./source-passages.ts";

/** The calls of the searching thread that rank passages. Those that return null are still loading, and need another call. */

import type { DatabaseSync } from "node:sqlite";
import { present } from "#base/assert.ts";
import { foldText } from "#base/folding.ts";
import type { AllowedSource, EntryAddress, Neighbors, Ranking, RankQuestion, StoredEntry } from "../port.ts";
import { hitOf, type Row, writtenEntry } from "../rows.ts";
import { guessedLengthMin, slipsBetween, uncheckedLengthMin } from "../spelling.ts";
import { inSnapshot } from "../transaction.ts";
import type { Vocabulary } from "../vocabulary.ts";
import { termCode } from "./analysis.ts";
import { fuse } from "./fusion.ts";
import { createSegments, eachPosting, type Segment } from "./segments.ts";
import { termCodesFor } from "./term-codes.ts";
import { searchTerms, stopWords, tokensOf } from "./terms.ts";

/** With more unknown words, a question is about something else or in another language. */
const unknownWordsMax = 12;
/** In a shorter word, two errors too often give another real word. */
const twoSlipsLengthMin = 9;

const fields = "id, kind, source_id, part, place, sha256, text_key, title, heading, body, written";

export function createRanker(database: DatabaseSync, vocabulary: Vocabulary) {
  const scopeOf = createSegments(database);
  const hasModel = database.prepare("select 1 from vector_model where id = ?");
  const byId = database.prepare(`select ${fields} from entries where id = ?`);
  const byAddress = database.prepare(
    "select id, part from entries indexed by entries_by_text where text_key = ? and kind = ? and source_id = ? and sha256 = ?",
  );
  const beside = (where: string) =>
    database.prepare(
      `select ${fields} from entries where kind = ? and source_id = ? and part = ? and body <> '' and ${where} limit 1`,
    );
  const [previous, next] = [beside("id < ? order by id desc"), beside("id > ? order by id")];
  const ofSource = database.prepare(
    `select ${fields} from entries where kind = ? and source_id = ? and body <> ''
     and sha256 in (select value from json_each(?)) order by part, id limit ? offset ?`,
  );
  const occurs = database.prepare(
    "select 1 from texts where texts match ? and rowid in (select value from json_each(?)) limit 1",
  );

  /**
   * How many entries have any form of the word. It's 0 unless one of them has exactly this spelling, which might otherwise come
   * from a draft that the asker can't read.
   */
  function usesOf(word: string, segments: readonly Segment[]): number {
    const code = termCode(searchTerms(word)[0] ?? word);
    const ids: number[] = [];
    for (const segment of segments) eachPosting(segment, code, (row) => ids.push(segment.entryIds[row] ?? 0));
    return ids.length > 0 && occurs.get(`"${word}"`, JSON.stringify(ids.slice(0, 200))) ? ids.length : 0;
  }

  function correctionOf(word: string, segments: readonly Segment[]): string | undefined {
    const limit = word.length < twoSlipsLengthMin ? 1 : 2;
    const guesses = vocabulary.near(word).flatMap(({ term }) => {
      const slips = slipsBetween(word, term, limit);
      if (slips === 0 || slips > limit) return [];
      return [{ term, slips, uses: stopWords.has(term) ? 1 : usesOf(term, segments) }];
    });
    return guesses.filter(({ uses }) => uses > 0).sort((a, b) => a.slips - b.slips || b.uses - a.uses)[0]
      ?.term;
  }

  return {
    rank: (question: RankQuestion): Ranking | null =>
      inSnapshot(database, () => {
        const scope = scopeOf(question.sources);
        if (scope === null) return null;
        const { meaning } = question;
        const isComparable = meaning !== null && hasModel.get(meaning.modelId) !== undefined;
        const asked = isComparable ? question : { ...question, meaning: null };
        const { scored, lacksVectors, ...figures } = fuse(scope.segments, asked);
        return {
          ...figures,
          entries: scored.map((each) => ({
            ...entryOf(present(byId.get(each.entryId), "a ranked entry")),
            ...each,
          })),
          isIndexing: scope.isReading || (meaning !== null && lacksVectors),
        };
      }),
    unknownWords: (words: string, sources: readonly AllowedSource[]): Map<string, string | null> | null =>
      inSnapshot(database, () => {
        const segments = scopeOf(sources)?.segments;
        if (segments === undefined) return null;
        const codesOf = termCodesFor(words, segments);
        const unknown = [...new Set(tokensOf(words))].filter((word) => {
          const [term] = /^\p{LC}+$/u.test(word) && !isContraction(word) ? searchTerms(word) : [];
          return term !== undefined && codesOf(term).entries === 0;
        });
        // Lyceum only has a list of real words for English.
        const lengthMin = segments.every(({ language }) => language === "en")
          ? guessedLengthMin
          : uncheckedLengthMin;
        const isGuessed = (word: string) => unknown.length <= unknownWordsMax && word.length >= lengthMin;
        return new Map(
          unknown.map((word) => [word, (isGuessed(word) && correctionOf(foldText(word), segments)) || null]),
        );
      }),
    entries: (
      { kind, sourceId, versions }: Required<AllowedSource>,
      { offset, limit }: { offset: number; limit: number },
    ) => ofSource.all(kind, sourceId, JSON.stringify(versions), limit, offset).map(entryOf),
    neighbors: ({ textKey, kind, sourceId, sha256 }: EntryAddress): Neighbors =>
      inSnapshot(database, () => {
        const entry = byAddress.get(textKey, kind, sourceId, sha256);
        const [before = null, after = null] = [previous, next].map((side) => {
          const row = entry && side.get(kind, sourceId, String(entry.part), Number(entry.id));
          return row && entryOf(row);
        });
        return { before, after };
      }),
  };
}

/** "dont" and "isnt" only lack their apostrophe. */
function isContraction(word: string): boolean {
  return /nt$/i.test(word) && stopWords.has(word.slice(0, -1).toLowerCase());
}

function entryOf(row: Row): StoredEntry {
  return { ...hitOf(row), ...writtenEntry(row), textKey: String(row.text_key) };
}

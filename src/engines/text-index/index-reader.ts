/** Searches the index file. Everything here is synchronous and limited, and runs in its own thread. */
import type { DatabaseSync } from "node:sqlite";
import { excerptCharactersMax, excerptOf, hitBegin, hitEnd } from "./excerpt.ts";
import type { Hits, IndexHit, Marked, TextQuestion } from "./port.ts";
import { createRanker } from "./ranking/ranker.ts";
import { hitOf } from "./rows.ts";
import { createSourceReader } from "./source-reader.ts";
import { guessedLengthMin, guesses } from "./spelling.ts";
import { createVocabulary } from "./vocabulary.ts";
import { markOf, matchOf, readable, type Strictness, type Term, termsOf } from "./words.ts";

/** How many similar words to try for an unknown word, and how many combinations of them. */
const guessesMax = 3;

export type IndexReader = ReturnType<typeof createIndexReader>;

export function createIndexReader(database: DatabaseSync) {
  const find = {
    texts: finder(database, "texts"),
    stems: finder(database, "stems"),
  };
  // The plus keeps SQLite from looking up the rows one by one. Each lookup would collect all words with that beginning
  // again.
  const marked = database.prepare(
    `select e.id as id, e.heading as heading,
            highlight(texts, 2, '${hitBegin}', '${hitEnd}') as excerpt
     from texts join entries e on e.id = texts.rowid
     where texts match ? and +texts.rowid in (select value from json_each(?))`,
  );
  const unmarked = database.prepare(
    `select id, heading, substr(body, 1, ${2 * excerptCharactersMax}) as excerpt
     from entries where id in (select value from json_each(?))`,
  );
  const knows = database.prepare("select 1 from words where term = ? and col <> 'audience' limit 1");
  const vocabulary = createVocabulary(database);

  function ask(terms: readonly Term[], strictness: Strictness, question: TextQuestion): IndexHit[] {
    const match = matchOf(terms, strictness, question);
    if (match === null) return [];
    const table = strictness === "exact" ? find.texts : find.stems;
    const allowed =
      question.sources && new Map(question.sources.map((one) => [`${one.kind} ${one.sourceId}`, one]));
    const isAllowed = ({ kind, sourceId, sha256 }: IndexHit) => {
      const source = allowed?.get(`${kind} ${sourceId}`);
      return allowed === undefined || (source !== undefined && (source.versions?.includes(sha256) ?? true));
    };
    const hits: IndexHit[] = [];
    for (const row of table.iterate(match)) {
      const hit = hitOf(row);
      if (isAllowed(hit) && hits.push(hit) >= question.limit) break;
    }
    return hits;
  }

  return {
    ...createRanker(database, vocabulary),
    ...createSourceReader(database),
    search(question: TextQuestion): Hits {
      const terms = termsOf(question.words);
      if (question.manner === "similar") return { hits: ask(terms, "some", question), match: "some" };
      const exact = ask(terms, "exact", question);
      if (exact.length >= question.limit) return { hits: exact, match: "all" };
      const isQuoted = terms.some((term) => term.isQuoted);
      const known = new Set(exact.map(({ entryId }) => entryId));
      // Stems do not keep the order of words, so phrases can't be found there.
      const isOrdered = terms.some(({ words }) => words.length > 1);
      const stemmed = isOrdered ? [] : ask(terms, "stemmed", question);
      const hits = [...exact, ...stemmed.filter(({ entryId }) => !known.has(entryId))];
      if (hits.length > 0 || terms.length < 2 || isQuoted || question.manner === "all")
        return { hits: hits.slice(0, question.limit), match: "all" };
      return { hits: ask(terms, "some", question), match: "some" };
    },
    excerpts(entryIds: readonly number[], words: string) {
      const match = markOf(termsOf(words));
      const ids = JSON.stringify(entryIds);
      const excerpts = new Map<number, { readonly heading: string; readonly excerpt: Marked }>();
      const found = match === null ? [] : marked.all(match, ids);
      for (const { id, heading, excerpt } of [...unmarked.all(ids), ...found])
        excerpts.set(Number(id), {
          heading: readable(String(heading)),
          excerpt: excerptOf(String(excerpt)),
        });
      return excerpts;
    },
    corrections(words: string): string[] {
      const terms = termsOf(words).flatMap((term) => term.words);
      const choices = terms.map((term): readonly string[] => {
        const folded = fold(term);
        const length = [...folded].length;
        if (length < guessedLengthMin || knows.get(folded) !== undefined) return [term];
        const found = guesses(folded, vocabulary.near(folded), guessesMax);
        return found.length > 0 ? found : [term];
      });
      const asked = terms.join(" ");
      const combinations = Array.from({ length: guessesMax }, (_, index) =>
        choices.map((each) => each[Math.min(index, each.length - 1)]).join(" "),
      );
      return [...new Set(combinations)].filter((each) => each !== asked);
    },
    close(): void {
      database.close();
    },
  };
}

function finder(database: DatabaseSync, table: "texts" | "stems") {
  return database.prepare(
    `select e.id, e.kind, e.source_id, e.part, e.place, e.sha256
     from ${table} cross join entries e on e.id = ${table}.rowid where ${table} match ? order by rank`,
  );
}

/** Folds a word like the tokenizer. */
function fold(word: string): string {
  return word.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "");
}

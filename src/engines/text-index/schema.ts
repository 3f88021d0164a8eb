/**
 * The tables of the index file. `entries` has the text once. `texts` finds exact words and their beginnings, `stems`
 * finds other forms of English words. Both use FTS5 and refer to `entries`.
 * `vectors` has one vector for each different text, all from the model in `vector_model`.
 */
import type { DatabaseSync } from "node:sqlite";
import { inTransaction } from "./transaction.ts";

/** Increase this when you change the tables. Older files are then deleted and rebuilt. */
const formatVersion = 7;
/** Files from this format on have the same tables of vectors. */
const vectorFormatVersion = 4;

/** How much a word counts in the title, the heading and the body. The audience does not count. */
const weights = "8.0, 4.0, 1.0, 0.0";

/**
 * Ignores case and accents: `naive` finds `naïve`. Other special letters are already replaced (`plain` in the writer).
 */
const tokenizer = "unicode61 remove_diacritics 2";

export const columns = ["title", "heading", "body", "audience"] as const;

/** SQL for a revision that a source has never had, even before a rebuild. It fits a JavaScript number. */
export const newRevision = "random() >> 12";

/** SQL for whose turn an entry waits for: the first audience after its kind, which is its course. */
export function turnOf(audience: string): string {
  const rest = `substr(${audience}, instr(${audience}, ' ') + 1) || ' '`;
  return `substr(${rest}, 1, instr(${rest}, ' '))`;
}

/** Creates missing tables. A file of another format becomes empty. */
export function openTables(database: DatabaseSync): void {
  database.exec("pragma journal_mode = wal; pragma synchronous = normal; pragma secure_delete = on;");
  const { user_version: found } = database.prepare("pragma user_version").get() as { user_version: number };
  if (found === formatVersion) return;
  inTransaction(database, () => {
    if (found < vectorFormatVersion || found > formatVersion) makeVectorTables(database);
    startAgain(database);
  });
}

/**
 * Empties the file in a transaction, so that a full disk can't leave it without its tables. Vectors take long to make,
 * so they stay until it's clear which are needed again.
 */
export function startAgain(database: DatabaseSync): void {
  dropTables(database);
  makeTables(database);
  makeTriggers(database);
  database.exec("insert or ignore into released select text_key from vectors");
}

function dropTables(database: DatabaseSync): void {
  database.exec(`
    drop table if exists words;
    drop table if exists texts;
    drop table if exists stems;
    drop table if exists entries;
    drop table if exists files;
    drop table if exists facts;
    drop table if exists sources;
    drop table if exists audiences;
    drop table if exists languages;
    drop table if exists unembedded;
  `);
}

function makeTables(database: DatabaseSync): void {
  database.exec(`
    create table facts (name text primary key, value integer not null) strict;
    create table entries (
      id integer primary key,
      kind text not null, source_id text not null, part text not null, place text not null, sha256 text not null,
      text_key text not null, length integer not null, english integer not null, weight real not null, terms blob not null,
      title text not null, heading text not null, body text not null, written text not null, audience text not null
    ) strict;
    create index entries_by_source on entries (kind, source_id, part);
    create index entries_by_text on entries (text_key, kind, source_id);
    create table sources (
      kind text not null, source_id text not null, revision integer not null, language text not null,
      primary key (kind, source_id)
    ) strict, without rowid;
    create table audiences (
      kind text not null, source_id text not null, audience text not null, primary key (kind, source_id, audience)
    ) strict, without rowid;
    create index audiences_by_name on audiences (audience);
    create table languages (audience text primary key, language text not null) strict, without rowid;
    create table unembedded (entry_id integer primary key, turn text not null) strict;
    create index unembedded_by_turn on unembedded (turn);
    create table files (
      kind text not null, source_id text not null, sha256 text not null, media_type text not null,
      bytes integer not null, title text not null, audiences text not null,
      state text not null, attempts integer not null, try_at integer not null, problem text, remarks text not null,
      page_texts text not null,
      primary key (kind, source_id)
    ) strict;
    create index files_by_content on files (sha256) where state = 'read';
    create index files_by_turn on files (state, try_at);
    create virtual table texts using fts5 (
      ${columns.join(", ")}, content = entries, content_rowid = id, prefix = '2 3', tokenize = '${tokenizer}'
    );
    create virtual table stems using fts5 (
      ${columns.join(", ")}, content = entries, content_rowid = id, detail = column, tokenize = 'porter ${tokenizer}'
    );
    create virtual table words using fts5vocab (texts, col);
    pragma user_version = ${formatVersion};
  `);
  for (const table of ["texts", "stems"]) {
    // Deleted text must disappear from the file, because it may be about a person.
    database.exec(`insert into ${table} (${table}, rank) values ('secure-delete', 1)`);
    database.exec(`insert into ${table} (${table}, rank) values ('rank', 'bm25(${weights})')`);
  }
}

/** `released` has the vectors that may no longer be needed. */
function makeVectorTables(database: DatabaseSync): void {
  database.exec(`
    drop table if exists vectors;
    drop table if exists vector_model;
    drop table if exists released;
    create table vectors (text_key text primary key, vector blob not null) strict;
    create table vector_model (id text primary key) strict;
    create table released (text_key text primary key) strict, without rowid;
  `);
}

/** Every change gives a source a new revision, which tells the searching thread to load it again. */
function makeTriggers(database: DatabaseSync): void {
  const revise = `update sources set revision = ${newRevision} where (kind, source_id)`;
  database.exec(`
    create trigger entry_added after insert on entries begin
      ${revise} = (new.kind, new.source_id);
      insert into unembedded select new.id, ${turnOf("new.audience")}
        where not exists (select 1 from vectors where text_key = new.text_key);
    end;
    create trigger entry_deleted after delete on entries begin
      ${revise} = (old.kind, old.source_id);
      delete from unembedded where entry_id = old.id;
      insert or ignore into released select text_key from vectors where text_key = old.text_key;
    end;
    create trigger if not exists vector_added after insert on vectors begin
      ${revise} in (select kind, source_id from entries where text_key = new.text_key);
      delete from unembedded where entry_id in (select id from entries where text_key = new.text_key);
    end;
  `);
}

/** Changes the index file. Everything here is synchronous and runs in its own thread. */

import type { DatabaseSync } from "node:sqlite";
import { withPlainLetters } from "#base/folding.ts";
import { inChunks } from "./chunks.ts";
import type {
  Audiences,
  FileOutcome,
  FileQueue,
  IndexEntry,
  IndexStatus,
  QueuedFile,
  Source,
  SourceChange,
} from "./port.ts";
import { analyze } from "./ranking/analysis.ts";
import { filePart, textColumns, textKeyOf, writtenEntry } from "./rows.ts";
import { columns, openTables, startAgain } from "./schema.ts";
import { createSourceLanguages } from "./source-languages.ts";
import { createStatements } from "./statements.ts";
import { inTransaction } from "./transaction.ts";
import { createVectorWriter, deleteUnusedVectors } from "./vector-writer.ts";
import { kindWord } from "./words.ts";

/** What the index gets from an entry. Audiences are ids. */
const plainColumns = columns.map((name) => (name === "audience" ? name : `plain(${name})`)).join(", ");

const ofPart = "kind = ? and source_id = ? and part = ?";

interface WantedFile {
  readonly title: string;
  readonly sha256: string;
  readonly audience: string;
}

/** The calls that change the index, by name. */
export type IndexWriter = ReturnType<typeof createIndexWriter>;

export function createIndexWriter(database: DatabaseSync) {
  openTables(database);
  // The index gets plain letters (`lodz` finds `Łódź`), but excerpts come from the original text. Both have the same
  // words in the same places.
  database.function("plain", { deterministic: true }, (text) => withPlainLetters(String(text)));
  const statements = createStatements(database);
  const { run, all } = statements;
  const { languageOf, updateLanguage, setLanguage } = createSourceLanguages(statements);
  const transaction = <T>(work: () => T): T => inTransaction(database, work);

  function fact(name: string): number | null {
    const [row] = all("select value from facts where name = ?", name);
    return row === undefined ? null : Number(row.value);
  }

  function setFact(name: string, value: number): void {
    run(
      "insert into facts values (?, ?) on conflict (name) do update set value = excluded.value",
      name,
      value,
    );
  }

  /** Adds the words of entries to the index or removes them. The entries themselves must not change in between. */
  function indexWords(how: "insert" | "delete", where: string, ...values: (string | number)[]): void {
    for (const table of ["texts", "stems"]) {
      const [column, command] = how === "delete" ? [`${table}, `, "'delete', "] : ["", ""];
      run(
        `insert into ${table} (${column}rowid, ${columns.join(", ")})
         select ${command}id, ${plainColumns} from entries where ${where}`,
        ...values,
      );
    }
  }

  function forget(where: string, ...values: (string | number)[]): void {
    indexWords("delete", where, ...values);
    run(`delete from entries where ${where}`, ...values);
  }

  function add(
    { kind, sourceId }: Source,
    entry: IndexEntry,
    { part, sha256, audience }: { part: string; sha256: string; audience: string },
  ): void {
    const { length, english, weight, terms } = analyze(entry, languageOf({ kind, sourceId }));
    const origin = [kind, sourceId, part, entry.place, sha256];
    const forRanking = [textKeyOf(entry), length, english, weight, terms];
    const values = [...origin, ...forRanking, ...textColumns(entry), audience];
    const { lastInsertRowid } = run(
      `insert into entries values (null${", ?".repeat(values.length)})`,
      ...values,
    );
    indexWords("insert", "id = ?", Number(lastInsertRowid));
    if (entry.authorId)
      run("update unembedded set turn = ? where entry_id = ?", entry.authorId, Number(lastInsertRowid));
  }

  function addFromFile(source: Source, entries: readonly IndexEntry[], file: WantedFile): void {
    const { title, sha256, audience } = file;
    for (const entry of entries) add(source, { ...entry, title }, { part: filePart, sha256, audience });
  }

  const fileEntries = (kind: string, sourceId: string) =>
    all(`select * from entries where ${ofPart} order by id`, kind, sourceId, filePart).map(writtenEntry);

  function register({ kind, sourceId }: Source, audiences: Audiences): void {
    run("insert or ignore into sources values (?, ?, 0, 'en')", kind, sourceId);
    run("delete from audiences where kind = ? and source_id = ?", kind, sourceId);
    for (const each of audiences)
      run("insert or ignore into audiences values (?, ?, ?)", kind, sourceId, each);
    updateLanguage({ kind, sourceId });
  }

  function remove(kind: string, sourceId: string): void {
    forget("kind = ? and source_id = ?", kind, sourceId);
    for (const table of ["files", "sources", "audiences"])
      run(`delete from ${table} where kind = ? and source_id = ?`, kind, sourceId);
  }

  /** A rebuild or a new version of a file brings back most texts, so their vectors stay until it has been read. */
  function tidyVectors(): void {
    const [unread] = all("select 1 from files where state = 'waiting' and try_at = 0 limit 1");
    if (unread === undefined && fact("position") !== null) deleteUnusedVectors(statements);
  }

  const audienceOf = (source: Source, audiences: readonly string[]) =>
    [kindWord(source.kind), ...audiences].join(" ");

  function change(one: SourceChange): void {
    if (one.change === "forget")
      for (const row of all("select kind, source_id from audiences where audience = ?", one.audience))
        remove(String(row.kind), String(row.source_id));
    else if (one.change === "language") setLanguage(one.audience, one.language);
    else if (one.change === "remove") remove(one.kind, one.sourceId);
    else {
      register(one, one.audiences);
      const audience = audienceOf(one, one.audiences);
      if (one.change === "replace") replace(one, audience);
      else wantFile(one, audience);
    }
  }

  /** Keeps entries that stay the same, because long threads change one answer at a time. */
  function replace(one: Extract<SourceChange, { change: "replace" }>, audience: string): void {
    const { kind, sourceId, part, edition: sha256 = "" } = one;
    const compared = "place, sha256, audience, title, heading, body, written";
    const rows = all(`select id, ${compared} from entries where ${ofPart}`, kind, sourceId, part);
    const before = Map.groupBy(rows, ({ id: _id, ...row }) => JSON.stringify(Object.values(row)));
    const keyOf = (entry: IndexEntry) =>
      JSON.stringify([entry.place, sha256, audience, ...textColumns(entry)]);
    const added = one.entries
      .flatMap(inChunks)
      .filter((entry) => before.get(keyOf(entry))?.pop() === undefined);
    for (const { id } of [...before.values()].flat()) forget("id = ?", Number(id));
    for (const entry of added) add(one, entry, { part, sha256, audience });
  }

  function wantFile(one: Extract<SourceChange, { change: "file" }>, audience: string): void {
    const { kind, sourceId, file } = one;
    const [known] = all(
      "select sha256, title, audiences, page_texts from files where kind = ? and source_id = ?",
      ...[kind, sourceId],
    );
    const audiences = JSON.stringify(one.audiences);
    const { pageTextsEdition = "" } = file;
    if (known?.sha256 !== file.sha256 || known.page_texts !== pageTextsEdition) {
      forget(ofPart, kind, sourceId, filePart);
      run(
        "insert or replace into files values (?, ?, ?, ?, ?, ?, ?, 'waiting', 0, 0, null, '{}', ?)",
        ...[kind, sourceId, file.sha256, file.mediaType, file.bytes, file.title, audiences, pageTextsEdition],
      );
    } else if (known.title !== file.title || known.audiences !== audiences) {
      run(
        "update files set title = ?, audiences = ? where kind = ? and source_id = ?",
        ...[file.title, audiences, kind, sourceId],
      );
      const entries = fileEntries(kind, sourceId);
      forget(ofPart, kind, sourceId, filePart);
      addFromFile(one, entries, { title: file.title, sha256: file.sha256, audience });
    }
  }

  /** The title and the audiences may have changed since the file was taken from the queue. */
  function stillWanted(file: QueuedFile): WantedFile | undefined {
    const { kind, sourceId, sha256 } = file;
    const [row] = all(
      "select * from files where kind = ? and source_id = ? and sha256 = ?",
      kind,
      sourceId,
      sha256,
    );
    if (
      row === undefined ||
      row.page_texts !== (file.pageTextsEdition ?? "") ||
      languageOf(file) !== file.language
    )
      return undefined;
    const audience = audienceOf(file, JSON.parse(String(row.audiences)) as string[]);
    return { title: String(row.title), sha256, audience };
  }

  function setRemarks({ kind, sourceId, sha256 }: QueuedFile, json: string): void {
    run(
      "update files set remarks = ? where kind = ? and source_id = ? and sha256 = ?",
      json,
      kind,
      sourceId,
      sha256,
    );
  }

  return {
    ...createVectorWriter(database, statements),
    position(version: number): number {
      return fact("version") === version ? (fact("position") ?? -1) : -1;
    },
    startOver(version: number): void {
      statements.clear();
      transaction(() => {
        startAgain(database);
        setFact("version", version);
      });
    },
    apply(changes: readonly SourceChange[], upTo: number | null): void {
      transaction(() => {
        for (const each of changes) change(each);
        if (upTo !== null) setFact("position", upTo);
        tidyVectors();
      });
    },
    nextFile(now: number, queue: FileQueue): QueuedFile | null {
      const [row] = all(
        "select * from files where state = ? and try_at <= ? order by try_at, attempts, bytes limit 1",
        queue,
        now,
      );
      if (row === undefined) return null;
      const source = { kind: String(row.kind), sourceId: String(row.source_id) };
      return {
        ...source,
        language: languageOf(source),
        sha256: String(row.sha256),
        mediaType: String(row.media_type),
        bytes: Number(row.bytes),
        title: String(row.title),
        audiences: JSON.parse(String(row.audiences)) as string[],
        attempts: Number(row.attempts),
        ...(row.page_texts !== "" && { pageTextsEdition: String(row.page_texts) }),
      };
    },
    /** Counts the attempt before the file is read, so that a file that crashes the server comes last after the next start. */
    beginFile(file: QueuedFile): void {
      const { kind, sourceId, sha256 } = file;
      if (stillWanted(file) === undefined) return;
      transaction(() => {
        forget(ofPart, kind, sourceId, filePart);
        run(
          "update files set attempts = attempts + 1 where kind = ? and source_id = ? and sha256 = ?",
          ...[kind, sourceId, sha256],
        );
      });
    },
    copyFile(file: QueuedFile): boolean {
      return transaction(() => {
        const [read] = all(
          `select kind, source_id, remarks from files join sources using (kind, source_id)
           where sha256 = ? and media_type = ? and language = ? and page_texts = ? and state = 'read' limit 1`,
          ...[file.sha256, file.mediaType, file.language, file.pageTextsEdition ?? ""],
        );
        const wanted = stillWanted(file);
        if (read === undefined || wanted === undefined) return false;
        forget(ofPart, file.kind, file.sourceId, filePart);
        addFromFile(file, fileEntries(String(read.kind), String(read.source_id)), wanted);
        setRemarks(file, String(read.remarks));
        return true;
      });
    },
    addFileEntries(file: QueuedFile, entries: readonly IndexEntry[]): boolean {
      return transaction(() => {
        const wanted = stillWanted(file);
        if (wanted === undefined) return false;
        addFromFile(file, entries.flatMap(inChunks), wanted);
        return true;
      });
    },
    settleFile(file: QueuedFile, { problem, retryAt, hasScans, remarks }: FileOutcome): void {
      // It has been queued again, such as in another language.
      if (stillWanted(file) === undefined) return;
      if (remarks !== undefined) setRemarks(file, JSON.stringify(remarks));
      const key = [file.kind, file.sourceId, file.sha256];
      const ofFile = "where kind = ? and source_id = ? and sha256 = ?";
      // Scans begin without `beginFile`, so their attempts are counted here.
      const later = "try_at = ?, attempts = attempts + (state = 'scanning')";
      if (retryAt !== null) run(`update files set ${later} ${ofFile}`, retryAt, ...key);
      else if (hasScans) run(`update files set state = 'scanning' ${ofFile}`, ...key);
      else
        run(
          `update files set state = ?, problem = ? ${ofFile}`,
          ...[problem === null ? "read" : "failed", problem, ...key],
        );
      tidyVectors();
    },
    status(): IndexStatus {
      const [row] = all(
        `select (select count(*) from entries) as entries,
                (select count(*) from files where state in ('waiting', 'scanning')) as queued,
                (select count(*) from files where state = 'failed') as failed,
                (select count(*) from unembedded) as unembedded,
                (select page_count * page_size from pragma_page_count, pragma_page_size) as bytes`,
      );
      return {
        entries: Number(row?.entries),
        queuedFiles: Number(row?.queued),
        failedFiles: Number(row?.failed),
        entriesWithoutVector: Number(row?.unembedded),
        bytes: Number(row?.bytes),
      };
    },
    /** Leaves no trace of deleted text in the log next to the file. */
    close(): void {
      deleteUnusedVectors(statements);
      database.exec("pragma wal_checkpoint(truncate)");
      database.close();
    },
  };
}

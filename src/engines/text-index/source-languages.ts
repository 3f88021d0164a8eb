/** The language of each source. It comes from its audiences, such as its course, and is English without one. */
import { isLanguage, type Language } from "#shared/languages.ts";
import type { Source } from "./port.ts";
import { analyze } from "./ranking/analysis.ts";
import { writtenEntry } from "./rows.ts";
import { newRevision } from "./schema.ts";
import type { Statements } from "./statements.ts";

const ofSource = "kind = ? and source_id = ?";

export function createSourceLanguages({ run, all }: Statements) {
  function languageOf({ kind, sourceId }: Source): Language {
    const [row] = all(`select language from sources where ${ofSource}`, kind, sourceId);
    return isLanguage(row?.language) ? row.language : "en";
  }

  /** Call it when the audiences of a source or their languages have changed. */
  function updateLanguage(source: Source): void {
    const key = [source.kind, source.sourceId];
    const [row] = all(
      `select language from audiences join languages using (audience) where ${ofSource}`,
      ...key,
    );
    const language = isLanguage(row?.language) ? row.language : "en";
    if (language === languageOf(source)) return;
    run(`update sources set language = ?, revision = ${newRevision} where ${ofSource}`, language, ...key);
    for (const entry of all(`select * from entries where ${ofSource}`, ...key))
      run(
        "update entries set terms = ? where id = ?",
        analyze(writtenEntry(entry), language).terms,
        Number(entry.id),
      );
    // Read the source's files again, because the OCR of scanned pages used the previous language.
    run(
      `update files set state = 'waiting', attempts = 0, try_at = 0, problem = null where ${ofSource}`,
      ...key,
    );
  }

  function setLanguage(audience: string, language: Language): void {
    const [known] = all("select language from languages where audience = ?", audience);
    if ((known?.language ?? "en") === language) return;
    run("insert or replace into languages values (?, ?)", audience, language);
    for (const row of all("select kind, source_id from audiences where audience = ?", audience))
      updateLanguage({ kind: String(row.kind), sourceId: String(row.source_id) });
  }

  return { languageOf, updateLanguage, setLanguage };
}

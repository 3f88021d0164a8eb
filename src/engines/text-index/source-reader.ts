/** The calls of the searching thread that are about whole sources. */
import type { DatabaseSync } from "node:sqlite";
import type { FileRemarks, FileState, Source, SourceProgress, TextQuestion } from "./port.ts";

export function createSourceReader(database: DatabaseSync) {
  const ofKinds = "($kinds is null or kind in (select value from json_each($kinds))) limit $limit";
  const ofEveryone = database.prepare(`select kind, source_id from sources where ${ofKinds}`);
  const ofAudiences = database.prepare(
    `select distinct kind, source_id from audiences indexed by audiences_by_name
     where audience in (select value from json_each($audiences)) and ${ofKinds}`,
  );
  const ofSource = "where e.kind = s.kind and e.source_id = s.source_id";
  const progress = database.prepare(
    `select f.sha256, f.state, f.problem, f.remarks,
            (select count(*) from entries e ${ofSource}) as entries,
            (select count(*) from entries e ${ofSource} and part = 'file') as file_entries,
            (select count(*) from entries e cross join unembedded on entry_id = e.id ${ofSource}) as unembedded
     from sources s left join files f using (kind, source_id) where s.kind = ? and s.source_id = ?`,
  );

  return {
    sources({ audiences, kinds, limit }: Pick<TextQuestion, "audiences" | "kinds" | "limit">): Source[] {
      const values = { kinds: kinds && JSON.stringify(kinds), limit };
      const rows =
        audiences === null
          ? ofEveryone.all(values)
          : ofAudiences.all({ ...values, audiences: JSON.stringify(audiences) });
      return rows.map((row) => ({ kind: String(row.kind), sourceId: String(row.source_id) }));
    },
    progress: (sources: readonly Source[]): (SourceProgress | null)[] =>
      sources.map(({ kind, sourceId }) => {
        const row = progress.get(kind, sourceId);
        if (row === undefined) return null;
        const file = {
          sha256: String(row.sha256),
          state: row.state as FileState,
          problem: row.problem === null ? null : String(row.problem),
          remarks: JSON.parse(String(row.remarks)) as FileRemarks,
          entries: Number(row.file_entries),
        };
        return {
          entries: Number(row.entries),
          entriesWithoutVector: Number(row.unembedded),
          file: row.sha256 === null ? null : file,
        };
      }),
  };
}

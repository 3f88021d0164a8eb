/** The calls of the writing thread that deal with vectors. Triggers in `schema.ts` note which are missing or unused. */
import type { DatabaseSync } from "node:sqlite";
import type { NewVector, TextToEmbed } from "./port.ts";
import { packVector } from "./ranking/vectors.ts";
import { embeddedText, writtenEntry } from "./rows.ts";
import { newRevision, turnOf } from "./schema.ts";
import type { Statements } from "./statements.ts";
import { inTransaction } from "./transaction.ts";

export function createVectorWriter(database: DatabaseSync, { run, all }: Statements) {
  let lastTurn = "";
  const isCurrent = (modelId: string) => all("select 1 from vector_model where id = ?", modelId).length > 0;
  const turnAfter = (turn: string) =>
    all("select min(turn) as turn from unembedded where turn > ?", turn)[0]?.turn;

  function changeModel(modelId: string): void {
    run("delete from vectors");
    run("delete from vector_model");
    run("insert into vector_model values (?)", modelId);
    run(`insert or ignore into unembedded select id, ${turnOf("audience")} from entries`);
    run(`update sources set revision = ${newRevision}`);
  }

  /** The newest first, so that a new page doesn't wait for a whole book. */
  function nextTurn(limit: number) {
    lastTurn = String(turnAfter(lastTurn) ?? turnAfter("") ?? "");
    const waiting = "select * from unembedded join entries on id = entry_id where turn = ?";
    return all(`${waiting} order by entry_id desc limit ?`, lastTurn, limit);
  }

  return {
    textsToEmbed(modelId: string, limit: number): TextToEmbed[] {
      const rows = isCurrent(modelId) ? nextTurn(limit) : all("select * from entries limit ?", limit);
      const texts = new Map(rows.map((row) => [String(row.text_key), embeddedText(writtenEntry(row))]));
      return Array.from(texts, ([textKey, text]) => ({ textKey, text }));
    },
    addVectors(modelId: string, vectors: readonly NewVector[]): void {
      inTransaction(database, () => {
        // The old model's vectors are only deleted once the new one has delivered some, so that trying a broken model loses nothing.
        if (!isCurrent(modelId)) changeModel(modelId);
        // The text may have been deleted in the meantime.
        for (const { textKey, vector } of vectors)
          run(
            "insert or ignore into vectors select text_key, ? from entries where text_key = ? limit 1",
            packVector(vector),
            textKey,
          );
      });
    },
  };
}

/** Much of a text can be guessed from its vector, so it must be deleted too. */
export function deleteUnusedVectors({ run }: Statements): void {
  run(
    `delete from vectors where text_key in released
     and not exists (select 1 from entries where text_key = vectors.text_key)`,
  );
  run("delete from released where true");
}

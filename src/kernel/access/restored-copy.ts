/**
 * A restored school starts closed, because the real school may still be running. A copy must not accept work or send
 * emails that belong there. Admins can use everything and open it. Opening is saved for this copy, so that a copy of
 * the copy is closed again.
 */
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "../declare/actor.ts";
import { flag, integer, text } from "../declare/column.ts";
import { Refusal } from "../declare/errors.ts";
import type { Operation } from "../declare/operation.ts";
import { isAdministration } from "../declare/policy.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";

export const openingTables = declareTables({
  kernel_openings: table({
    columns: {
      /** See `copyIdOf`. */
      history: text,
      opened_at: integer,
      sends_held: flag,
    },
    key: ["history"],
    personal: [],
  }),
});

type OpeningTables = RowsOf<typeof openingTables>;
type OpeningsTable = OpeningTables["kernel_openings"];

/** The refusal code for everyone else. */
export const schoolClosed = "school_closed";

export const closedMessage = "This school was restored from a backup. It's closed until an admin opens it.";

export interface RestoredCopy {
  /** When the school was restored (milliseconds UTC), while it's closed. Null if it's open. */
  closedSince(): number | null;
  /** Jobs with outside effects from before this time are discarded. Null to discard none. */
  discardBefore(): number | null;
  /** Throws `Refusal` for people who must wait until the school is open. */
  demandOpen(operation: Pick<Operation, "whileClosed">, actor: Actor): void;
  close(): void;
}

/** Follows the state of `store`. */
export async function watchRestoredCopy(
  store: Pick<Store, "read" | "onCommit" | "onChange" | "history" | "origin">,
): Promise<RestoredCopy> {
  let opening: OpeningsTable | null = null;

  async function look(): Promise<void> {
    if (store.origin === null || opening !== null) return;
    opening = (await findOpening(store)) ?? opening;
  }
  const lookAgain = () =>
    void look().catch(() => {
      // The store reports its own errors. The next commit triggers another check.
    });
  const unsubscribe = store.onCommit(lookAgain);
  await look().catch(() => undefined);

  const closedSince = () => (opening === null ? (store.origin?.restoredAt ?? null) : null);
  // On PostgreSQL, `onCommit` only hears of an opening on another node at the next poll.
  const stopListening = closedSince() === null ? null : store.onChange(lookAgain);
  return {
    closedSince,
    discardBefore: () => (opening === null || opening.sends_held ? null : opening.opened_at),
    demandOpen({ whileClosed }, actor) {
      if (closedSince() === null || whileClosed === "open" || isAdministration(actor)) return;
      throw new Refusal(schoolClosed, closedMessage);
    },
    close() {
      unsubscribe();
      stopListening?.();
    },
  };
}

/** The key of this copy's opening. */
export function copyIdOf(store: Pick<Store, "history" | "origin">): string {
  return store.origin?.copyId ?? store.history;
}

/** When the restored school was opened, or null. */
export async function findOpening(
  store: Pick<Store, "read" | "history" | "origin">,
): Promise<OpeningsTable | null> {
  const { value } = await store.read((database) =>
    tablesOf<OpeningTables>(database)
      .selectFrom("kernel_openings")
      .selectAll()
      .where("history", "=", copyIdOf(store))
      .executeTakeFirst(),
  );
  return value ?? null;
}

/** Opens the school for everyone. Only works once. */
export async function openCopy(
  database: Database,
  opening: { readonly copyId: string; readonly now: number; readonly sendsHeldMail: boolean },
): Promise<void> {
  await tablesOf<OpeningTables>(database)
    .insertInto("kernel_openings")
    .values({
      history: opening.copyId,
      opened_at: opening.now,
      sends_held: opening.sendsHeldMail,
    })
    .onConflict((conflict) => conflict.column("history").doNothing())
    .execute();
}

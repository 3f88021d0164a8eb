/** The event log for tests of a store, which has no kernel to create and read it. */
import { eventTable, type UnorderedEvent } from "../event-log.ts";
import { type Migration, type Store, tablesOf } from "../port.ts";

export const eventTableMigration: Migration = {
  name: "events/0001-events",
  up: (schema) => [
    schema
      .createTable(eventTable)
      .addColumn("position", "integer", (column) => column.notNull().primaryKey())
      .addColumn("type", "text", (column) => column.notNull())
      .addColumn("data", "text", (column) => column.notNull())
      .addColumn("at", "integer", (column) => column.notNull()),
  ],
};

export function eventsNamed(...types: string[]): UnorderedEvent[] {
  return types.map((type) => ({ type, data: "{}", at: 0 }));
}

/** Such as `["1 created", "2 renamed"]`. */
export async function loggedEvents(store: Store): Promise<string[]> {
  const { value } = await store.read((database) =>
    tablesOf<{ [eventTable]: UnorderedEvent & { position: number } }>(database)
      .selectFrom(eventTable)
      .select(["position", "type"])
      .orderBy("position")
      .execute(),
  );
  return value.map(({ position, type }) => `${position} ${type}`);
}

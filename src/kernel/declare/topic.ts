/** A topic sends the events about one thing to everyone who listens: each once, and in the order of commits. */
import type { JsonObject } from "#base/json.ts";
import type { Database } from "#engines/store/port.ts";
import type { EventType } from "./event.ts";
import type { Operation } from "./operation.ts";

export interface Topic<Key extends string = string, Data extends JsonObject = JsonObject> {
  /** `<slice>.<noun>`. Clients listen to `<name>/<id>`. */
  readonly name: string;
  /** The field with that id, in the events and in the input of `read`. */
  readonly key: Key;
  /** Listeners get all of their data, so only name events that every listener may know about. */
  readonly events: readonly EventType<Data>[];
  /** People can listen as long as the policy of this read allows it. */
  readonly read: Pick<Operation, "name">;
  /**
   * Adds what the event log must not hold, such as the text of a chat message. Each node calls it once for all its
   * listeners, so only add what all of them may see. The rows can be newer than the event.
   */
  expand?(database: Database, data: Data): Promise<JsonObject>;
}

/** Declares a topic, for `topics` in `slice.ts`. */
export function topic<const Key extends string, Data extends JsonObject & Record<NoInfer<Key>, string>>(
  spec: Topic<Key, Data>,
): Topic {
  return spec;
}

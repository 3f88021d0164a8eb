/** Events say what has happened, for other slices. They have ids, not personal data. */
import type { JsonObject } from "#base/json.ts";

export interface EventType<Data extends JsonObject = JsonObject> {
  /** `<noun>.<past tense>`: `submission.received`. */
  readonly type: string;
  /** Only for the compiler: the type of the data. */
  readonly data?: Data;
  /** Whether an event is of this type. If so, its data has the declared fields. */
  matches(event: LoggedEvent): event is LoggedEvent<Data>;
}

/** Declares an event: `export const submissionReceived = eventType<{ submissionId: string }>("submission.received")`. */
export function eventType<Data extends JsonObject>(type: string): EventType<Data> {
  return { type, matches: (event): event is LoggedEvent<Data> => event.type === type };
}

/** An event as subscribers receive it. */
export interface LoggedEvent<Data extends JsonObject = JsonObject> {
  /** Increases with each event, in the order of commits. There can be gaps. */
  readonly position: number;
  readonly type: string;
  readonly data: Data;
  /** Milliseconds UTC. */
  readonly at: number;
}

/** Says what some types of events mean to a subscriber that doesn't know them. */
export interface EventRule<Result> {
  readonly events: readonly EventType[];
  /** Null if the event means nothing. */
  read(event: LoggedEvent): Result | null;
}

/** Declares a rule: `on([noteAdded, noteChanged], ({ noteId }) => noteId)`. */
export function on<Type extends EventType, const Result>(
  events: readonly Type[],
  read: (data: NonNullable<Type["data"]>, position: number) => Result | null,
): EventRule<Result> {
  return {
    events,
    read: (event) => (events.some((type) => type.matches(event)) ? read(event.data, event.position) : null),
  };
}

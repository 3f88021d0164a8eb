/**
 * Compiles each shape of a query once. Building and compiling with Kysely costs more than running a small query, so
 * `selectFrom` only notes the calls, and keeps the values apart. Queries with the same calls share their SQL. At a call
 * that we can't note, such as one with an expression, Kysely's own builder takes over.
 */
import { isDeepStrictEqual } from "node:util";
import { type CompiledQuery, Kysely, type SelectQueryBuilder } from "kysely";
import { assert } from "#base/assert.ts";

type Builder = SelectQueryBuilder<never, never, unknown>;

/** The cache of shapes is emptied above this size. It could grow without end, because each length of a list makes a new shape. */
const shapesMax = 40_000;
/** Longer lists of values rarely have the same length twice. */
const listLengthMax = 200;
/** With these operators, Kysely sends a value as a parameter. */
const comparisons = new Set<unknown>(["=", "<>", "!=", "<", "<=", ">", ">=", "in", "not in", "like"]);
const conditions = new Set(["where", "having", "on"]);
/** The methods that return a builder again. */
const notedMethods = new Set([
  ...["select", "selectAll", "distinct", "where", "whereRef", "innerJoin", "leftJoin"],
  ...["groupBy", "having", "orderBy", "limit"],
]);
const marks = { call: Symbol("call"), value: Symbol("value"), list: Symbol("list") };

/** The place of a value among those of a query. */
class Slot {
  readonly index: number;

  constructor(index: number) {
    this.index = index;
  }
}

/** A node in the tree of all sequences of calls. */
class Shape {
  static count = 0;
  static root = new Shape();
  readonly #next = new Map<unknown, Shape>();
  compiled: CompiledQuery | undefined;

  static first(part: unknown): Shape {
    if (Shape.count > shapesMax) [Shape.root, Shape.count] = [new Shape(), 0];
    return Shape.root.next(part);
  }

  next(part: unknown): Shape {
    const known = this.#next.get(part);
    if (known !== undefined) return known;
    const shape = new Shape();
    Shape.count++;
    this.#next.set(part, shape);
    return shape;
  }
}

/** Gives what to pass to Kysely for a value. It's called in the order of `Calls.values`. */
type Fill = (value: unknown) => unknown;

/** The calls on a builder so far. */
interface Calls {
  readonly shape: Shape;
  readonly values: readonly unknown[];
  /** Repeats the recorded calls on Kysely's real builder. */
  replay(target: object, fill: Fill): object;
}

const noCalls = (kind: unknown): Calls => ({
  shape: Shape.first(kind),
  values: [],
  replay: (target) => target,
});
const isValue = (value: unknown) =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean";
const invoke = (target: object, method: string, parts: readonly unknown[]): object =>
  Reflect.apply(Reflect.get(target, method), target, parts);

/** `calls` and one more. Null if it can't be noted. */
function withCall(calls: Calls, method: string, given: readonly unknown[]): Calls | null {
  let shape = calls.shape.next(marks.call).next(method);
  let { values } = calls;
  const parts: ((fill: Fill) => unknown)[] = [];
  for (const part of given) {
    const isCompared = parts.length === 2 && conditions.has(method) && comparisons.has(given[1]);
    if (isCompared && isValue(part)) {
      shape = shape.next(marks.value);
      values = [...values, part];
      parts.push((fill) => fill(part));
    } else if (isValue(part) || part === null) {
      shape = shape.next(part);
      parts.push(() => part);
    } else if (Array.isArray(part) && part.length <= listLengthMax && part.every(isValue)) {
      const list = [...part];
      shape = shape.next(marks.list).next(list.length);
      if (isCompared) values = values.concat(list);
      else for (const name of list) shape = shape.next(name);
      parts.push((fill) => (isCompared ? list.map(fill) : list));
    } else if (part instanceof NotedSelect) {
      shape = shape.next(part.calls.shape);
      values = values.concat(part.calls.values);
      parts.push((fill) => part.build(fill));
    } else if (typeof part === "function" && parts.length === 1 && method.endsWith("Join")) {
      const on = (part(new NotedJoin(noCalls(NotedJoin))) as NotedJoin).calls;
      if (on === null) return null;
      shape = shape.next(on.shape);
      values = values.concat(on.values);
      parts.push((fill) => (join: object) => on.replay(join, fill));
    } else return null;
  }
  const replay: Calls["replay"] = (target, fill) =>
    invoke(
      calls.replay(target, fill),
      method,
      parts.map((part) => part(fill)),
    );
  return { shape, values, replay };
}

/** Takes the place of Kysely's `JoinBuilder`. */
class NotedJoin {
  readonly calls: Calls | null;

  constructor(calls: Calls | null) {
    this.calls = calls;
  }

  on(...parts: unknown[]): NotedJoin {
    return new NotedJoin(this.calls && withCall(this.calls, "on", parts));
  }

  onRef(...parts: unknown[]): NotedJoin {
    return new NotedJoin(this.calls && withCall(this.calls, "onRef", parts));
  }

  onTrue(): NotedJoin {
    return new NotedJoin(this.calls && withCall(this.calls, "onTrue", []));
  }

  $call(use: (join: NotedJoin) => unknown): unknown {
    return use(this);
  }
}

/** Takes the place of Kysely's `SelectQueryBuilder`. `addOtherMembers` completes it. */
class NotedSelect {
  readonly db: Kysely<unknown>;
  readonly calls: Calls;

  constructor(db: Kysely<unknown>, calls: Calls) {
    this.db = db;
    this.calls = calls;
  }

  build(fill: Fill = (value) => value): Builder {
    return this.calls.replay({ selectFrom: Kysely.prototype.selectFrom.bind(this.db) }, fill) as Builder;
  }

  $call(use: (query: NotedSelect) => unknown): unknown {
    return use(this);
  }

  $if(condition: boolean, use: (query: NotedSelect) => unknown): unknown {
    return condition ? use(this) : this;
  }

  async execute(): Promise<unknown[]> {
    this.calls.shape.compiled ??= this.#compile();
    return (await this.db.getExecutor().executeQuery(this.#filled(this.calls.shape.compiled))).rows;
  }

  async executeTakeFirst(): Promise<unknown> {
    return (await this.execute())[0];
  }

  #filled({ query, queryId, sql, parameters }: CompiledQuery): CompiledQuery {
    const { values } = this.calls;
    return {
      query,
      queryId,
      sql,
      parameters: parameters.map((each) => (each instanceof Slot ? values[each.index] : each)),
    };
  }

  #compile(): CompiledQuery {
    let count = 0;
    const compiled = this.build(() => new Slot(count++)).compile();
    const [ours, plain] = [this.#filled(compiled), this.build().compile()];
    assert(
      ours.sql === plain.sql && isDeepStrictEqual(ours.parameters, plain.parameters),
      `a query's shape differs from what Kysely compiles: ${plain.sql}`,
    );
    return compiled;
  }
}

/** Kysely doesn't export its builder's class, so the members are taken from an instance. */
function addOtherMembers(builder: Builder): void {
  for (const [name, member] of Object.entries(
    Object.getOwnPropertyDescriptors(Object.getPrototypeOf(builder)),
  )) {
    if (name in NotedSelect.prototype) continue;
    const isNoted = notedMethods.has(name);
    function method(this: NotedSelect, ...parts: unknown[]) {
      const calls = isNoted ? withCall(this.calls, name, parts) : null;
      return calls === null ? invoke(this.build(), name, parts) : new NotedSelect(this.db, calls);
    }
    // Its getters are constants, by which Kysely recognizes a builder.
    Object.defineProperty(NotedSelect.prototype, name, {
      value: member.get ? Reflect.get(builder, name) : method,
    });
  }
}

function selectFrom(this: Kysely<unknown>, from: never) {
  // Each engine has its own SQL.
  const calls = withCall(noCalls(this.getExecutor().adapter.constructor), "selectFrom", [from]);
  if (calls === null) return Kysely.prototype.selectFrom.call(this, from);
  const query = new NotedSelect(this, calls);
  if (!("where" in query)) addOtherMembers(query.build());
  return query;
}

/** Lets `db`, which must have no plugins, compile each shape once. */
export function withQueryShapes<Db extends Kysely<unknown>>(db: Db): Db {
  return Object.assign(db, { selectFrom });
}

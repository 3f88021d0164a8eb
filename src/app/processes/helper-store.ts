/** The store in a helper process: it reads the database itself, and learns everything else from the main process. */
import { EventEmitter } from "node:events";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { NotLeader, Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import type { StoreReader } from "#engines/store/sqlite/reader.ts";
import type { Channel } from "./channel.ts";
import type { HelperServices, MainServices, NodeState } from "./protocol.ts";

/** If the main process hangs, the data gets old. After this time, clients are sent to other nodes. */
const silenceMsMax = 10_000;

export interface HelperStore extends Pick<HelperServices, "commits"> {
  readonly store: Store;
  state(): NodeState;
  update(state: NodeState): void;
}

export interface HelperStoreOptions {
  readonly main: Channel<MainServices>;
  readonly reader: Pick<StoreReader, "read" | "changed" | "close">;
  readonly state: NodeState;
  readonly clock: Clock;
}

/** Builds the store's port from a reader and the state of the main process. */
export function helperStore({ main, reader, state, clock }: HelperStoreOptions): HelperStore {
  const node = main.remote("node");
  const events = new EventEmitter();
  let { position } = state.status;
  let heardAt = clock.monotonic();
  const on =
    (event: string) =>
    <Value>(listener: (value: Value) => void) => {
      events.on(event, listener);
      return () => void events.off(event, listener);
    };

  const store = main.remote("store", {
    engine: state.status.engine,
    cluster:
      state.view &&
      main.remote("cluster", { view: () => present(state.view, "a view"), onLeadership: on("leadership") }),
    get history() {
      return state.history;
    },
    get origin() {
      return state.origin;
    },
    async read(work, options = {}) {
      if (clock.monotonic() - heardAt > silenceMsMax)
        throw new Unavailable("This node isn't responding. Use another node, or try again in a moment.");
      const mayUseReplica = options.mayUseReplica === true && options.strong !== true;
      const mustWait = options.strong === true || (options.atLeast ?? 0) > position;
      return reader.read(
        work,
        mustWait ? { ...options, strong: false, atLeast: await node.reach(options), mayUseReplica } : options,
      );
    },
    write: () => Promise.reject(new NotLeader(state.view?.leaderId ?? null)),
    onCommit: on("commit"),
    onChange: on("change"),
    status: () => ({ ...state.status, position }),
    close: () => reader.close(),
  });

  function committed(latest: number): void {
    position = latest;
    events.emit("commit", latest);
  }
  return {
    store,
    commits: {
      committed,
      changed(changes, at) {
        reader.changed?.(at, changes);
        events.emit("change", changes);
      },
    },
    state: () => state,
    update(latest) {
      state = latest;
      heardAt = clock.monotonic();
      const { view, status } = state;
      // Commits aren't sent while a helper starts.
      if (status.position !== position) committed(status.position);
      if (view !== null)
        events.emit("leadership", { isLeader: view.role === "leader", leaderId: view.leaderId });
    },
  };
}

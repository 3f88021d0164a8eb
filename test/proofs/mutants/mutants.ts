/**
 * Bugs in the consensus core and the store. Each is one change of the code, with the test that must fail for it. The
 * first fifteen once survived all tests. Five of them are harmless, with a reason.
 */

export interface Mutant {
  readonly name: string;
  readonly file: string;
  /** Must be in the file exactly once. */
  readonly right: string;
  readonly wrong: string;
  readonly outcome: { readonly caughtBy: string } | { readonly harmless: string };
}

const group = "src/engines/store/replica/group.test.ts";
const membership = "src/engines/store/replica/membership.test.ts";
const promises = "src/raft/promises.test.ts";
const stories = "src/raft/stories.test.ts";

export const storeMutants: readonly Mutant[] = [
  {
    name: "membership-not-kept-in-batch",
    file: "src/engines/store/sqlite/writer.ts",
    right: "return { ...id, configuration };",
    wrong: "void configuration; return { ...id, configuration: null };",
    outcome: { caughtBy: membership },
  },
  {
    name: "leftovers-newest-first",
    file: "src/engines/store/log/durable-log.ts",
    right: "this.#leftovers.push(...segments.map(({ name }) => name));",
    wrong: "this.#leftovers.push(...segments.map(({ name }) => name).reverse());",
    outcome: { caughtBy: "src/engines/store/log/durable-log.test.ts" },
  },
  {
    name: "trim-beyond-durable",
    file: "src/engines/store/replica/retention.ts",
    right: "Math.min(durable, this.#indexBefore(this.#limits.logKeepBytesMax))",
    wrong: "this.#indexBefore(this.#limits.logKeepBytesMax)",
    outcome: { caughtBy: "src/engines/store/replica/retention.test.ts" },
  },
  {
    name: "log-restart-before-install",
    file: "src/engines/store/replica/group.ts",
    right: `await this.#save(() => this.#options.machine.install(snapshot));
      await this.#save(() => this.#disk.restartAfter({ index: snapshot.index, term: snapshot.term }));`,
    wrong: `await this.#save(() => this.#disk.restartAfter({ index: snapshot.index, term: snapshot.term }));
      await this.#save(() => this.#options.machine.install(snapshot));`,
    outcome: { caughtBy: group },
  },
  {
    name: "propose-in-later-term",
    file: "src/engines/store/replica/group.ts",
    right: "if (this.#raft.status.term !== term) throw new NotLeader(null, { retryAfterMs: 50 });",
    wrong: "void term;",
    outcome: { caughtBy: group },
  },
  {
    name: "batch-not-rolled-back",
    file: "src/engines/store/sqlite/writer.ts",
    right: `batches.rollBack();
      this.#queue.unshift`,
    wrong: `if (!(error instanceof NotLeader)) batches.rollBack();
      this.#queue.unshift`,
    outcome: { caughtBy: membership },
  },
  {
    name: "old-term-reply-counts",
    file: "src/raft/raft.ts",
    right: "else if (message.term < this.#term) this.#stepOlder(message);",
    wrong: 'else if (message.term < this.#term && message.type !== "append-reply") this.#stepOlder(message);',
    outcome: { caughtBy: promises },
  },
  {
    name: "ack-whole-log",
    file: "src/raft/raft.ts",
    right: "const matchIndex = previous.index + entries.length;",
    wrong: "const matchIndex = Math.max(previous.index + entries.length, this.#log.last.index);",
    outcome: { caughtBy: promises },
  },
  {
    name: "messages-during-hardstate-save",
    file: "src/raft/outbox.ts",
    right: "return !this.#isHardStateNew && this.#taken?.isHardStateNew !== true;",
    wrong: "return !this.#isHardStateNew;",
    outcome: { caughtBy: promises },
  },
  {
    name: "snapshot-config-index",
    file: "src/raft/leadership.ts",
    right: "const placed = membership.at(index);",
    wrong: "const placed = membership.at(index + 1);",
    outcome: { caughtBy: promises },
  },
  {
    name: "snapshot-noted-before-sync",
    file: "src/engines/store/replica/snapshot-inbox.ts",
    right: `await file.sync();
    await this.#note(snapshot, end);`,
    wrong: `await this.#note(snapshot, end);
    await file.sync();`,
    outcome: {
      harmless:
        "the whole file is compared with its hash before it is used, so a power failure costs one more transfer",
    },
  },
  {
    name: "opened-hardstate-not-synced",
    file: "src/engines/store/log/hard-state.ts",
    right: `await file.sync();
      await opened.#mirror();`,
    wrong: "await opened.#mirror();",
    outcome: { harmless: "the next line syncs the same file before anything is promised" },
  },
  {
    name: "installed-snapshot-not-synced",
    file: "src/engines/store/sqlite/snapshots/snapshot-install.ts",
    right: "await handle.sync();",
    wrong: "",
    outcome: {
      harmless: "its bytes were synced when they came in, and SQLite syncs what it changes in the header",
    },
  },
  {
    name: "old-snapshot-sent",
    file: "src/engines/store/sqlite/snapshots/transfers.ts",
    right: "at < index || at < disk.start.index",
    wrong: "at < index && at < disk.start.index",
    outcome: { harmless: "the log still goes on behind the older snapshot, so its receiver gets the rest" },
  },
  {
    name: "proposals-survive-install",
    file: "src/engines/store/replica/group.ts",
    right: `this.#proposals.abandon();
      await this.#save(() => this.#options.machine.install(snapshot));`,
    wrong: "await this.#save(() => this.#options.machine.install(snapshot));",
    outcome: { harmless: "the next tick abandons them, 50 ms later" },
  },
  {
    name: "vote-not-saved",
    file: "src/raft/raft.ts",
    right: "if (this.#votedFor === null) this.#outbox.hardStateChanged();",
    wrong: "",
    outcome: { caughtBy: promises },
  },
  {
    name: "vote-for-older-log",
    file: "src/raft/raft.ts",
    right: "const granted = couldVote && this.#log.isNoNewerThan(last);",
    wrong: "const granted = couldVote; void last;",
    outcome: { caughtBy: stories },
  },
  {
    name: "vote-twice",
    file: "src/raft/raft.ts",
    right: "const isFree = this.#votedFor === null && this.#leaderId === null;",
    wrong: "const isFree = this.#leaderId === null;",
    outcome: { caughtBy: stories },
  },
  {
    name: "strangers-disturb",
    file: "src/raft/raft.ts",
    right: "if (this.#isLoyal && !message.isTransfer) return;",
    wrong: "",
    outcome: { caughtBy: stories },
  },
  {
    name: "commit-older-term",
    file: "src/raft/leadership.ts",
    right: "const isOwnTerm = log.termAt(agreed) === term ||",
    wrong: "const isOwnTerm = log.termAt(agreed) !== null ||",
    outcome: { caughtBy: stories },
  },
  {
    name: "confirm-read-with-old-round",
    file: "src/raft/leadership.ts",
    right: "round: this.#nextRound() });",
    wrong: "round: this.#round });",
    outcome: { caughtBy: stories },
  },
  {
    name: "transfer-too-early",
    file: "src/raft/leadership.ts",
    right: "return this.peers.get(this.#transfer.to)?.matchIndex === this.#leader.log.last.index;",
    wrong: "return true;",
    outcome: { caughtBy: stories },
  },
  {
    name: "two-memberships-at-once",
    file: "src/raft/raft.ts",
    right: "if (this.#membership.index > this.#commitIndex)",
    wrong: "if (this.#membership.index > this.#commitIndex + 1_000)",
    outcome: { caughtBy: stories },
  },
  {
    name: "settle-any-term",
    file: "src/engines/store/replica/pending.ts",
    right: "if (term === first.id.term) first.resolve(first.id);",
    wrong: "if (term !== null) first.resolve(first.id);",
    outcome: { caughtBy: "src/engines/store/replica/pending.test.ts" },
  },
  {
    name: "lead-before-the-machine-is-told",
    file: "src/engines/store/replica/group.ts",
    right: "const isTold = hasCommittedInTerm && this.#commitIndex >= commitIndex;",
    wrong: "const isTold = hasCommittedInTerm; void commitIndex;",
    outcome: { caughtBy: group },
  },
  {
    name: "campaign-without-data",
    file: "src/engines/store/replica/group.ts",
    right: "this.#weighStanding();",
    wrong: "",
    outcome: { caughtBy: group },
  },
  {
    name: "vote-without-data",
    file: "src/engines/store/replica/group-cluster.ts",
    right: 'return typeof position === "number" && commitIndex - position <= unappliedMax;',
    wrong: "void commitIndex; void unappliedMax; return position !== null;",
    outcome: { caughtBy: membership },
  },
  {
    name: "session-without-its-socket",
    file: "src/base/net/hang-up.ts",
    right: "setImmediate(() => sockets.get(session)?.destroy(error));",
    wrong: "",
    outcome: { caughtBy: "src/base/net/hang-up.test.ts" },
  },
];

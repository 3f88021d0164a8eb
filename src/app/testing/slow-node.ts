/** A program that starts an endless long read, until its parent is killed. */
import { createHeavyReaders } from "../heavy-reads/heavy-reader.ts";

const readers = createHeavyReaders({
  source: { engine: "sqlite", folder: String(process.argv[2]) },
  log: () => {},
  slicesModule: import.meta.resolve("./slow-slices.ts"),
});
await readers.read({
  operation: "slow.countTo",
  input: { say: "counting\n" },
  claims: null,
  internalActor: null,
  now: Date.now(),
  atLeast: null,
  origin: { transport: "internal", address: null, agent: null },
});

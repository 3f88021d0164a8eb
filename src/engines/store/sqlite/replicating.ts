/** Measures how long a batch takes to reach the disks of a majority. */
import type { EntryId } from "#raft/entry.ts";
import { histogram } from "../../telemetry/measurements.ts";
import { startSpan } from "../../telemetry/spans.ts";
import type { CommandTask } from "./batch.ts";

const recordCommit = histogram(
  "store_raft_commit_duration_seconds",
  "From proposing a batch until a majority has it on disk. Only the leader measures this.",
);

/** Runs `propose`. The commands of a batch belong to different traces, so each gets its own span for the shared wait. */
export async function replicating(
  commands: readonly CommandTask[],
  propose: () => Promise<EntryId>,
): Promise<EntryId> {
  const began = performance.now();
  const start = () => startSpan("raft.replicate", { "lyceum.raft.batch_size": commands.length });
  const spans = commands.map(({ span }) => span.run(start));
  try {
    const id = await propose();
    recordCommit({}, performance.now() - began);
    for (const span of spans) {
      span.set({ "lyceum.raft.term": id.term, "lyceum.raft.index": id.index });
      span.end();
    }
    return id;
  } catch (error) {
    for (const span of spans) span.end("not_committed");
    throw error;
  }
}

import assert from "node:assert/strict";
import { test } from "node:test";
import { MemoryPeers } from "#engines/peer/testing/memory-peers.ts";
import { FinalFailure } from "../declare/job.ts";
import { dispatchOnLeader } from "./remote.ts";

test("a worker on another node learns why the leader couldn't save its result, and whether to try again", async () => {
  for (const failure of [new FinalFailure("The course is gone."), new Error("A bug.")]) {
    const peers = new MemoryPeers();
    const dispatchOn = (selfId: string) =>
      dispatchOnLeader(() => Promise.reject(failure), {
        peers: peers.of(selfId),
        cluster: { view: () => ({ nodes: [{ id: "leader" }, { id: "follower" }] }) },
        leadership: { selfId, leaderId: "leader" },
        log: () => {},
      });
    dispatchOn("leader");
    const finish = { kind: "finish", lease: { jobId: "job", fence: 1 }, result: {} } as const;
    await assert.rejects(dispatchOn("follower")(finish), { name: failure.name, message: failure.message });
  }
});

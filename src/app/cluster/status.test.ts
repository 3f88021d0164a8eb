import assert from "node:assert/strict";
import test from "node:test";
import { type ClusterState, durationText, findNode, healthOf, type NodeState, statusText } from "./status.ts";

const node = (name: string, about: Partial<NodeState> = {}): NodeState => ({
  id: `00000000000${name}`,
  name,
  role: "voter",
  isLeader: false,
  isReachable: true,
  peerAddress: `127.0.0.1:700${name}`,
  httpUrl: `http://127.0.0.1:800${name}`,
  grpcAddress: null,
  version: "0.1.0",
  lagEntries: 0,
  behindMs: 0,
  clockOffMs: 0,
  progress: null,
  appliedIndex: 7,
  diskFreeBytes: null,
  diskBytes: null,
  lastSnapshotAt: null,
  certificateExpiresAt: null,
  trouble: null,
  ...about,
});

const state = (nodes: readonly NodeState[], about: Partial<ClusterState> = {}): ClusterState => ({
  kind: "group",
  clusterId: "c".repeat(32),
  answeredBy: nodes[0]?.id ?? "",
  term: 1,
  commitIndex: 7,
  appliedIndex: 7,
  leaderId: nodes.find(({ isLeader }) => isLeader)?.id ?? null,
  leaderSince: 10_000,
  nodes: [...nodes],
  concerns: [],
  lastSnapshot: null,
  rebuilding: null,
  ...about,
});

const sound = state([node("1", { isLeader: true, lagEntries: null }), node("2"), node("3")]);

test("a sound cluster has nothing to look at", () => {
  assert.deepEqual(healthOf(sound), []);
  const text = statusText(sound, [], 100_000);
  assert.match(text, /^Cluster c{32}, leader: 1, for 1 min\.\n/);
  assert.match(text, /NAME +ID +ROLE +REACHABLE +BEHIND/);
  assert.match(text, /1 +000000000001 +leader +yes/);
  assert.match(text, /All is well\.\n$/);
});

test("nodes with different versions mean that an update is under way", () => {
  const textOf = (third: Partial<NodeState>, first = "0.2.0") => {
    const of = state([node("1", { isLeader: true, version: first }), node("2"), node("3", third)]);
    return statusText(of, healthOf(of), 0);
  };
  assert.match(
    textOf({}),
    /\n\nAn update is under way: 0\.2\.0 on 1; 0\.1\.0 on 2, 3\. Update the next node/,
  );
  assert.doesNotMatch(textOf({}), /All is well/);
  assert.match(
    textOf({ isReachable: false }),
    /can't be reached.*\nAn update .* Fix the problems above before/,
  );
  assert.match(textOf({ version: null }, "0.1.0"), /All is well/);
});

const sick: readonly { readonly of: ClusterState; readonly says: readonly RegExp[] }[] = [
  {
    of: state([node("1", { isLeader: true }), node("2"), node("3")], {
      concerns: [
        { kind: "certificate_expires", nodeId: "000000000002", durationMs: 5 * 24 * 3_600_000 },
        { kind: "certificate_expired", nodeId: "000000000003", durationMs: 3_600_000 },
      ],
    }),
    says: [/certificate of 2 expires in 5 days/, /certificate of 3 expired 1 h ago/],
  },
  {
    of: state([node("1", { isLeader: true }), node("2"), node("3", { isReachable: false })]),
    says: [/^3 \(000000000003\) can't be reached\. Start it/],
  },
  {
    of: state([
      node("1", { isLeader: true }),
      node("2"),
      node("3", { isReachable: false, trouble: "the disk is full" }),
    ]),
    says: [/^3 \(000000000003\) says: the disk is full$/],
  },
  {
    of: state([node("1"), node("2", { isReachable: false }), node("3", { isReachable: false })]),
    says: [/^There is no leader/, /^Only 1 of 3 voting nodes/, /^2 .* Start it\.$/, /^3 /],
  },
  {
    of: state([node("1", { isLeader: true }), node("2", { isReachable: false })]),
    says: [/^Only 1 of 2 voting nodes can be reached, which isn't a majority/, /^2 /],
  },
  {
    of: state([node("1", { isLeader: true }), node("2"), node("3", { lagEntries: 50_000 })]),
    says: [/^3 is 50000 entries behind/],
  },
  {
    of: state([node("1", { isLeader: true }), node("2", { trouble: "The disk is full." }), node("3")]),
    says: [/^2 \(000000000002\) says: The disk is full\./],
  },
  {
    of: state([node("1", { isLeader: true, diskFreeBytes: 5_000 }), node("2"), node("3")], {
      concerns: [{ kind: "disk_low", nodeId: "000000000001", durationMs: 0 }],
    }),
    says: [
      /^1 has 4\.9 KiB of disk space left\. Free up space: a node with a full disk can't accept changes/,
    ],
  },
  {
    of: state([...sound.nodes], {
      concerns: [{ kind: "behind", nodeId: "000000000003", durationMs: 65_000 }],
    }),
    says: [/^3 has been behind the leader for 1 min\. If this continues/],
  },
  {
    of: state([...sound.nodes], {
      concerns: [{ kind: "clock_ahead", nodeId: "000000000001", durationMs: 3_600_000 }],
    }),
    says: [
      /^The clock of 1 is 1 h ahead of the others, and it's the leader\. .*make another node the leader/,
    ],
  },
  {
    of: state([...sound.nodes], {
      concerns: [{ kind: "clock_behind", nodeId: "000000000002", durationMs: 3_600_000 }],
    }),
    says: [/^The clock of 2 is 1 h behind the others\. Correct it with NTP/],
  },
  {
    of: state([...sound.nodes], {
      concerns: [{ kind: "clocks_differ", nodeId: null, durationMs: 3_600_000 }],
    }),
    says: [/^The nodes' clocks are 1 h apart, and there is no majority/],
  },
];

for (const { of, says } of sick)
  test(`what is not well is named: ${says.map(({ source }) => source).join(", ")}`, () => {
    const problems = healthOf(of);
    assert.equal(problems.length, says.length, problems.join("\n"));
    for (const [index, pattern] of says.entries()) assert.match(problems[index] ?? "", pattern);
  });

test("a learner that is away is no lack of a majority", () => {
  const learner = node("4", { role: "learner", isReachable: false });
  assert.deepEqual(healthOf(state([...sound.nodes, learner])).length, 1);
});

test("a node is found by its id, and by its name where that is one node's alone", () => {
  const twins = state([node("1"), node("2"), { ...node("3"), name: "2" }]);
  assert.equal(findNode(twins, "1")?.id, "000000000001");
  assert.equal(findNode(twins, "000000000002")?.id, "000000000002");
  assert.equal(findNode(twins, "2"), null);
  assert.equal(findNode(twins, "7"), null);
});

test("durations are told in the largest unit that is not 0", () => {
  assert.deepEqual([-5, 59_999, 60_000, 7_200_000, 200_000_000].map(durationText), [
    "0 s",
    "59 s",
    "1 min",
    "2 h",
    "2 days",
  ]);
});

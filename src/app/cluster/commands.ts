/**
 * The commands for admins to manage a cluster: check it, add and remove machines, and change the leader. They all use
 * the operations of the `cluster` slice, on any node.
 */

import type { ComposedCommand, Hands } from "#api/cli/composed-command.ts";
import { failureOf, usage } from "#api/cli/failure.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { type ClusterState, findNode, healthOf, type NodeState, statusText, versionsOf } from "./status.ts";

/** How long a token works. */
const lifetimeMinutes = 60;
const lifetimeMinutesMax = 7 * 24 * 60;
const joinMsMax = 30 * minuteMs;
const betweenMs = 1_000;
const unhealthyExit = 1;

export const clusterCommands: readonly ComposedCommand[] = [
  {
    words: ["cluster", "status"],
    summary: "Shows the nodes, the leader, and any problems. The exit status is 0 if there are none.",
    options: [],
    async run(hands) {
      const state = await stateOf(hands);
      const health = healthOf(state);
      hands.show(
        {
          ...(state as unknown as JsonObject),
          healthy: health.length === 0,
          problems: [...health],
          updating: versionsOf(state).size > 1,
        },
        statusText(state, health, hands.now()),
      );
      return health.length === 0 ? 0 : unhealthyExit;
    },
  },
  {
    words: ["cluster", "token"],
    summary: "Creates a token that one machine can use to join the cluster.",
    options: [lifetimeOption()],
    async run(hands, { options }) {
      const made = await makeToken(hands, options);
      hands.show(made.answer, `${made.command}\n`);
      hands.say(`Run this on the new machine within ${minutesText(made.minutes)}. It works once.\n`);
      return 0;
    },
  },
  {
    words: ["cluster", "add"],
    summary:
      "Adds a machine to the cluster: shows the command to run there, then waits until the machine has caught up.",
    options: [lifetimeOption()],
    async run(hands, { options }) {
      const before = await stateOf(hands);
      const made = await makeToken(hands, options);
      hands.say(`Run this on the new machine within ${minutesText(made.minutes)}. It works once:\n\n`);
      hands.say(`  ${made.command}\n\nWaiting for the new machine. You can stop waiting with Ctrl-C.\n`);
      const added = await waitForNewcomer(hands, before, Math.min(joinMsMax, made.minutes * minuteMs));
      hands.show(
        { node: added as unknown as JsonObject },
        `${titleOf(added)} has caught up and is now a voting member.\n`,
      );
      return 0;
    },
  },
  {
    words: ["cluster", "remove"],
    summary: "Removes a node from the cluster for good.",
    takes: { name: "node", about: "the node's name or id" },
    options: [],
    asks: true,
    async run(hands, { operand }) {
      const state = await stateOf(hands);
      const node = nodeNamed(state, operand);
      const left = state.nodes.filter(({ id, role }) => id !== node.id && role === "voter").length;
      const tolerated = Math.max(0, Math.ceil(left / 2) - 1);
      await hands.confirm(
        `Remove ${titleOf(node)}? It can't rejoin with its old data. ` +
          `${left} voting ${left === 1 ? "node is" : "nodes are"} left, of which ${tolerated === 0 ? "none" : tolerated} can fail.`,
      );
      await hands.call("cluster.removeNode", { nodeId: node.id });
      hands.show(
        { removed: node.id },
        `Removed ${titleOf(node)}. Stop it on its machine. You no longer need its data folder.\n`,
      );
      return 0;
    },
  },
  {
    words: ["cluster", "transfer"],
    summary: "Makes another node the leader: the one you name, or any suitable one.",
    takes: { name: "node", about: "the node's name or id", optional: true },
    options: [],
    asks: true,
    async run(hands, { operand }) {
      const state = await stateOf(hands);
      const target = operand === undefined ? null : nodeNamed(state, operand);
      const to = target === null ? "another node" : titleOf(target);
      await hands.confirm(`Make ${to} the leader? Changes pause for a moment.`);
      await hands.call("cluster.transferLeadership", { nodeId: target?.id ?? null });
      const after = await stateOf(hands);
      const leader = after.nodes.find(({ id }) => id === after.leaderId);
      hands.show(
        { leaderId: after.leaderId },
        `${leader === undefined ? "A new leader is being found" : `${titleOf(leader)} leads now`}.\n`,
      );
      return 0;
    },
  },
];

async function stateOf(hands: Hands): Promise<ClusterState> {
  return (await hands.call("cluster.getCluster", {})) as unknown as ClusterState;
}

function lifetimeOption() {
  return {
    flags: "--minutes <number>",
    about: `how long the token works (default: ${lifetimeMinutes})`,
  };
}

async function makeToken(
  hands: Hands,
  options: Readonly<Record<string, unknown>>,
): Promise<{ readonly answer: JsonValue; readonly command: string; readonly minutes: number }> {
  const minutes = Number(options.minutes ?? lifetimeMinutes);
  if (!Number.isInteger(minutes) || minutes < 1 || minutes > lifetimeMinutesMax)
    throw usage(`--minutes must be a whole number from 1 to ${lifetimeMinutesMax}.`);
  const answer = (await hands.call("cluster.createJoinToken", { lifetimeMs: minutes * minuteMs })) as {
    readonly token: string;
  } & JsonObject;
  const command = `lyceum cluster join ${answer.token} --data <folder>`;
  return { answer: { ...answer, command }, command, minutes };
}

/** Waits until a new node becomes a voting member. */
async function waitForNewcomer(hands: Hands, before: ClusterState, msMax: number): Promise<NodeState> {
  const known = new Set(before.nodes.map(({ id }) => id));
  const giveUpAt = hands.now() + msMax;
  let joined = false;
  while (hands.now() < giveUpAt) {
    const newcomer = (await stateOf(hands)).nodes.find(({ id }) => !known.has(id));
    if (newcomer?.role === "voter") return newcomer;
    if (newcomer !== undefined && !joined) {
      hands.say(`${titleOf(newcomer)} has joined and is catching up.\n`);
      joined = true;
    }
    await hands.wait(betweenMs);
  }
  throw failureOf("unavailable", {
    code: "nobody_joined",
    message: joined ? "The new node didn't catch up in time." : "No machine joined in time.",
    remedy: "Check the cluster with: lyceum cluster status",
  });
}

function nodeNamed(state: ClusterState, named: string | undefined): NodeState {
  const found = findNode(state, named ?? "");
  if (found !== null) return found;
  const known = state.nodes.map(({ id, name }) => `${name} (${id})`).join(", ");
  if (state.nodes.some(({ name }) => name === named))
    throw usage(`Several nodes are named "${named}". Use an id instead.`, `The nodes are: ${known}`);
  throw usage(`This cluster has no node named "${named ?? ""}".`, `Its nodes are: ${known}`);
}

function titleOf({ name, id }: NodeState): string {
  return `${name} (${id})`;
}

function minutesText(minutes: number): string {
  if (minutes % 60 !== 0) return `${minutes} minutes`;
  return minutes === 60 ? "1 hour" : `${minutes / 60} hours`;
}

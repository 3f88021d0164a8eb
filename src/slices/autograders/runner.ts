/** What the runner can enforce, and what an admin has agreed to do without. */

import { z } from "zod";
import { RunnerStatus, SandboxLimit } from "#engines/sandbox/port.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { hasRole, notByToken } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { isReady, runnerState, setRunnerState } from "./rows.ts";
import { planCheck } from "./runs/queue.ts";
import type { AutogradersTables } from "./tables.ts";
import { operation } from "./tables.ts";

export const RunnerReadiness = z
  .enum(["unchecked", "missing", "needs_admin", "ready"])
  .meta({ id: "RunnerReadiness" });

export function readinessOf(state: AutogradersTables["runner_state"]): z.output<typeof RunnerReadiness> {
  if (isReady(state)) return "ready";
  if (state.status === null) return "unchecked";
  return state.status.engine === null ? "missing" : "needs_admin";
}

/** The runner's figures for a node's `/metrics`. */
export async function runnerMetrics(store: Store): Promise<Record<string, number>> {
  const { value } = await store.read(async (database): Promise<Record<string, number>> => {
    const db = tablesOf<AutogradersTables>(database);
    const { count } = await db
      .selectFrom("test_runs")
      .select(({ fn }) => fn.countAll().as("count"))
      .where("state", "=", "stalled")
      .executeTakeFirstOrThrow();
    return { runner_ready: Number(isReady(await runnerState(db))), test_runs_stalled: Number(count) };
  });
  return value;
}

export const getRunner = operation({
  name: "autograders.getTestRunner",
  summary: "Shows what runs the tests of programming assignments, and which limits it can't enforce.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    readiness: RunnerReadiness,
    status: RunnerStatus.extend({ problem: serverText }).meta({ id: "TestRunnerStatus" }).nullable(),
    accepted: z.array(SandboxLimit),
    isChecking: z.boolean(),
  }),
  policy: hasRole("admin"),
  async handle({ db }) {
    const state = await runnerState(db);
    return {
      readiness: readinessOf(state),
      status: state.status,
      accepted: state.accepted,
      isChecking: state.check_at !== null,
    };
  },
});

export const checkRunner = operation({
  name: "autograders.checkTestRunner",
  summary: "Checks again whether tests can run, for example after Podman was installed.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: hasRole("admin", "instructor"),
  async handle(context) {
    context.skipAudit();
    await planCheck(context, 0);
    return {};
  },
});

export const acceptLimits = operation({
  name: "autograders.acceptUnenforcedLimits",
  summary:
    "Lets tests run although the runner can't enforce these limits. It replaces what was accepted before.",
  kind: "command",
  input: z.strictObject({ limits: z.array(SandboxLimit).max(SandboxLimit.options.length) }),
  output: z.object({}),
  policy: notByToken(hasRole("admin")),
  async handle(context) {
    await setRunnerState(context.tx, { accepted: context.input.limits });
    await planCheck(context, 0);
    return {};
  },
});

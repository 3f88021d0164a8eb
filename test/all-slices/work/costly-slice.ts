/** A trial slice that does slow work in every place where a slice can. It says nothing about anyone's share. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { signedIn } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { tokenOf } from "#kernel/testing.ts";

const Input = z.strictObject({ cost: z.int(), courseId: z.string().default("") });
type Input = z.output<typeof Input>;

/** The operations that work while their caller waits. */
export const costlyCalls = ["read", "write", "prepareRead", "prepareWrite", "stream"] as const;

/** `spend` does the work. */
export function costlySlice(spend: (cost: number) => unknown): Slice {
  const [operation, job] = [operationFor<object>(), jobFor<object>()];
  const nothing = async () => ({});
  async function work({ input }: { readonly input: Input }) {
    await spend(input.cost);
    return {};
  }
  const later = (context: { readonly input: Input }) => nextTurn().then(() => work(context));
  const about = { title: "Work", inputSchema: Input };
  const slowJob = job({ ...about, name: "costly.work", lane: { name: "costly", runningMax: 2 }, run: work });
  const firstJob = job({
    ...about,
    name: "costly.begin",
    run: nothing,
    finish: async ({ input, enqueue }) => void (await enqueue(slowJob, input)),
  });
  const common = { summary: "Works.", input: Input, policy: signedIn };
  const plain = { ...common, output: z.object({}) };
  const operations = [
    operation({ ...plain, name: "costly.read", kind: "read", handle: work }),
    operation({ ...plain, name: "costly.write", kind: "command", handle: work }),
    operation({ ...plain, name: "costly.prepareRead", kind: "read", prepare: later, handle: nothing }),
    operation({ ...plain, name: "costly.prepareWrite", kind: "command", prepare: later, handle: nothing }),
    operation({
      ...plain,
      name: "costly.enqueue",
      kind: "command",
      handle: ({ input, enqueue }) => enqueue(firstJob, input).then(nothing),
    }),
    operation({
      ...common,
      name: "costly.stream",
      kind: "stream",
      deadlineMs: 600_000,
      chunks: { text: z.string() },
      async *handle(context) {
        await later(context);
        yield { text: "Done" };
      },
    }),
  ];
  return {
    name: "costly",
    grpcService: "CostlyService",
    summary: "Work.",
    operations,
    jobs: [firstJob, slowJob],
    migrations: [],
    tables: {},
  };
}

/** Calls it as over HTTP, because Lyceum's own calls have no share. */
export async function callCostly(
  kernel: Kernel,
  personId: string,
  name: string,
  input: JsonObject,
): Promise<void> {
  const request = {
    operation: `costly.${name}`,
    input,
    token: tokenOf({ kind: "person", personId, sessionId: personId, roles: [], scope: "full" }),
    idempotencyKey: null,
    atLeast: null,
    requestId: "costly",
    origin: { transport: "http", address: "192.0.2.1", agent: null } as const,
  };
  await (name === "stream" ? Array.fromAsync((await kernel.stream(request)).chunks) : kernel.call(request));
}

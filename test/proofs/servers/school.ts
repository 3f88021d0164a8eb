/** A running node on a copy of the demo school, for the proofs with Kafka and MLflow. */
import { setTimeout as sleep } from "node:timers/promises";
import { openNode } from "#app/compose.ts";
import { DemoCaller } from "#app/demo/demo-caller.ts";
import { seedHistory } from "#app/demo/history/seed-history.ts";
import { type PersonKey, people } from "#app/demo/school.ts";
import { readConfig } from "#app/settings/config.ts";
import { copyDemoSchool, demoPassword } from "#app/testing/demo-school.ts";
import { withoutModel } from "#app/testing/environment.ts";
import type { JsonObject } from "#base/json.ts";

interface Delivery {
  readonly waitingCount: number;
  readonly problem: string | null;
}

/** Asks until there is an answer other than undefined. */
export async function eventually<Value>(
  ask: () => Promise<Value | undefined>,
  waitMsMax = 150_000,
): Promise<Value> {
  for (const giveUpAt = performance.now() + waitMsMax; performance.now() < giveUpAt; await sleep(250)) {
    const value = await ask();
    if (value !== undefined) return value;
  }
  throw new Error(`Nothing came of ${ask}`);
}

/** Creates the demo school in `data`, with its class's history and a trained version in shadow. */
export async function createSchool(data: string): Promise<void> {
  await copyDemoSchool(data);
  await using school = await openSchoolWith(data, {});
  await seedHistory(new DemoCaller(school.kernel, demoPassword));
}

export async function openSchoolWith(data: string, settings: Readonly<Record<string, string>>) {
  const { config } = readConfig({ flags: { data, ...settings }, environment: withoutModel, file: null });
  const node = await openNode({ config, log: () => {}, webRoot: null });
  node.start();
  const tokens = new Map<PersonKey, string>();

  async function post<Output>(token: string | null, operation: string, input: JsonObject): Promise<Output> {
    const origin = { transport: "internal", address: null, agent: "proof" } as const;
    const request = {
      operation,
      input,
      token,
      origin,
      idempotencyKey: null,
      atLeast: null,
      requestId: "proof",
    };
    return (await node.kernel.call(request)).output as Output;
  }

  async function call<Output>(who: PersonKey, operation: string, input: JsonObject): Promise<Output> {
    const credentials = { email: people[who].email, password: demoPassword };
    const token =
      tokens.get(who) ?? (await post<{ token: string }>(null, "identity.signIn", credentials)).token;
    tokens.set(who, token);
    return post(token, operation, input);
  }

  return {
    kernel: node.kernel,
    call,
    /** Waits until admins see a delivery in this state. */
    deliveryWhen: (isReached: (delivery: Delivery) => boolean) =>
      eventually(async () =>
        (await call<{ deliveries: Delivery[] }>("rowan", "predictions.listDeliveries", {})).deliveries.find(
          isReached,
        ),
      ),
    close: node.close,
    [Symbol.asyncDispose]: node.close,
  };
}

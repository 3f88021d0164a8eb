/** Uses the probe operations of the cluster as reads, writes and compare-and-sets of a register, and records them. */
import { randomUUID } from "node:crypto";
import type { RegisterInput, RegisterOutput } from "../sim/register-model.ts";
import type { ApiClient, Outcome } from "./api-client.ts";
import type { History } from "./history.ts";

/** The result of an operation. The output is null if it is unknown. */
export type Told = { readonly output: RegisterOutput | null } | "refused";

export interface ProbeDependencies {
  readonly client: ApiClient;
  readonly name: string;
  readonly history: History;
}

/** The code with which a compare-and-set reports that the value was different. */
const differsCode = "conflict";

/** Runs `input` and adds it to the history. Without patience, a lost answer stays unknown. */
export async function probe(
  dependencies: ProbeDependencies,
  input: RegisterInput,
  patienceMs: number,
): Promise<Told> {
  const called = dependencies.history.now();
  const outcome = await send(dependencies.client, input, patienceMs);
  const at = dependencies.history.now();
  const told = toldBy(input, outcome);
  if (told === "refused") {
    if (outcome.kind === "refused" && outcome.status !== 429)
      dependencies.history.findings.push(
        `${dependencies.name}: ${input.kind} was refused: ${JSON.stringify(outcome)}`,
      );
    return told;
  }
  // A read without a result says nothing.
  if (told.output === null && input.kind === "read") return told;
  dependencies.history.operations.push({
    client: dependencies.name,
    input,
    called,
    returned: told.output === null ? null : { at, output: told.output },
  });
  if (told.output !== null && input.kind !== "read") dependencies.history.acknowledgedAt.push(at);
  return told;
}

function send(client: ApiClient, input: RegisterInput, patienceMs: number): Promise<Outcome> {
  if (input.kind === "read")
    return client.ask({
      path: "cluster/read-probe",
      input: { key: input.key, strong: true },
      patienceMs,
    });
  const expected = input.kind === "compare-and-set" ? { expected: input.expected } : {};
  return client.ask({
    path: "cluster/write-probe",
    input: { key: input.key, value: input.value, ...expected },
    idempotencyKey: randomUUID(),
    patienceMs,
  });
}

function toldBy(input: RegisterInput, outcome: Outcome): Told {
  if (outcome.kind === "unknown") return { output: null };
  if (outcome.kind === "refused") {
    if (input.kind === "compare-and-set" && outcome.code === differsCode)
      return { output: { kind: "swapped", swapped: false } };
    return "refused";
  }
  switch (input.kind) {
    case "read":
      return { output: { kind: "value", value: valueIn(outcome.body.value) } };
    case "compare-and-set":
      return { output: { kind: "swapped", swapped: true } };
    case "write":
    case "append":
      return { output: { kind: "done" } };
  }
}

function valueIn(value: unknown): string | null {
  return typeof value === "string" ? value : null;
}

/**
 * A client that appends to lists with compare-and-set alone: it reads the list, adds one element, and tries again if
 * someone else was faster. An acknowledged element must be there exactly once, an unknown one at most once.
 */
import { probe } from "./probes.ts";
import type { Worker } from "./workload.ts";

const lists = 2;
const patienceMs = 60_000;

/** The format of a list: every element ends with a comma. */
export function elementsOf(list: string | null): string[] {
  return (list ?? "").split(",").filter((element) => element !== "");
}

export async function appendToLists(worker: Worker): Promise<void> {
  const { chance, history, name } = worker;
  for (let sequence = 0; !worker.isOver(); sequence++) {
    const key = `list-${worker.era()}-${chance.below(lists)}`;
    const element = `${name}.${sequence}`;
    history.appends.push({ place: key, element, outcome: await append(worker, key, element) });
    if (chance.oneIn(4)) worker.client.goTo(chance.below(worker.nodes()));
    await worker.rest();
  }
}

async function append(
  worker: Worker,
  key: string,
  element: string,
): Promise<"acknowledged" | "refused" | "unknown"> {
  while (!worker.isOver()) {
    const read = await probe(worker, { kind: "read", key }, patienceMs);
    if (read === "refused" || read.output?.kind !== "value") return "refused";
    const before = read.output.value;
    const input = {
      kind: "compare-and-set",
      key,
      expected: before,
      value: `${before ?? ""}${element},`,
    } as const;
    const told = await probe(worker, input, worker.chance.oneIn(8) ? 0 : patienceMs);
    if (told === "refused") return "refused";
    // Starting again would be a new request, so it could be done twice.
    if (told.output === null) return "unknown";
    if (told.output.kind === "swapped" && told.output.swapped) return "acknowledged";
    await worker.rest();
  }
  return "refused";
}

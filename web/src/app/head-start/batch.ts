/** Sends the reads that a page starts at the same moment as one request. */
import { batchesOf } from "../../../../src/base/batches.ts";
import { batchPath, readsPerBatchMax } from "../../../../src/shared/batched-reads.ts";
import { type Fetched, fetchRead, problemIn } from "../../client/client.ts";
import { pause } from "../../client/patience.ts";

interface Waiting {
  readonly address: string;
  readonly resolve: (answer: Promise<Fetched>) => void;
}

interface Batch {
  readonly answers: readonly { status: number; digest: string | null; body: unknown }[];
}

const waiting: Waiting[] = [];

/** Like `fetchRead`, but the read leaves with all others that the running code starts. */
export function fetchInBatch(address: string): Promise<Fetched> {
  if (waiting.length === 0)
    queueMicrotask(() => {
      for (const reads of batchesOf(waiting.splice(0), readsPerBatchMax)) send(reads);
    });
  return new Promise((resolve) => waiting.push({ address, resolve }));
}

function send(reads: readonly Waiting[]): void {
  const batch = fetchAll(reads.map(({ address }) => address));
  for (const [at, { address, resolve }] of reads.entries())
    resolve(
      batch.then((answers) => {
        const answer = answers[at];
        if (answer === undefined) return fetchRead(address);
        if (answer.status !== 200) throw problemIn(answer.body, { status: answer.status, statusText: "" });
        return { output: answer.body, digest: answer.digest };
      }),
    );
}

/** Empty if the reads should be sent on their own. */
async function fetchAll(addresses: readonly string[], triesLeft = 3): Promise<Batch["answers"]> {
  if (addresses.length === 1) return [];
  const query = new URLSearchParams(addresses.map((address) => ["read", address]));
  const { answers } = (await fetchRead(`${batchPath}?${query}`)).output as Batch;
  // Each refused read would try again on its own, and so a busy node would get a dozen times the requests.
  if (triesLeft === 0 || answers.some(({ status }) => status !== 503)) return answers;
  const { retryAfterMs = 0 } = (answers[0]?.body ?? {}) as { retryAfterMs?: number };
  await pause(retryAfterMs);
  return fetchAll(addresses, triesLeft - 1);
}

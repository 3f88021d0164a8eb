/**
 * Several reads in one request, because a request costs more than a small read. Each is authorized, limited, counted and
 * answered as if it had come alone. On a busy node, the reads of a batch wait together, because a page can't use just half of them.
 */
import { parse } from "node:querystring";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { hashOf } from "#kernel/live/protocol.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { batchPath, readsPerBatchMax } from "#shared/batched-reads.ts";
import type { Told } from "./position.ts";
import { problemFor } from "./problem.ts";
import { queryReader } from "./query-input.ts";
import {
  jsonOf,
  measureRequest,
  publicOperations,
  type Query,
  type RouteDependencies,
  runRead,
} from "./routes.ts";
import { type Body, bodyOf, sendTagged } from "./send-tagged.ts";

interface BatchDependencies extends RouteDependencies {
  /** Counts one more request toward the sender's rate limits. Throws if one is reached. */
  readonly countAgain: (request: FastifyRequest) => void;
  readonly onFailure: (request: FastifyRequest, cause: unknown) => void;
}

/** What the read's own response would have had. */
interface Answer {
  readonly status: number;
  readonly digest: string | null;
  readonly body: Body;
}

/** Adds `GET /api/v1/reads?read=ADDRESS&read=ADDRESS`. */
export function addReadBatch(app: FastifyInstance, dependencies: BatchDependencies): void {
  const reads = new Map(
    publicOperations(dependencies.kernel)
      .filter(isBatchable)
      .map((operation) => [operation.path, { operation, inputOf: queryReader(operation.input) }]),
  );

  async function answer(using: RouteDependencies, address: string, reply: FastifyReply): Promise<Answer> {
    const { request } = reply;
    const [path = ""] = address.split("?", 1);
    const read = reads.get(path);
    let answered: Answer;
    try {
      if (read === undefined)
        throw new Refusal("not_found", `${path} isn't a read that can be part of a batch.`);
      const query = read.inputOf(parse(address.slice(path.length + 1), "&", "=", { maxKeys: 0 }) as Query);
      const result = await runRead(using, read.operation, reply, query);
      answered = { status: 200, digest: result.digest, body: await jsonOf(using, request, result) };
    } catch (error) {
      const problem = problemFor(request, error, (cause) => dependencies.onFailure(request, cause));
      answered = { status: problem.status, digest: null, body: bodyOf(JSON.stringify(problem)) };
    }
    if (read !== undefined) measureRequest(read.operation, answered.status, reply.elapsedTime);
    return answered;
  }

  app.get<{ Querystring: Query }>(batchPath, async (request, reply) => {
    const addresses = [request.query.read ?? []].flat();
    if (addresses.length === 0 || addresses.length > readsPerBatchMax)
      throw invalidField("read", `A batch must have 1 to ${readsPerBatchMax} reads.`);
    for (let counted = 1; counted < addresses.length; counted++) dependencies.countAgain(request);
    // A response has one position: the latest that any of its reads saw.
    const seen: Told[] = [];
    const using: RouteDependencies = {
      ...dependencies,
      places: new Map(),
      positions: { ...dependencies.positions, tell: (_reply, told) => void seen.push(told) },
    };
    const answers = await Promise.all(addresses.map((address) => answer(using, address, reply)));
    const [latest] = seen.sort((one, other) => other.position - one.position);
    if (latest !== undefined) dependencies.positions.tell(reply, latest);
    return sendTagged(reply, joined(answers));
  });
}

/** The JSON of `{ answers }`, from parts that are JSON already. */
function joined(answers: readonly Answer[]): Body {
  const text = ({ status, digest, body }: Answer) =>
    `{"status":${status},"digest":${JSON.stringify(digest)},"body":${body.text()}}`;
  return {
    hash: hashOf(answers.map(({ status, digest, body }) => `${status} ${digest} ${body.hash}`).join()),
    text: () => `{"answers":[${answers.map(text).join()}]}`,
  };
}

/** Whether an operation can be part of a batch. Commands can't, and neither can downloads, which need a response of their own. */
function isBatchable({ kind, returns }: RegisteredOperation): boolean {
  return kind === "read" && returns !== "blob" && returns !== "archive" && returns !== "text";
}

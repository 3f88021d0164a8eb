/**
 * One question to the tutor is one trace: from the follower that answers it, to a tutoring server that runs the model,
 * and to the leader that stores the answer. The trace's id finds their log lines in a real OpenSearch. This file takes
 * the place of Filebeat and Logstash, with Filebeat's filter.
 */

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ProblemDocument } from "#api/http/problem.ts";
import { isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { bareEnvironment } from "#app/testing/environment.ts";
import { adminEmail, password } from "#app/testing/test-node.ts";
import { pathTo, type ReceivedSpan, startTraceCollector } from "#app/testing/trace-collector.ts";
import { eventually } from "#app/testing/two-processes.ts";
import { freePorts } from "#base/free-ports.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import type { ProofOptions } from "../run.ts";
import { explainsSundials } from "../tutoring-server.ts";
import { startThreeNodes } from "./monitoring/cluster.ts";
import { readMonitoringFile } from "./monitoring/files.ts";
import { startOpenSearch } from "./monitoring/opensearch.ts";

export const hasSample = false;

const lyceum = join(import.meta.dirname, "../../../bin/lyceum.js");

interface LogLine {
  readonly msg: string;
  readonly name: string;
  readonly durationMs: number;
  readonly trace_id: string;
  readonly host: { readonly name: string };
}

export async function prove({ print }: ProofOptions): Promise<void> {
  findPrograms(["opensearch"]);
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-traces-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const collector = cleanUp.adopt(await startTraceCollector(), (each) => each.close());
  const tutorSettings = await startTutoringServer(cleanUp, folder, collector.environment);
  const { nodes, admin, askTutor } = await startThreeNodes(cleanUp, folder, {
    ...collector.environment,
    ...tutorSettings,
  });
  await admin("language-models.startTest", {});
  await eventually(
    async () => ((await admin("language-models.getTest", {})) as { state: string }).state === "done",
  );

  const { text, requestId } = await askTutor(nodes[1]);
  assert.match(text, /"outcome":"written"/);
  const { spans } = collector;
  const root = await eventually(() =>
    spans.find(({ attributes }) => attributes["lyceum.request.id"] === requestId),
  );
  const trace = () => spans.filter(({ traceId }) => traceId === root.traceId);
  for (const [node, ending] of [
    ["node-2", "stage retrieve"],
    ["tutor", "stage write > chat Tutoring server > TutoringService/Complete"],
    ["node-1", "tutor.storeTurn > forwarded tutor.storeTurn > store.write > raft.replicate"],
  ] as const)
    await eventually(() =>
      trace().some((span) => nodeOf(span) === node && pathTo(spans, span)?.join(" > ").endsWith(ending)),
    );
  for (const line of treeOf(trace(), root)) print(line);
  assert.doesNotMatch(JSON.stringify(spans), /gnomon|sundial|rowan/i);

  // Without a majority, the last node refuses commands.
  await Promise.all([nodes[0].stop(), nodes[2].stop()]);
  const refusal = await fetch(`${nodes[1].url}/api/v1/identity/sign-in`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ email: adminEmail, password }),
  });
  assert.equal(refusal.status, 503);
  const problem = (await refusal.json()) as ProblemDocument;

  const names = ["tutor", ...nodes.map(({ name }) => name)];
  const documents = (await Promise.all(names.map((name) => shippedLines(folder, name)))).flat();
  assert.doesNotMatch(JSON.stringify(documents), /set-up#|gnomon|rowan/i);
  await nodes[1].stop();
  const logs = await startOpenSearch(cleanUp, folder);
  await logs.add(documents);
  const [ofRequest] = await logs.search<LogLine>(`requestId:"${requestId}"`);
  assert.equal(ofRequest?.trace_id, root.traceId);
  const found = await logs.search<LogLine>(`trace_id:${root.traceId}`);
  print(`OpenSearch found ${found.length} of ${documents.length} log lines by the trace's id:`);
  for (const { host, msg, name, durationMs } of found)
    print(`  ${host.name}: ${msg}: ${name}, ${durationMs} ms`);
  assert.deepEqual(new Set(found.map(({ host }) => host.name)), new Set(["node-1", "node-2", "tutor"]));
  const byText = await logs.search(`requestId:"${problem.requestId}" AND err.message:"${problem.detail}"`);
  assert.equal(byText.length, 1);
  print(`it found a refused request by its id and the text of its error: "${problem.detail}"`);
}

/** Returns the settings for the nodes that use it. Its model is scripted. */
async function startTutoringServer(
  cleanUp: AsyncDisposableStack,
  folder: string,
  tracing: NodeJS.ProcessEnv,
): Promise<NodeJS.ProcessEnv> {
  const model = cleanUp.adopt(await startModelServer(explainsSundials), (each) => each.close());
  const [port = 0] = await freePorts(1);
  const token = { LYCEUM_TUTOR_TOKEN: "t".repeat(32) };
  const flags = [
    "--roles",
    "tutor",
    "--node-name",
    "tutor",
    "--grpc-port",
    String(port),
    "--model-url",
    model.url,
  ];
  const server = startChildServer({
    name: "the tutoring server",
    command: [process.execPath, lyceum, "serve", ...flags],
    logFile: join(folder, "tutor.log"),
    spawnOptions: { cwd: folder, env: { ...bareEnvironment, ...tracing, ...token } },
    isReady: () => isListening(port),
  });
  cleanUp.defer(async () => void (await server.stop()));
  await server.ready();
  return { ...token, LYCEUM_TUTOR_URL: `http://127.0.0.1:${port}` };
}

async function shippedLines(folder: string, name: string): Promise<object[]> {
  const filebeat = readMonitoringFile<{ "filebeat.inputs": [{ include_lines: [string] }] }>(
    "logs/filebeat.yml",
  );
  const wanted = new RegExp(filebeat["filebeat.inputs"][0].include_lines[0]);
  const lines = (await readFile(join(folder, `${name}.log`), "utf8")).split("\n");
  return lines.filter((line) => wanted.test(line)).map((line) => ({ ...JSON.parse(line), host: { name } }));
}

function nodeOf({ resource }: ReceivedSpan): unknown {
  return resource["service.instance.id"];
}

/** Leaves out the many short reads. */
function treeOf(trace: readonly ReceivedSpan[], span: ReceivedSpan): string[] {
  const durationMs = Number(BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano)) / 1e6;
  const children = trace
    .filter(({ parentSpanId, name }) => parentSpanId === span.spanId && name !== "store.read")
    .sort((one, other) => one.startTimeUnixNano.localeCompare(other.startTimeUnixNano));
  return [
    `${span.name} (${nodeOf(span)}, ${Math.round(durationMs)} ms)`,
    ...children.flatMap((child) => treeOf(trace, child)).map((line) => `  ${line}`),
  ];
}

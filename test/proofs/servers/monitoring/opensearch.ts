/** A single OpenSearch node with our index template. Needs a build without the security plugin, such as conda-forge's. */
import assert from "node:assert/strict";
import { chmod, cp, mkdir, readFile, realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { answers, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";
import { readMonitoringFile } from "./files.ts";

const nobody = 65_534;

export interface LogSearch {
  /** Stores log lines, each with more fields, as Logstash would. */
  add(documents: readonly object[]): Promise<void>;
  /** The documents for a query in Lucene's syntax, oldest first. */
  search<Found>(query: string): Promise<Found[]>;
}

export async function startOpenSearch(cleanUp: AsyncDisposableStack, parent: string): Promise<LogSearch> {
  const { opensearch } = findPrograms(["opensearch"]);
  const folder = join(parent, "opensearch");
  const config = join(folder, "config");
  await mkdir(folder);
  await cp(join(await realpath(opensearch), "../../config"), config, { recursive: true });
  // Its own options write into the program's folder.
  const options = await readFile(join(config, "jvm.options"), "utf8");
  await writeFile(join(config, "jvm.options"), options.replaceAll(/^.*logs\/gc\.log.*$/gm, ""));
  // It refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {};
  await chmod(parent, 0o711);
  for (const each of [folder, config]) await chmod(each, 0o777);

  const [port, transportPort] = await freePorts(2);
  const url = `http://127.0.0.1:${port}`;
  const settings = {
    "discovery.type": "single-node",
    "network.host": "127.0.0.1",
    "http.port": port,
    "transport.port": transportPort,
    "path.data": join(folder, "data"),
    "path.logs": join(folder, "logs"),
  };
  const server = startChildServer({
    name: "OpenSearch",
    command: [opensearch, ...Object.entries(settings).map(([name, value]) => `-E${name}=${value}`)],
    logFile: join(parent, "opensearch.log"),
    spawnOptions: {
      ...user,
      env: { ...process.env, OPENSEARCH_PATH_CONF: config, OPENSEARCH_JAVA_OPTS: "-XX:TieredStopAtLevel=1" },
    },
    isReady: () => answers(`${url}/_cluster/health?wait_for_status=green`),
  });
  cleanUp.defer(async () => void (await server.stop()));
  await server.ready();

  async function send<Answer>(path: string, lines: readonly unknown[]): Promise<Answer> {
    const body = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
    const response = await fetch(url + path, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
    const text = await response.text();
    assert(response.ok && !text.includes('"errors":true'), text);
    return JSON.parse(text) as Answer;
  }
  await send("/_index_template/lyceum-logs", [readMonitoringFile("logs/index-template.json")]);
  return {
    add: (documents) =>
      send(
        "/lyceum-logs-today/_bulk?refresh",
        documents.flatMap((document) => [{ index: {} }, document]),
      ),
    async search<Found>(query: string) {
      const request = { query: { query_string: { query } }, sort: "time", size: 100 };
      const { hits } = await send<{ hits: { hits: { _source: Found }[] } }>("/lyceum-logs-*/_search", [
        request,
      ]);
      return hits.hits.map(({ _source }) => _source);
    },
  };
}

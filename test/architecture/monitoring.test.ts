/** A rule with a wrong name never fires, and nothing says so. This compares `deploy/monitoring` with the code. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { bucketsFor } from "#engines/telemetry/measurements.ts";
import { dashboardQueries, rules } from "../proofs/servers/monitoring/files.ts";
import { filesUnder, root } from "./imports.ts";

const read = (file: string) => readFileSync(join(root, file), "utf8");
const allRules = rules();
const queries = [...allRules.map(({ expr }) => expr), ...dashboardQueries().map(({ query }) => query)].join(
  "\n",
);
const code = filesUnder("src")
  .filter((file) => !file.endsWith(".test.ts") && !file.endsWith("metric-help.ts"))
  .map(read)
  .join("\n");

test("rules and dashboards only use metrics that the code has", () => {
  const words = new Set(code.match(/\b[a-z_]+(?=[":{])/g));
  const names = [...queries.matchAll(/\blyceum_(\w+?)(?:_bucket|_count|_sum)?\b/g)].map(
    ([, name = ""]) => name,
  );
  assert(names.length > 50);
  // The figures of the store and of the helper processes get these prefixes later.
  const unknown = names.filter(
    (name) => !words.has(name) && !words.has(name.replace(/^(store|helper)_/, "")),
  );
  assert.deepEqual(unknown, []);
  const recorded = allRules.map(({ record }) => record);
  assert.deepEqual(
    queries.match(/\b[a-z]+:\w+:\w+/g)?.filter((name) => !recorded.includes(name)),
    [],
  );
});

test("the journeys name operations and buckets that exist", () => {
  const journeys = allRules.filter(({ record }) => record === "operation:journey:info");
  const operations = journeys.flatMap(({ expr }) =>
    [...expr.matchAll(/([\w-]+)\.\(?([\w|]+)/g)].flatMap(([, slice, names = ""]) =>
      names.split("|").map((name) => `${slice}.${name}`),
    ),
  );
  assert(operations.includes("quizzes.saveAnswer"));
  assert.deepEqual(
    operations.filter((name) => !code.includes(`name: "${name}"`)),
    [],
  );
  const bounds = [
    ...journeys.flatMap(({ labels }) => labels?.le ?? []),
    ...(queries.match(/(?<=\ble=")[\d.]+/g) ?? []),
  ];
  for (const bound of bounds)
    assert(bucketsFor.requests.map(String).includes(bound), `no bucket ends at ${bound}`);
});

test("each alert has a runbook, and each runbook an alert", () => {
  const alerts = allRules.filter(({ alert }) => alert !== undefined);
  const headings = read("docs/operate/alerts.md").match(/(?<=^### )\w+$/gm);
  assert.deepEqual(headings?.sort(), alerts.map(({ alert }) => alert).sort());
  for (const { alert, annotations } of alerts)
    assert.equal(
      annotations?.runbook_url,
      `{{ $externalLabels.lyceum_docs }}/operate/alerts.md#${alert?.toLowerCase()}`,
    );
});

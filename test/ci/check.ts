/** `npm run check`: everything that can be known without running Lyceum. It reports all problems in one go. */
import { failuresOf, runSteps, type Step } from "./steps.ts";

const node = "node --import=./bin/setup.js";

/** The most common failures come first. */
const checks: readonly Step[] = [
  { name: "format-and-lint", command: "npx biome check ." },
  { name: "server-types", command: "npx tsc --checkers 1" },
  { name: "web-types", command: "npx tsc -p web --checkers 1" },
  { name: "service-worker-types", command: "npx tsc -p web/src/app/service-worker" },
  { name: "generated-files", command: `${node} src/app/write.ts --check` },
  { name: "generated-peer-code", command: `${node} src/engines/peer/generate.ts --check` },
  { name: "generated-dashboards", command: `${node} deploy/monitoring/grafana/dashboards.ts --check` },
  { name: "grpc-contract", command: "npx buf lint proto" },
  { name: "released-grpc-clients", command: `${node} test/architecture/released-clients.ts` },
  { name: "translations", command: "npm run -s translations -- --check" },
  { name: "emitted-events", command: `${node} test/architecture/emitted-events.ts` },
  { name: "dependencies", command: `${node} node_modules/knip/bin/knip.js --dependencies` },
];

/** Each check of types needs several gigabytes, so more than two at a time could exhaust a laptop. */
const checksAtOnce = 2;

const failures = failuresOf(await runSteps(checks, { concurrency: checksAtOnce }));
for (const failure of failures) console.log(failure);
if (failures.length > 0) process.exitCode = 1;

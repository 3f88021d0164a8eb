/** Part of `npm run check`: gRPC clients of the last release still work, except with what `proto/removed.txt` lists. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

const { stdout, stderr, status } = spawnSync("npx buf breaking proto --against proto/released.binpb", {
  shell: true,
  encoding: "utf8",
});
// buf exits with 100 if it has findings.
assert(status === 0 || status === 100, stderr);

const breaks = stdout
  .split("\n")
  // A type goes with its last method or field, and buf reports those too.
  .filter((line) => line !== "" && !/present (message|enum) "[^"]+" was deleted/.test(line))
  .map((line) => line.replace(/.*"(\w+)" on \w+ "([\w.]+)" was deleted\.$/, "$2.$1"));
const listed: readonly string[] = readFileSync("proto/removed.txt", "utf8").match(/^[^#\s].*/gm) ?? [];

const problems = [
  ...breaks.filter((each) => !listed.includes(each)).map((each) => `This breaks released clients: ${each}`),
  ...listed.filter((each) => !breaks.includes(each)).map((each) => `This wasn't removed: ${each}`),
];
if (problems.length > 0) {
  console.log(
    [...problems, "List what you remove on purpose in proto/removed.txt, and nothing else."].join("\n"),
  );
  process.exitCode = 1;
}

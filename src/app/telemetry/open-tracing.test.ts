import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { readTracingSettings } from "./open-tracing.ts";

const on = { OTEL_EXPORTER_OTLP_ENDPOINT: "https://user:password@collector.example:4318/otlp" };

test("tracing is off without an endpoint, or if it's disabled", () => {
  for (const environment of [
    {},
    { OTEL_EXPORTER_OTLP_ENDPOINT: " " },
    { ...on, OTEL_SDK_DISABLED: "TRUE" },
    { ...on, OTEL_TRACES_EXPORTER: "none" },
  ])
    assert.equal(readTracingSettings(environment), null);
});

test("everything is recorded by default, and the collector's password stays out of the log", () => {
  assert.deepEqual(readTracingSettings(on), {
    collector: "collector.example:4318",
    protocol: "http/protobuf",
    ratio: 1,
    isParentBased: true,
  });
  const some = readTracingSettings({
    ...on,
    OTEL_TRACES_SAMPLER: "traceidratio",
    OTEL_TRACES_SAMPLER_ARG: "0.05",
  });
  assert.deepEqual([some?.ratio, some?.isParentBased], [0.05, false]);
});

test("a wrong variable is named, with what it should be", () => {
  const ratio = { ...on, OTEL_TRACES_SAMPLER: "parentbased_traceidratio" };
  for (const [name, value] of [
    ["OTEL_EXPORTER_OTLP_ENDPOINT", "jaeger:4318"],
    ["OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"],
    ["OTEL_TRACES_SAMPLER", "xray"],
    ["OTEL_TRACES_SAMPLER_ARG", "5%"],
    ["OTEL_TRACES_SAMPLER_ARG", "5"],
  ] as const)
    assert.throws(() => readTracingSettings({ ...ratio, [name]: value }), {
      message: new RegExp(`^${name} must be`),
    });
});

test("only the files that are loaded for tracing import OpenTelemetry", () => {
  const source = join(import.meta.dirname, "../..");
  const importing = globSync("**/*.ts", { cwd: source, exclude: ["**/*.test.ts"] }).filter((file) =>
    /from "(@opentelemetry\/.*|.*\/(sdk|tracer)\.ts)";/.test(readFileSync(join(source, file), "utf8")),
  );
  assert.deepEqual(importing.sort(), [join("app/telemetry/sdk.ts"), join("engines/telemetry/tracer.ts")]);
});

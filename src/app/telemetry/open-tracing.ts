/** Switches tracing on if OpenTelemetry's standard variables ask for it. Otherwise its SDK isn't even loaded. */
import type { Log } from "#kernel/declare/log.ts";
import { type Config, ConfigError } from "../settings/config.ts";

const protocols = ["http/protobuf", "http/json"] as const;
const samplers = ["always_on", "always_off", "traceidratio"] as const;

export interface TracingSettings {
  /** The collector's host and port, for the log. The exporter reads the address and its headers itself. */
  readonly collector: string;
  readonly protocol: (typeof protocols)[number];
  /** The share of new traces that is recorded, from 0 to 1. */
  readonly ratio: number;
  /** Whether the caller's `traceparent` decides, if there is one. */
  readonly isParentBased: boolean;
}

export interface Tracing {
  /** Sends the last spans, but doesn't wait long for the collector. Never rejects. */
  close(): Promise<void>;
}

/** Call this before the node is opened. Throws `ConfigError` for a variable that can't be right. */
export async function openTracing(config: Pick<Config, "nodeName" | "roles">, log: Log): Promise<Tracing> {
  const settings = readTracingSettings(process.env);
  if (settings === null) return { async close() {} };
  return (await import("./sdk.ts")).startSdk(settings, config, log);
}

/** Null if tracing is off. See https://opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables/. */
export function readTracingSettings(environment: NodeJS.ProcessEnv): TracingSettings | null {
  /** The first of these variables that isn't empty. */
  const given = (...names: string[]) =>
    names.map((name) => ({ name, value: environment[name]?.trim() ?? "" })).find(({ value }) => value !== "");
  const endpoint = given("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT");
  const isDisabled =
    given("OTEL_SDK_DISABLED")?.value.toLowerCase() === "true" ||
    given("OTEL_TRACES_EXPORTER")?.value === "none";
  if (endpoint === undefined || isDisabled) return null;

  const url = URL.parse(endpoint.value);
  if (url === null || !["http:", "https:"].includes(url.protocol))
    throw new ConfigError(`${endpoint.name} must be the address of a collector, such as http://jaeger:4318.`);

  const wanted = given("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "OTEL_EXPORTER_OTLP_PROTOCOL");
  const protocol = protocols.find((each) => each === (wanted?.value ?? "http/protobuf"));
  if (protocol === undefined)
    throw new ConfigError(
      `${wanted?.name} must be ${protocols.join(" or ")}. Collectors usually accept both on port 4318.`,
    );

  const samplerName = given("OTEL_TRACES_SAMPLER")?.value ?? "parentbased_always_on";
  const sampler = samplers.find((each) => [each, `parentbased_${each}`].includes(samplerName));
  if (sampler === undefined)
    throw new ConfigError(
      `OTEL_TRACES_SAMPLER must be one of ${samplers.join(", ")}, with or without parentbased_ before it.`,
    );
  const argument = Number(given("OTEL_TRACES_SAMPLER_ARG")?.value ?? 1);
  const ratio = { always_on: 1, always_off: 0, traceidratio: argument }[sampler];
  if (!(ratio >= 0 && ratio <= 1))
    throw new ConfigError("OTEL_TRACES_SAMPLER_ARG must be a number from 0 to 1, such as 0.05.");
  return { collector: url.host, protocol, ratio, isParentBased: sampler !== samplerName };
}

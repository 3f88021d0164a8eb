/** The page `/metrics` in the OpenMetrics format: what this node has measured, and its state right now. */
import { performance } from "node:perf_hooks";
import { Counter, Gauge, Histogram, type OpenMetricsContentType, Registry } from "@prometheus-io/client";
import type { Store } from "#engines/store/port.ts";
import { type Measurement, onMeasurement } from "#engines/telemetry/measurements.ts";
import { helpOf } from "./metric-help.ts";

/** Current values by name, without `lyceum_`. A name can end in labels, as in `prediction_auc{model="a"}`. */
export type Figures = Readonly<Record<string, number>>;

export interface MetricsPage {
  text(): Promise<string>;
  /** Stops collecting measurements. */
  close(): void;
}

/** Collects the measurements of this process from now on. `figures` is asked each time the page is made. */
export function openMetricsPage(store: Store, figures: () => Promise<Figures>): MetricsPage {
  const measured = new Map<string, Counter<string> | Histogram<string>>();
  const close = onMeasurement((measurement) => {
    const { instrument, labels, value } = measurement;
    // Skip negative and non-finite values. The metrics library would throw on them, which would end the process.
    if (!(Number.isFinite(value) && value >= 0)) return;
    const metric = measured.get(instrument.name) ?? metricFor(measurement);
    measured.set(instrument.name, metric);
    if (metric instanceof Histogram) metric.observe(labels, value);
    else metric.inc(labels, value);
  });
  return {
    close,
    async text() {
      const current = currentMetrics({ ...storeFigures(store), ...processFigures(), ...(await figures()) });
      const registry = new Registry<OpenMetricsContentType>();
      registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE);
      for (const metric of [...measured.values(), ...current]) registry.registerMetric(metric);
      return registry.metrics();
    },
  };
}

function metricFor({
  instrument: { name, help, buckets },
  labels,
}: Measurement): Counter<string> | Histogram<string> {
  const options = { name: `lyceum_${name}`, help, labelNames: Object.keys(labels), registers: [] };
  return buckets === null ? new Counter(options) : new Histogram({ ...options, buckets: [...buckets] });
}

/** Made again for each page, so that a figure that can't be read now is missing instead of old. */
function currentMetrics(figures: Figures): (Counter<string> | Gauge<string>)[] {
  const samples = Object.entries(figures).map(([sample, value]) => {
    const pairs = [...sample.matchAll(/[{,](\w+)="([^"]*)"/g)].map(([, label = "", text = ""]) => [
      label,
      text,
    ]);
    return { name: sample.replace(/\{.*/, ""), labels: Object.fromEntries(pairs), value };
  });
  return [...Map.groupBy(samples, ({ name }) => name)].map(([name, series]) => {
    const labelNames = Object.keys(series[0]?.labels ?? {});
    const options = { name: `lyceum_${name}`, help: helpOf(name), labelNames, registers: [] };
    const metric = name.endsWith("_total") ? new Counter(options) : new Gauge(options);
    for (const { labels, value } of series) metric.inc(labels, value);
    return metric;
  });
}

function storeFigures(store: Store): Figures {
  const { position, queued, readOnlyBecause, figures } = store.status();
  return {
    store_position: position,
    store_queued_commands: queued,
    store_read_only: Number(readOnlyBecause !== null),
    ...Object.fromEntries(Object.entries(figures).map(([name, value]) => [`store_${name}`, value])),
  };
}

/** The memory and CPU use of this process. The library's default metrics would wake an idle node a hundred times a second. */
function processFigures(): Figures {
  const { rss, heapUsed } = process.memoryUsage();
  const { user, system } = process.cpuUsage();
  return {
    process_resident_memory_bytes: rss,
    process_heap_bytes: heapUsed,
    process_uptime_seconds: process.uptime(),
    process_cpu_seconds_total: (user + system) / 1e6,
    process_event_loop_busy_seconds_total: performance.eventLoopUtilization().active / 1_000,
  };
}

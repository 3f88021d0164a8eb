/** Metrics of this node in the OpenMetrics format: requests by operation, the store and the process. */
import type { Store } from "#engines/store/port.ts";
import { helpOf } from "./metric-help.ts";

/** The upper limits of the histogram's buckets, in seconds. */
const bucketBounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10] as const;

export const openMetricsMediaType = "application/openmetrics-text; version=1.0.0; charset=utf-8";

export interface Metrics {
  /** Returns a function that counts a request of `operation`. */
  readonly observerOf: (operation: string) => (status: number, durationMs: number) => void;
  readonly render: (store: Store, more: Readonly<Record<string, number>>) => string;
  /** Returns the requests so far and forgets them, so that another process can `add` them. */
  readonly take: () => RequestSeries;
  readonly add: (taken: RequestSeries) => void;
}

/** Requests by operation. */
export type RequestSeries = ReadonlyMap<string, Series>;

interface Series {
  readonly byStatus: Map<number, number>;
  readonly buckets: number[];
  sumSeconds: number;
  count: number;
}

export function createMetrics(): Metrics {
  let byOperation = new Map<string, Series>();
  function seriesOf(operation: string): Series {
    let series = byOperation.get(operation);
    if (series === undefined) {
      series = { byStatus: new Map(), buckets: bucketBounds.map(() => 0), sumSeconds: 0, count: 0 };
      byOperation.set(operation, series);
    }
    return series;
  }
  return {
    observerOf(operation) {
      return (status, durationMs) => {
        const series = seriesOf(operation);
        const seconds = durationMs / 1_000;
        series.byStatus.set(status, (series.byStatus.get(status) ?? 0) + 1);
        series.sumSeconds += seconds;
        series.count++;
        const bucket = bucketBounds.findIndex((bound) => seconds <= bound);
        if (bucket !== -1) series.buckets[bucket] = (series.buckets[bucket] ?? 0) + 1;
      };
    },
    take() {
      const taken = byOperation;
      byOperation = new Map();
      return taken;
    },
    add(taken) {
      for (const [operation, more] of taken) {
        const series = seriesOf(operation);
        const { byStatus, buckets } = series;
        for (const [status, count] of more.byStatus)
          byStatus.set(status, (byStatus.get(status) ?? 0) + count);
        for (const [at, count] of more.buckets.entries()) buckets[at] = (buckets[at] ?? 0) + count;
        series.sumSeconds += more.sumSeconds;
        series.count += more.count;
      }
    },
    render(store, more) {
      const lines = [...requestLines(byOperation), ...storeLines(store)];
      const memory = process.memoryUsage();
      lines.push(...figure("lyceum_process_resident_memory_bytes", "Memory of the process.", memory.rss));
      lines.push(...figure("lyceum_process_heap_bytes", "JavaScript heap in use.", memory.heapUsed));
      lines.push(...figure("lyceum_process_uptime_seconds", "Seconds since the start.", process.uptime()));
      lines.push(...moreLines(more));
      return `${lines.join("\n")}\n# EOF\n`;
    },
  };
}

function requestLines(byOperation: ReadonlyMap<string, Series>): string[] {
  const counts = ["# TYPE lyceum_http_requests counter", "# HELP lyceum_http_requests Requests answered."];
  const times = [
    "# TYPE lyceum_http_request_duration_seconds histogram",
    "# UNIT lyceum_http_request_duration_seconds seconds",
    "# HELP lyceum_http_request_duration_seconds From the request's arrival to the end of the answer.",
  ];
  for (const [operation, series] of byOperation) {
    for (const [status, count] of series.byStatus)
      counts.push(`lyceum_http_requests_total{operation="${operation}",status="${status}"} ${count}`);
    let below = 0;
    const name = "lyceum_http_request_duration_seconds";
    for (const [index, bound] of bucketBounds.entries()) {
      below += series.buckets[index] ?? 0;
      times.push(`${name}_bucket{operation="${operation}",le="${bound.toFixed(3)}"} ${below}`);
    }
    times.push(`${name}_bucket{operation="${operation}",le="+Inf"} ${series.count}`);
    times.push(`${name}_sum{operation="${operation}"} ${series.sumSeconds.toFixed(6)}`);
    times.push(`${name}_count{operation="${operation}"} ${series.count}`);
  }
  return [...counts, ...times];
}

function storeLines(store: Store): string[] {
  const { position, queued, readOnlyBecause, figures } = store.status();
  return [
    ...figure("lyceum_store_position", "Position of the last commit.", position),
    ...figure("lyceum_store_queued_commands", "Commands waiting to be run.", queued),
    ...figure("lyceum_store_read_only", "1 while commands are refused.", readOnlyBecause === null ? 0 : 1),
    ...Object.entries(figures).flatMap(([name, value]) =>
      figure(`lyceum_store_${name}`, helpOf(`store_${name}`), value),
    ),
  ];
}

/** A name can end in labels, such as `{model="a"}`. The format wants the samples of a metric together. */
function moreLines(more: Readonly<Record<string, number>>): string[] {
  const metrics = Map.groupBy(Object.entries(more), ([sample]) => sample.replace(/\{.*/, ""));
  return [...metrics].flatMap(([name, samples]) => [
    ...heading(`lyceum_${name}`, helpOf(name)),
    ...samples.map(([sample, value]) => `lyceum_${sample} ${value}`),
  ]);
}

function figure(name: string, help: string, value: number): string[] {
  return [...heading(name, help), `${name} ${value}`];
}

/** In this format, names that end in `_total` are counters. */
function heading(name: string, help: string): string[] {
  const isCounter = name.endsWith("_total");
  const family = isCounter ? name.slice(0, -"_total".length) : name;
  return [`# TYPE ${family} ${isCounter ? "counter" : "gauge"}`, `# HELP ${family} ${help}`];
}

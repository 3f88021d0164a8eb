/** Lyceum's dashboards. `npm run write` runs this file, which saves them as JSON in `dashboards/`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { chart, dashboard, school, tiles } from "./panels.ts";

const metric = (name: string, filter = "") => `lyceum_${name}{${school}${filter && `,${filter}`}}`;
const rate = (name: string, filter = "") => `rate(${metric(name, filter)}[$__rate_interval])`;
const sumBy = (labels: string, expression: string) => `sum by (${labels}) (${expression})`;
const quantile = (share: number, name: string, by = "") =>
  `histogram_quantile(${share}, ${sumBy(by === "" ? "le" : `le, ${by}`, rate(`${name}_bucket`))})`;
const percentiles = (name: string) => ({
  Median: quantile(0.5, name),
  "99th percentile": quantile(0.99, name),
});
const byNode = (expression: string) => ({ "{{instance}}": expression });
/** Every node reports the figures of the whole school, so they must not be added up. */
const ofSchool = (name: string) => `max(${metric(name)})`;
const byModel = (name: string) => ({ "{{model}}": `max by (model) (${metric(name)})` });
const longestWait = (slice: string) => ({
  "{{name}}": `max by (name) (${metric("job_wait_seconds", `name=~"${slice}.+"`)})`,
});
const providerCalls = (service: string) => ({
  "{{outcome}}": sumBy("outcome", rate("provider_calls_total", `service="${service}"`)),
});

const recorded = (name: string, objective: string) => `journey:${name}{${school},objective="${objective}"}`;
const byJourney = (name: string, objective: string) => ({ "{{journey}}": recorded(name, objective) });
const shareMet = (objective: string) => {
  const total = (name: string) => sumBy("journey", `sum_over_time(${recorded(name, objective)}[30d])`);
  return { "{{journey}}": `1 - ${total("bad_events:rate5m")} / (${total("events:rate5m")} > 0)` };
};
const burnRate = "At 1, the error budget lasts exactly 30 days. Above 14.4, someone is paged.";

const overview = dashboard("overview", {
  "Right now": [
    tiles("Nodes", "short", byNode(`up{job="lyceum",${school}}`), { atLeast: 1 }),
    tiles(
      "Alerts",
      "short",
      { Firing: `count(ALERTS{${school},alertname=~"Lyceum.*",alertstate="firing"}) or vector(0)` },
      { below: 1 },
    ),
  ],
  Objectives: [
    tiles("Requests that succeeded, last 30 days", "percentunit", shareMet("availability"), {
      atLeast: 0.999,
    }),
    tiles("Requests that were fast, last 30 days", "percentunit", shareMet("latency"), { atLeast: 0.99 }),
    chart("Requests by journey", "ops", byJourney("events:rate5m", "availability")),
    chart("Burn rate: failures", "short", byJourney("burn_rate:1h", "availability"), burnRate),
    chart("Burn rate: slow requests", "short", byJourney("burn_rate:1h", "latency"), burnRate),
  ],
  Requests: [
    chart("By status", "ops", { "{{status}}": sumBy("status", rate("http_requests_total")) }),
    chart("Failures by operation", "ops", {
      "{{operation}}": sumBy("operation", rate("http_requests_total", 'status=~"5.."')),
    }),
    chart("Slowest operations, 99th percentile", "s", {
      "{{operation}}": `topk(8, ${quantile(0.99, "http_request_duration_seconds", "operation")} > 0)`,
    }),
  ],
  Jobs: [
    chart("Queue", "short", {
      Due: ofSchool("jobs_due"),
      Running: ofSchool("jobs_running"),
      Failed: ofSchool("jobs_parked"),
    }),
    chart("Attempts", "ops", { "{{outcome}}": sumBy("outcome", rate("job_duration_seconds_count")) }),
    chart("Seconds of work per second", "short", {
      "{{name}}": `topk(8, ${sumBy("name", rate("job_duration_seconds_sum"))})`,
    }),
  ],
  Backups: [
    tiles(
      "Since the last good backup",
      "s",
      { Age: `time() - (${ofSchool("backup_success_timestamp_seconds")} > 0)` },
      { below: 36 * 3_600 },
    ),
    tiles(
      "The last backup failed",
      "short",
      {
        Failed: `${ofSchool("backup_failure_timestamp_seconds")} > bool ${ofSchool("backup_success_timestamp_seconds")}`,
      },
      { below: 1 },
    ),
  ],
  "Test runner": [
    chart("Runs", "ops", { "{{outcome}}": sumBy("outcome", rate("test_runs_total")) }),
    chart("Runs that wait for a runner or a build", "short", { Runs: ofSchool("test_runs_stalled") }),
    chart("Longest wait for tests", "s", longestWait("autograders")),
  ],
  Scans: [
    chart("Pages read", "ops", { "{{finding}}": sumBy("finding", rate("scan_pages_total")) }),
    chart("Failures", "ops", {
      "Unreadable files": `sum(${rate("scan_files_unreadable_total")})`,
      "{{name}}": sumBy("name", rate("job_duration_seconds_count", 'name=~"paper-exams.+",outcome="failed"')),
    }),
    chart("Longest wait for scans", "s", longestWait("paper-exams")),
  ],
});

const nodes = dashboard("nodes", {
  "Main process": [
    chart(
      "Event loop busy",
      "percentunit",
      byNode(rate("process_event_loop_busy_seconds_total")),
      "Near 100%, requests have to wait. Add processes or nodes.",
    ),
    chart("CPU cores in use", "short", byNode(rate("process_cpu_seconds_total"))),
    chart("Memory", "bytes", byNode(metric("process_resident_memory_bytes"))),
    chart("Calls waiting", "short", byNode(metric("calls_waiting"))),
    chart("Calls refused under overload", "ops", byNode(rate("calls_shed_total"))),
    chart("Commands waiting for the store", "short", byNode(metric("store_queued_commands"))),
  ],
  "Live connections": [
    chart("Connections", "short", byNode(metric("sockets"))),
    chart("Rooms", "short", byNode(metric("rooms_owned"))),
    chart("Saving a room's batch", "s", percentiles("room_commit_duration_seconds")),
  ],
  "One node or a cluster": [
    chart("Leader", "short", byNode(metric("store_raft_is_leader"))),
    chart("Until a majority has a batch on disk", "s", percentiles("store_raft_commit_duration_seconds")),
    chart("Entries that the slowest follower lacks", "short", {
      Entries: ofSchool("store_raft_follower_lag_entries_max"),
    }),
    chart("Commands", "ops", byNode(rate("store_commands_total"))),
    chart("Database size", "bytes", byNode(metric("store_database_bytes"))),
    chart("Free disk space", "bytes", byNode(metric("disk_free_bytes"))),
  ],
  PostgreSQL: [
    chart("Connections to the primary", "short", {
      Commands: `sum(${metric("store_writers_open")})`,
      Reads: `sum(${metric("store_readers_open")})`,
    }),
    chart("Reads waiting for a connection", "short", byNode(metric("store_reads_queued"))),
    chart("Commands repeated after a conflict", "ops", byNode(rate("store_conflicts_total"))),
  ],
});

const models = dashboard("models", {
  Tutor: [
    chart("Questions", "ops", {
      "{{outcome}}": sumBy("outcome", rate("stream_duration_seconds_count", 'operation="tutor.askLlm"')),
    }),
    chart("Until the first text", "s", percentiles("tutor_first_text_seconds")),
    chart("Until the chat model's first token", "s", percentiles("model_first_token_seconds")),
  ],
  "Chat model": [
    chart("Calls", "ops", { "{{outcome}}": sumBy("outcome", rate("model_call_duration_seconds_count")) }),
    chart("Duration", "s", percentiles("model_call_duration_seconds")),
    chart("Tokens per second", "short", { "{{type}}": sumBy("type", rate("model_tokens_total")) }),
  ],
  "Other providers": [
    chart("Embedding server", "ops", providerCalls("embeddings")),
    chart("Transcription", "ops", providerCalls("transcription")),
    chart("Web search", "ops", providerCalls("web_search")),
  ],
  "Prediction models": [
    chart("AUC", "short", byModel("prediction_auc"), "How well a model ranks cases. 0.5 is guessing."),
    chart(
      "Drift of the features (PSI)",
      "short",
      byModel("prediction_drift_psi"),
      "The last 30 days against the training data. Above 0.25 is a real shift.",
    ),
    chart("Calibration error, last 30 days", "percentunit", byModel("prediction_drift_calibration_error")),
  ],
});

for (const [name, content] of Object.entries({ overview, nodes, models })) {
  const file = join(import.meta.dirname, "dashboards", `${name}.json`);
  if (!process.argv.includes("--check")) writeFileSync(file, `${JSON.stringify(content, null, 2)}\n`);
  // The formatter changes the file's layout.
  else if (JSON.stringify(JSON.parse(readFileSync(file, "utf8"))) !== JSON.stringify(content)) {
    process.stderr.write(`${file} is stale; run npm run write\n`);
    process.exitCode = 1;
  }
}

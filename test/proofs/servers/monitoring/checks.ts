/** The rules, routes and dashboard queries, checked by the tools of Prometheus and Alertmanager. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import type { Workbench } from "../deploy.ts";
import { dashboardQueries, monitoringFolder } from "./files.ts";

export const monitoringChecks: Readonly<Record<string, (workbench: Workbench) => void>> = {
  "Prometheus's configuration and rules"({ run }) {
    run("promtool", ["check", "config", join(monitoringFolder, "prometheus/prometheus.yml")]);
    run("promtool", ["test", "rules", join(monitoringFolder, "prometheus/rules.test.yml")]);
  },
  "Alertmanager's routes"({ run }) {
    const file = join(monitoringFolder, "alertmanager/alertmanager.yml");
    run("amtool", ["check-config", file]);
    const receiverOf = (label: string) =>
      run("amtool", ["config", "routes", "test", `--config.file=${file}`, label]).trim();
    assert.equal(receiverOf("severity=critical"), "pagerduty");
    assert.equal(receiverOf("alertname=Watchdog"), "heartbeat");
  },
  "the queries of the dashboards"({ run, scratch }) {
    // promtool only parses queries that are in a rule.
    const rules = dashboardQueries().map(({ query }, index) => ({ record: `query_${index}`, expr: query }));
    assert(rules.length > 0);
    const file = join(scratch, "queries.yml");
    writeFileSync(file, stringify({ groups: [{ name: "dashboards", rules }] }));
    run("promtool", ["check", "rules", file]);
  },
};

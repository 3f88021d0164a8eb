/** Reads what is in `deploy/monitoring`. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

export const monitoringFolder = join(import.meta.dirname, "../../../../deploy/monitoring");

export interface Rule {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

interface Dashboard {
  readonly title: string;
  readonly panels: readonly { readonly title: string; readonly targets?: readonly { expr: string }[] }[];
}

/** A YAML or JSON file, by its path in the folder. */
export function readMonitoringFile<Content>(path: string): Content {
  return parse(readFileSync(join(monitoringFolder, path), "utf8")) as Content;
}

/** All recording and alerting rules. */
export function rules(): Rule[] {
  return globSync("prometheus/rules/*.yml", { cwd: monitoringFolder })
    .flatMap((path) => readMonitoringFile<{ groups: { rules: Rule[] }[] }>(path).groups)
    .flatMap((group) => group.rules);
}

/** The queries of all dashboards, with their variables filled in as Grafana would for "All". */
export function dashboardQueries(): { readonly panel: string; readonly query: string }[] {
  return globSync("grafana/dashboards/*.json", { cwd: monitoringFolder })
    .map((path) => readMonitoringFile<Dashboard>(path))
    .flatMap(({ title, panels }) =>
      panels.flatMap((panel) =>
        (panel.targets ?? []).map(({ expr }) => ({
          panel: `${title}: ${panel.title}`,
          query: expr.replaceAll("$__rate_interval", "5m").replaceAll("$namespace", ".*"),
        })),
      ),
    );
}

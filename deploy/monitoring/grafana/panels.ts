/** The few kinds of panels that our dashboards use, on top of Grafana's own SDK. */
import { BigValueGraphMode, VizLegendOptionsBuilder } from "@grafana/grafana-foundation-sdk/common";
import * as grafana from "@grafana/grafana-foundation-sdk/dashboard";
import { DataqueryBuilder } from "@grafana/grafana-foundation-sdk/prometheus";
import { PanelBuilder as Stat } from "@grafana/grafana-foundation-sdk/stat";
import { PanelBuilder as TimeSeries } from "@grafana/grafana-foundation-sdk/timeseries";

const datasource = { type: "prometheus", uid: "$datasource" };

/** The labels that every query starts with. Without Kubernetes, there is no namespace, and "All" matches that too. */
export const school = 'namespace=~"$namespace"';

/** One of Grafana's unit ids. */
type Unit = "short" | "s" | "bytes" | "ops" | "percentunit";
/** PromQL by legend. */
type Queries = Readonly<Record<string, string>>;

/** Lines over time. Three fit in a row. */
export function chart(title: string, unit: Unit, queries: Queries, description = ""): TimeSeries {
  return new TimeSeries()
    .title(title)
    .description(description)
    .datasource(datasource)
    .unit(unit)
    .min(0)
    .span(8)
    .height(8)
    .legend(new VizLegendOptionsBuilder().showLegend(true))
    .targets(targets(queries).map((target) => target.range()));
}

/** Current values, green or red. Two fit in a row. */
export function tiles(
  title: string,
  unit: Unit,
  queries: Queries,
  good: { readonly atLeast: number } | { readonly below: number },
): Stat {
  const [low, high, value] =
    "atLeast" in good ? ["red", "green", good.atLeast] : ["green", "red", good.below];
  const steps = [
    { color: low, value: null },
    { color: high, value },
  ];
  return new Stat()
    .title(title)
    .datasource(datasource)
    .unit(unit)
    .decimals(unit === "percentunit" ? 2 : 0)
    .span(12)
    .height(4)
    .graphMode(BigValueGraphMode.None)
    .thresholds(new grafana.ThresholdsConfigBuilder().mode(grafana.ThresholdsMode.Absolute).steps(steps))
    .targets(targets(queries).map((target) => target.instant()));
}

/** `rows` has the panels by heading. */
export function dashboard(
  title: string,
  rows: Readonly<Record<string, readonly (TimeSeries | Stat)[]>>,
): grafana.Dashboard {
  const namespaces = new grafana.QueryVariableBuilder("namespace")
    .label("Namespace")
    .datasource(datasource)
    .query('label_values(up{job="lyceum"}, namespace)')
    .refresh(grafana.VariableRefresh.OnDashboardLoad)
    .includeAll(true)
    .allValue(".*");
  const others = new grafana.DashboardLinkBuilder("Lyceum")
    .type(grafana.DashboardLinkType.Dashboards)
    .tags(["lyceum"])
    .keepTime(true);
  const builder = new grafana.DashboardBuilder(`Lyceum: ${title}`)
    .uid(`lyceum-${title}`)
    .tags(["lyceum"])
    .refresh("1m")
    .time({ from: "now-6h", to: "now" })
    .tooltip(grafana.DashboardCursorSync.Crosshair)
    .link(others)
    .withVariable(new grafana.DatasourceVariableBuilder("datasource").label("Data source").type("prometheus"))
    .withVariable(namespaces);
  let id = 0;
  for (const [heading, panels] of Object.entries(rows)) {
    builder.withRow(new grafana.RowBuilder(heading).id(++id));
    for (const panel of panels) builder.withPanel(panel.id(++id));
  }
  return builder.build();
}

function targets(queries: Queries): DataqueryBuilder[] {
  return Object.entries(queries).map(([legend, expression], index) =>
    new DataqueryBuilder()
      .refId(String.fromCharCode(65 + index))
      .expr(expression)
      .legendFormat(legend),
  );
}

/** How many students were active each week, as a chart and as a table. */
import type { ReadOutput } from "../../../client/contract.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Table } from "../../../ui/table.tsx";
import { locale, text } from "../../../ui/text.ts";

type Week = ReadOutput<"progress.getDashboard">["weeks"][number];

// The chart library is only loaded here.
const LineChart = lazyPart(
  async () => (await import("./line-chart.tsx")).LineChart,
  <div className="line-chart skeleton" />,
);

const kinds = ["answered", "read", "submitted"] as const;

function dayText({ firstDay }: Week): string {
  return new Date(firstDay).toLocaleDateString(locale, { day: "numeric", month: "short", timeZone: "UTC" });
}

export function ActivityChart({
  weeks,
  students,
}: {
  readonly weeks: readonly Week[];
  readonly students: number;
}) {
  const last = weeks.at(-1);
  return (
    <section className="card stack" aria-labelledby="activity">
      <div>
        <h2 id="activity">{text("activity.title")}</h2>
        <p className="faint">
          {text(last === undefined ? "activity.none" : "activity.hint", { count: students })}
        </p>
      </div>
      {last !== undefined && (
        <>
          <LineChart
            description={text("activity.summary", { ...last })}
            labels={weeks.map(dayText)}
            series={kinds.map((kind) => ({
              label: text(`activity.${kind}`),
              values: weeks.map((week) => week[kind]),
            }))}
            highest={students}
          />
          <details>
            <summary>{text("activity.asTable")}</summary>
            <Table
              caption={text("activity.table")}
              columns={[
                { title: text("activity.week"), isLead: true, cell: dayText },
                ...kinds.map((kind) => ({
                  title: text(`activity.${kind}`),
                  align: "end" as const,
                  cell: (week: Week) => week[kind],
                })),
              ]}
              rows={weeks}
              keyOf={({ firstDay }) => firstDay}
            />
          </details>
        </>
      )}
    </section>
  );
}

/** Answers and costs by month, and by course for this month. */

import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { type Column, Table } from "../../ui/table.tsx";
import { locale, text } from "../../ui/text.ts";
import { moneyText, numberText } from "./amounts.ts";
import "./messages.ts";
import type { Rules } from "./update-rules.tsx";

interface Line {
  readonly label: string;
  readonly answers: number;
  readonly cost: number;
}

export function UsageSection({ rules: { currency } }: { readonly rules: Rules }) {
  const usage = useRead("language-models.getUsage", {});

  function table(title: string, lines: readonly Line[]) {
    const columns: readonly Column<Line>[] = [
      { title, isLead: true, cell: ({ label }) => label },
      {
        title: text("language-models.usage.answers"),
        align: "end",
        cell: ({ answers }) => numberText(answers),
      },
      { title: text("language-models.cost"), align: "end", cell: ({ cost }) => moneyText(cost, currency) },
    ];
    return (
      lines.length > 0 && (
        <Table caption={title} columns={columns} rows={lines} keyOf={({ label }) => label} />
      )
    );
  }

  return (
    <section className="section" aria-labelledby="model-usage">
      <h2 id="model-usage">{text("language-models.usage.title")}</h2>
      <Loaded of={usage}>
        {({ months, courses }) => (
          <>
            <p className="soft prose">
              {text(months.length === 0 ? "language-models.usage.none" : "language-models.usage.lead")}
            </p>
            {table(
              text("language-models.usage.month"),
              months.map(({ month, ...used }) => ({ ...used, label: monthText(month) })),
            )}
            {table(
              text("language-models.usage.courses"),
              courses.map(({ course, ...used }) => ({
                ...used,
                label: `${course.code} ${course.title}, ${course.term}`,
              })),
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}

function monthText(month: string): string {
  return new Date(month).toLocaleDateString(locale, { month: "long", year: "numeric", timeZone: "UTC" });
}

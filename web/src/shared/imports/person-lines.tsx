/** The lines of an import in which each line is a person, with a filter by outcome. */
import { Paged, type PagedProps } from "../../app/frame/loaded.tsx";
import { Badge, EmptyState } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { type Column, Table } from "../../ui/table.tsx";
import type { AnyImport } from "./import-view.tsx";
import "./imports.css";
import { text } from "../../ui/text.ts";
import "./messages.ts";

const tones = {
  add: "good",
  change: "accent",
  remove: "danger",
  deactivate: "danger",
  unknown: "warm",
  invalid: "warm",
  kept: undefined,
  same: undefined,
} as const;

interface PersonLine {
  readonly line: number | null;
  readonly outcome: keyof typeof tones;
  readonly personId: string | null;
  readonly name: string;
  readonly email: string;
  readonly reason: string | null;
  readonly skipped: string | null;
}

export interface PersonLinesProps<Row extends PersonLine> {
  readonly rows: PagedProps<{ readonly items: readonly Row[] }>["of"];
  /** In the order of the filter. */
  readonly counts: Readonly<Record<Row["outcome"], number>>;
  readonly outcome: Row["outcome"] | "all";
  readonly onOutcome: (outcome: Row["outcome"] | "all") => void;
  /** The columns that only this kind of import has. */
  readonly more: readonly Column<Row>[];
}

/** Whether there are lines to show. They're deleted if an import ends without being applied. */
export function hasLines({
  state,
  rowsApplied,
}: Pick<AnyImport, "state"> & { readonly rowsApplied: number }): boolean {
  return state === "ready" || state === "applying" || state === "done" || rowsApplied > 0;
}

export function PersonLines<Row extends PersonLine>({
  rows,
  counts,
  outcome,
  onOutcome,
  more,
}: PersonLinesProps<Row>) {
  const outcomes = Object.keys(counts) as Row["outcome"][];
  const total = outcomes.reduce((sum, each) => sum + counts[each], 0);
  const nameOf = (value: PersonLine["outcome"]) => text(`import.outcome.${value}`);
  if (total === 0) return null;
  const columns: readonly Column<Row>[] = [
    {
      title: text("name"),
      isLead: true,
      cell: (row) => (
        <div>
          <p className="item-title">{row.name || "–"}</p>
          <p className="faint">{row.email}</p>
        </div>
      ),
    },
    { title: text("import.line"), cell: (row) => row.line ?? "–" },
    {
      title: text("import.outcome"),
      cell: (row) => <Badge tone={tones[row.outcome]}>{nameOf(row.outcome)}</Badge>,
    },
    ...more,
    {
      title: text("import.reason"),
      cell: (row) => (
        <>
          {row.reason}
          {row.skipped !== null && <p className="field-error">{row.skipped}</p>}
        </>
      ),
    },
  ];
  return (
    <section className="section stack">
      <h2>{text("import.lines")}</h2>
      <div className="import-filter">
        <Select
          label={text("show")}
          options={[
            { value: "all" as const, label: text("import.all", { count: total }) },
            ...outcomes.map((value) => ({
              value,
              label: text("import.countOf", {
                what: nameOf(value),
                count: counts[value],
              }),
            })),
          ]}
          value={outcome}
          onChange={onOutcome}
        />
      </div>
      <Paged of={rows}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState icon="people" title={text("import.noLines")} hint={text("import.noLinesHint")} />
          ) : (
            <Table
              caption={text("import.lines")}
              columns={columns}
              rows={items}
              keyOf={(row) => JSON.stringify(row)}
            />
          )
        }
      </Paged>
    </section>
  );
}

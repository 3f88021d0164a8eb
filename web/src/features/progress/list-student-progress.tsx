/** Everyone's progress in a course. Students who may need help come first. */

import { useDeferredValue, useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import { RefreshButton } from "../../app/frame/refresh-button.tsx";
import type { ReadInput, ReadOutput } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { everyGroup, GroupFilter } from "../../shared/course/group-filter.tsx";
import { useSectionFilter } from "../../shared/course/section-filter.tsx";
import { percentText } from "../../shared/numbers.ts";
import { StudentName } from "../../shared/people/student-name.tsx";
import { Badge, EmptyState, relativeText } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { type Column, Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import "./dashboard/messages.ts";
import "./messages.ts";

type Listed = ReadOutput<"progress.listStudentProgress">;
type Row = Listed["items"][number];
type Filter = NonNullable<ReadInput<"progress.listStudentProgress">["filter"]>;
type Sort = NonNullable<ReadInput<"progress.listStudentProgress">["sort"]>;

const filters: readonly Filter[] = ["all", "behind", "missing", "inactive"];
const sorts: readonly Sort[] = ["behind", "name", "read", "submitted", "missing", "late", "active", "total"];

export function StudentsProgress({ courseId }: { readonly courseId: string }) {
  const [filter, setFilter] = useState<Filter>("all");
  const [sort, setSort] = useState<Sort>("behind");
  const [group, setGroup] = useState(everyGroup);
  const [typed, setTyped] = useState("");
  const search = useDeferredValue(typed);
  const section = useSectionFilter(courseId);
  const rows = usePages("progress.listStudentProgress", {
    courseId,
    filter,
    sort,
    search,
    ...section,
    ...(group === everyGroup ? {} : { groupId: group }),
  });
  const first = rows.data?.pages[0];
  return (
    <section className="stack">
      <div className="row row-apart">
        <h2>{text("progress.students")}</h2>
        <RefreshButton of={rows} />
      </div>
      <div className="progress-filters">
        <TextField label={text("progress.search")} type="search" value={typed} onChange={setTyped} />
        <Select
          label={text("show")}
          options={filters.map((value) => ({ value, label: text(`progress.filter.${value}`) }))}
          value={filter}
          onChange={setFilter}
        />
        <Select
          label={text("sortBy")}
          options={sorts.map((value) => ({ value, label: text(`progress.sort.${value}`) }))}
          value={sort}
          onChange={setSort}
        />
        <GroupFilter courseId={courseId} value={group} onChange={setGroup} />
      </div>
      {first !== undefined && first.students > 0 && <Summary listed={first} />}
      <Paged of={rows}>
        {(items: readonly Row[]) =>
          items.length === 0 ? (
            <EmptyState
              icon="people"
              title={text(first?.students === 0 ? "noStudents" : "progress.noneFound")}
              hint={text(first?.students === 0 ? "noStudentsHint" : "progress.noneFoundText")}
            />
          ) : (
            <Rows rows={items} />
          )
        }
      </Paged>
    </section>
  );
}

function Summary({ listed: { behind, students, unnamed } }: { readonly listed: Listed }) {
  return (
    <div role="status">
      <p>
        {behind === 0 ? text("progress.behindNone") : text("progress.behind", { count: behind, students })}
      </p>
      <p className="faint">{text("progress.private")}</p>
      {unnamed > 0 && <p className="faint">{text("progress.unnamed", { count: unnamed })}</p>}
    </div>
  );
}

function Rows({ rows }: { readonly rows: readonly Row[] }) {
  const columns: readonly Column<Row>[] = [
    {
      title: text("progress.student"),
      isLead: true,
      cell: ({ student }) => <StudentName {...student} />,
    },
    { title: text("status"), cell: (row) => <Status row={row} /> },
    {
      title: text("progress.readCount"),
      align: "end",
      cell: ({ count }) => (
        <Figure>{text("progress.ofAll", { done: count.read, all: count.materials })}</Figure>
      ),
    },
    {
      title: text("progress.submittedCount"),
      align: "end",
      cell: ({ count }) => (
        <Figure>{text("progress.ofAll", { done: count.submitted, all: count.assignments })}</Figure>
      ),
    },
    { title: text("progress.late"), align: "end", cell: ({ late }) => late },
    { title: text("progress.missing"), align: "end", cell: ({ missing }) => missing },
    {
      title: text("progress.active"),
      cell: ({ lastActiveAt }) => (
        <Figure>{lastActiveAt === null ? text("progress.never") : relativeText(lastActiveAt)}</Figure>
      ),
    },
    {
      title: text("progress.total"),
      align: "end",
      cell: ({ totalPercent }) => <Figure>{totalPercent === null ? "–" : percentText(totalPercent)}</Figure>,
    },
  ];
  return (
    <Table
      caption={text("progress.title")}
      columns={columns}
      rows={rows}
      keyOf={({ student }) => student.personId}
    />
  );
}

/** Prevents a line break. */
function Figure({ children }: { readonly children: string }) {
  return <span className="progress-figure number">{children}</span>;
}

function Status({ row: { band, reasons } }: { readonly row: Row }) {
  if (reasons.length === 0) return <span className="soft">{text(`progress.band.${band}`)}</span>;
  return (
    <div>
      <Badge tone={band === "high" ? "warm" : undefined}>{text(`progress.band.${band}`)}</Badge>
      <ul className="progress-reasons">
        {reasons.map(({ kind, count, of }) => (
          <li key={kind}>
            {kind === "inactive" && count === null
              ? text("progress.reason.never")
              : text(`progress.reason.${kind}`, { count: count ?? 0, of: of ?? 0 })}
          </li>
        ))}
      </ul>
    </div>
  );
}

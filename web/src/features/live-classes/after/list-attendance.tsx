/** Who was in a class. Hosts tap the exceptions, and mark the rest together. */

import { useEffect, useState } from "react";
import { batchesOf } from "../../../../../src/base/batches.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { pathOf } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, usePages } from "../../../client/data.ts";
import { findByName } from "../../../shared/course/find-by-name.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, timeText } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

type Student = ReadOutput<"live-classes.listAttendance">["items"][number];
type Status = NonNullable<Student["status"]>;

const tones = { present: "good", absent: "danger", late: "warm", excused: "accent" } as const;
const statuses = ["present", "absent", "late", "excused"] as const;
const markedAtOnce = 300;

export function Attendance({ classId }: { readonly classId: string }) {
  const list = usePages("live-classes.listAttendance", { classId, limit: 100 });
  const { data, hasNextPage, isFetching, isError, fetchNextPage } = list;
  useEffect(() => {
    if (data && hasNextPage && !isFetching && !isError) void fetchNextPage();
  }, [data, hasNextPage, isFetching, isError, fetchNextPage]);
  return (
    <section className="section" aria-labelledby="attendance">
      <div className="row row-apart">
        <h2 id="attendance">{text("live-classes.attendance")}</h2>
        <a href={`${pathOf("live-classes.exportAttendance")}?classId=${classId}`} download>
          {text("live-classes.attendance.export")}
        </a>
      </div>
      {/* "The rest" must mean everyone, so we wait for the last page. */}
      <Loaded of={{ ...list, data: hasNextPage ? undefined : data }}>
        {({ pages }) => (
          <>
            <p className="soft" role="status">
              {text("live-classes.attendance.count", { count: pages[0]?.attendedCount ?? 0 })}
            </p>
            <Roster classId={classId} students={pages.flatMap(({ items }) => items)} />
          </>
        )}
      </Loaded>
    </section>
  );
}

function Roster({ classId, students }: { readonly classId: string; readonly students: readonly Student[] }) {
  const isOpen = useIsOpen();
  const [tapped, setTapped] = useState<Status>("present");
  const [search, setSearch] = useState("");
  const command = useCommand("live-classes.markAttendance");
  const rest = students.filter(({ status }) => status === null).map(({ personId }) => personId);
  const found = findByName(students, search);

  async function mark(ids: readonly string[], status: Status | null, onlyUnmarked = false) {
    const changed: string[] = [];
    try {
      for (const personIds of batchesOf(ids, markedAtOnce))
        changed.push(...(await command.run({ classId, personIds, status, onlyUnmarked })).personIds);
      if (onlyUnmarked) toast(text("live-classes.attendance.saved"), () => void mark(changed, null));
    } catch (error) {
      toast(reasonOf(error));
    }
  }

  if (students.length === 0) return <p className="soft">{text("noStudents")}</p>;
  return (
    <>
      <TextField
        type="search"
        label={text("live-classes.attendance.find")}
        value={search}
        onChange={setSearch}
      />
      {isOpen && (
        <div className="roll-call-tools stack-tight">
          <p className="field-label" aria-hidden="true">
            {text("live-classes.attendance.tap")}
          </p>
          <Segments
            label={text("live-classes.attendance.tap")}
            options={statuses.map((value) => ({ value, label: text(`live-classes.attendance.${value}`) }))}
            value={tapped}
            onChange={setTapped}
          />
          <div className="row">
            <span className="soft">{text("live-classes.attendance.rest", { number: rest.length })}</span>
            {(["present", "absent"] as const).map((status) => (
              <Button
                key={status}
                isDisabled={rest.length === 0}
                onPress={() => void mark(rest, status, true)}
              >
                {text(`live-classes.attendance.rest.${status}`)}
              </Button>
            ))}
          </div>
        </div>
      )}
      {found.length === 0 && <p className="soft">{text("noOneFound")}</p>}
      <ul className="roll-call-names">
        {found.map(({ personId, name, status, joinedAt, minutes, isRemoved }) => (
          <li key={personId}>
            <button
              type="button"
              disabled={!isOpen}
              aria-pressed={status === tapped}
              onClick={() => void mark([personId], status === tapped ? null : tapped)}
            >
              <span className="grow">
                <bdi>{name}</bdi>
                {joinedAt !== null && (
                  <small className="faint">
                    {text("live-classes.attendance.minutes", { minutes, time: timeText(joinedAt) })}
                  </small>
                )}
              </span>
              {isRemoved && <Badge tone="danger">{text("live-classes.attendance.removed")}</Badge>}
              {status !== null && (
                <Badge tone={tones[status]}>{text(`live-classes.attendance.${status}`)}</Badge>
              )}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

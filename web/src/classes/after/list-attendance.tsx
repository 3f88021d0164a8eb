/** Which students were in a class, and for how long. */
import { pathOf } from "../../client.ts";
import { usePages } from "../../data.ts";
import { Loaded } from "../../frame/loaded.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge, timeText } from "../../ui/pieces.tsx";
import { useText } from "../../ui/text.ts";

export function Attendance({ classId }: { readonly classId: string }) {
  const text = useText();
  const list = usePages("classes.listAttendance", { classId });
  return (
    <section className="section" aria-labelledby="attendance">
      <div className="row row-apart">
        <h2 id="attendance">{text("classes.attendance")}</h2>
        <a href={`${pathOf("classes.exportAttendance")}?classId=${classId}`} download>
          {text("classes.attendance.export")}
        </a>
      </div>
      <Loaded of={list}>
        {({ pages }) => (
          <>
            <p className="soft">
              {text("classes.attendance.count", { count: pages[0]?.attendedCount ?? 0 })}
            </p>
            <ul className="list" hidden={pages[0]?.items.length === 0}>
              {pages
                .flatMap(({ items }) => items)
                .map(({ personId, name, joinedAt, minutes, isRemoved }) => (
                  <li key={personId}>
                    <bdi className="grow">{name}</bdi>
                    {isRemoved && <Badge tone="danger">{text("classes.attendance.removed")}</Badge>}
                    {joinedAt === null ? (
                      <Badge>{text("classes.attendance.absent")}</Badge>
                    ) : (
                      <span className="soft">
                        {text("classes.attendance.minutes", { minutes, time: timeText(joinedAt) })}
                      </span>
                    )}
                  </li>
                ))}
            </ul>
          </>
        )}
      </Loaded>
      {list.hasNextPage && (
        <div>
          <Button isPending={list.isFetchingNextPage} onPress={() => void list.fetchNextPage()}>
            {text("classes.showMore")}
          </Button>
        </div>
      )}
    </section>
  );
}

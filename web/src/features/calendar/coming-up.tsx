/** The next 7 days on the home page. Due dates are left out, because the page already lists them. */
import { Link } from "@tanstack/react-router";
import { useRead } from "../../client/data.ts";
import { zoneName } from "../../shared/dates/local-time.ts";
import { text } from "../../ui/text.ts";
import { comingWeek } from "./coming-week.ts";
import { type Day, dayAt, daysLater, daysShown } from "./days.ts";
import type { Item } from "./event-dialog.tsx";
import { ItemLink } from "./item-link.tsx";
import { dayText, hoursText, itemKey } from "./item-text.ts";
import "./calendar.css";
import "./messages.ts";

const shownMax = 5;

export function ComingUp() {
  const timeZone = zoneName();
  const today = dayAt(Date.now(), timeZone);
  // Starts the week today instead of on Monday or Sunday.
  const firstWeekday = new Date(`${today}T12:00Z`).getUTCDay() || 7;
  const days = daysShown({ view: "week", day: today, timeZone, firstWeekday });
  const calendar = useRead("calendar.getCalendar", comingWeek());
  const courses = calendar.data?.courses ?? [];
  const now = Date.now();
  // Due dates and exams are left out, because the "To do" list already has them.
  const items = (calendar.data?.items ?? []).filter(
    ({ kind, startsAt, endsAt }) =>
      !["due", "exam", "announcement"].includes(kind) && (endsAt ?? startsAt) >= now,
  );
  const byId = new Map(courses.map((course) => [course.courseId, course]));
  // If a course is in another time zone, the section says which zone its times are in.
  const isOtherClock = items.some(({ courseId }) => {
    const zone = byId.get(courseId)?.timeZone;
    return zone !== undefined && zone !== timeZone;
  });
  return (
    <section className="section" aria-labelledby="coming-up">
      <div className="row row-apart">
        <h2 id="coming-up">{text("calendar.comingUp")}</h2>
        <Link to="/calendar">{text("calendar.toCalendar")}</Link>
      </div>
      {isOtherClock && <p className="soft">{text("calendar.lead", { zone: timeZone })}</p>}
      {items.length === 0 ? (
        <p className="soft">{text("calendar.comingUpNone")}</p>
      ) : (
        <ul className="list">
          {items.slice(0, shownMax).map((item) => (
            <li key={itemKey(item)}>
              <div className="grow">
                {item.kind === "event" ? (
                  <span className="item-title">{item.title}</span>
                ) : (
                  <ItemLink item={item} className="item-title">
                    {`${text(`calendar.kind.${item.kind}`)}: ${item.title}`}
                  </ItemLink>
                )}
                <p className="faint">
                  {[whenText(item, days, today), byId.get(item.courseId)?.code ?? "", item.place]
                    .filter((part) => part !== "")
                    .join(" · ")}
                </p>
              </div>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function whenText(item: Item, days: readonly Day[], today: string): string {
  const day = days.find(({ from, to }) => item.startsAt >= from && item.startsAt < to) ?? days[0];
  if (day === undefined) return "";
  const name =
    day.key === today
      ? text("calendar.today")
      : day.key === daysLater(today, 1)
        ? text("calendar.tomorrow")
        : dayText(day.key);
  return `${name} ${hoursText(item, day, zoneName())}`;
}

/** A calendar item in a list. Instructors can edit and remove events. */

import { isolated } from "../../../../src/shared/languages.ts";
import { useCommand } from "../../client/data.ts";
import { language } from "../../client/language.ts";
import { zoneName } from "../../shared/dates/local-time.ts";
import { Badge } from "../../ui/elements.tsx";
import { Menu } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { Day } from "./days.ts";
import type { CalendarCourse, Item } from "./event-dialog.tsx";
import { ItemLink } from "./item-link.tsx";
import { courseClockText, hoursText } from "./item-text.ts";
import "./calendar.css";
import "./messages.ts";

const tones = {
  due: "warm",
  until: "danger",
  available: "good",
  event: "accent",
  meeting: "accent",
  exam: "warm",
} as const;

export interface ItemRowProps {
  readonly item: Item;
  /** The day whose list the row is in. */
  readonly day: Day;
  readonly course: CalendarCourse | undefined;
  readonly onEdit: (item: Item) => void;
}

export function ItemRow({ item, day, course, onEdit }: ItemRowProps) {
  const { kind, title, place, note, startsAt } = item;
  const removals = useRemovals(item);
  const zone = course?.timeZone ?? zoneName();
  return (
    <li>
      <span className="calendar-time">{hoursText(item, day, zoneName())}</span>
      <div className="grow">
        <ItemLink item={item} className="item-title">
          {title}
        </ItemLink>
        <p className="faint">
          {[
            isolated(course?.code ?? "", language),
            isolated(place, language),
            zone === zoneName() ? "" : courseClockText(startsAt, day, zone),
          ]
            .filter((part) => part !== "")
            .join(" · ")}
        </p>
        {note !== "" && <p className="soft calendar-note">{note}</p>}
      </div>
      {item.isDraft && <Badge>{text(kind === "announcement" ? "calendar.planned" : "calendar.draft")}</Badge>}
      <Badge {...(kind === "announcement" ? {} : { tone: tones[kind] })}>
        {text(`calendar.kind.${kind}`)}
      </Badge>
      {kind === "event" && course?.mayTeach === true && (
        <Menu
          label={text("actionsFor", { name: title })}
          actions={[{ id: "edit", label: text("edit"), run: () => onEdit(item) }, ...removals]}
        />
      )}
    </li>
  );
}

/** Removes an event, or also all later ones of its series. Both can be undone. */
export function useRemovals({ subjectId, title, inSeries }: Item) {
  const { run } = useCommand("calendar.removeEvent");
  async function remove(following: boolean) {
    await run({ eventId: subjectId, following });
    toast(
      text("calendar.removed", { title }),
      () => void run({ eventId: subjectId, following, restore: true }),
    );
  }
  const removals = [
    { id: "remove", label: text("remove"), isDangerous: true, run: () => void remove(false) },
    {
      id: "following",
      label: text("calendar.removeFollowing"),
      isDangerous: true,
      run: () => void remove(true),
    },
  ];
  return removals.slice(0, inSeries ? 2 : 1);
}

/** Links to the places of a course, in its header and in a phone's bottom menu. */
import { useRouter } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useRead } from "../../../client/data.ts";
import type { Place } from "../../../shared/feature.ts";
import { Icon, type IconName } from "../../../ui/icon.tsx";
import { isPlainClick } from "../../../ui/plain-click.ts";
import { labelOf, text } from "../../../ui/text.ts";
import type { CoursePlaces } from "./use-places.ts";
import "../messages.ts";

export const placeIcons: Readonly<Record<Place, IconName>> = {
  home: "home",
  content: "book",
  work: "task",
  study: "tutor",
  discuss: "thread",
  grades: "grade",
  people: "people",
  settings: "settings",
};

export interface PlaceLinksProps {
  readonly of: CoursePlaces;
  readonly places: readonly Place[];
  readonly className: string;
}

/** Leaves out places without a tab for this person. */
export function PlaceLinks({ of: { course, tabs, openPlace }, places, className }: PlaceLinksProps) {
  return places.map((place) => {
    const first = tabs.find((tab) => tab.place === place);
    if (first === undefined) return null;
    // This link is named after its first tab, because for students the People place only has their groups.
    const label = place === "people" ? labelOf(`course.${first.name}`) : text(`place.${place}`);
    return (
      <NavLink key={place} href={first.href} className={className} isCurrent={place === openPlace}>
        <Icon name={placeIcons[place]} />
        <span className="place-name">{label}</span>
        {place === "home" && <UnreadAnnouncements courseId={course.courseId} />}
      </NavLink>
    );
  });
}

interface NavLinkProps {
  readonly href: string;
  readonly className: string;
  readonly isCurrent: boolean;
  readonly children: ReactNode;
}

/** The router's own link decides by the address whether it's current, but a place has many addresses. */
export function NavLink({ href, className, isCurrent, children }: NavLinkProps) {
  const router = useRouter();
  return (
    <a
      href={href}
      className={className}
      aria-current={isCurrent ? "page" : undefined}
      onPointerEnter={() => void router.preloadRoute({ to: href }).catch(() => undefined)}
      onClick={(event) => {
        if (!isPlainClick(event)) return;
        event.preventDefault();
        void router.navigate({ to: href });
      }}
    >
      {children}
    </a>
  );
}

export function UnreadAnnouncements({ courseId }: { readonly courseId: string }) {
  const count = useRead("courses.countUnreadAnnouncements", { courseId }).data?.items[0]?.unread ?? 0;
  if (count === 0) return null;
  return (
    <span className="nav-count">
      <span aria-hidden="true">{count}</span>
      <span className="visually-hidden">{text("announcements.unread", { count })}</span>
    </span>
  );
}

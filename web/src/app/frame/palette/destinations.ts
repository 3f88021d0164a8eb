/** What the command palette offers: pages, courses and their tabs, actions, people, and whatever search finds. */
import { usePages } from "../../../client/data.ts";
import { placeIcons } from "../../../features/courses/places/place-links.tsx";
import { visibleTabs } from "../../../features/courses/places/places.ts";
import { useCoursePlaces } from "../../../features/courses/places/use-places.ts";
import { courseTabs, schoolPages } from "../../../shared/features.ts";
import { labelOf, text } from "../../../ui/text.ts";
import { useMe } from "../me.ts";
import type { Destination, Found } from "./destination.ts";
import { matching } from "./match.ts";
import "../../../shared/messages.ts";

const knownMax = 12;

export function useDestinations(typed: string, { named, others }: Found): Destination[] {
  const known = matching(useKnown(typed !== ""), typed).slice(0, knownMax);
  const search: Destination = {
    // The router reads each value as JSON.
    href: `/search?${new URLSearchParams({ q: JSON.stringify(typed) })}`,
    name: text("palette.searchFor", { words: typed }),
    context: "",
    icon: "search",
  };
  const all = typed === "" ? known : [...known, ...named, search, ...others];
  return all.filter(({ href }, at) => all.findIndex((other) => other.href === href) === at);
}

/** The entries that are known without a search. The tabs of other courses only appear once people type. */
function useKnown(isTyping: boolean): Destination[] {
  const { roles } = useMe();
  const here = useCoursePlaces();
  const courses = usePages("courses.listCourses", {}).data?.pages.flatMap(({ items }) => items) ?? [];
  const isAdmin = roles.includes("admin");
  const isOneOf = { everyone: true, instructors: isAdmin || roles.includes("instructor"), admins: isAdmin };
  const others = isTyping ? courses.filter(({ courseId }) => courseId !== here?.course.courseId) : [];
  const allParts = courseTabs.flatMap(({ needs = [] }) => needs);
  const [own = [], ...rest] = [
    here,
    ...others.map((course) => ({ course, tabs: visibleTabs(courseTabs, course, allParts) })),
  ].map((each) =>
    each?.tabs.map(({ name, path, place }) => ({
      href: `/courses/${each.course.courseId}${path}`,
      name: [...new Set([text(`place.${place}`), labelOf(`course.${name}`)])].join(" › "),
      context: `${each.course.code} ${each.course.title}`,
      icon: placeIcons[place],
    })),
  );
  const homes = courses.map(
    ({ courseId, code, term, title }): Destination => ({
      href: `/courses/${courseId}/home`,
      name: `${code} ${title}`,
      context: term,
      icon: "book",
    }),
  );
  const pages = schoolPages
    .filter(({ shownTo }) => isOneOf[shownTo])
    .map(
      ({ name, path }): Destination => ({
        href: path,
        name: labelOf(`page.${name}`),
        context: "",
        icon: "next",
      }),
    );
  const home: Destination = { href: "/", name: text("nav.home"), context: "", icon: "home" };
  return [
    ...(isTyping ? [...homes, ...own] : [...own, ...homes]),
    home,
    ...pages,
    ...rest.flatMap((tabs) => tabs ?? []),
  ];
}

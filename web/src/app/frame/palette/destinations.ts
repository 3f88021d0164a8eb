/** What the command palette offers: pages, courses and their tabs, actions, people, and whatever search finds. */
import { usePages, useRead } from "../../../client/data.ts";
import { placeIcons } from "../../../features/courses/places/place-links.tsx";
import { visibleTabs } from "../../../features/courses/places/places.ts";
import { useCoursePlaces } from "../../../features/courses/places/use-places.ts";
import { courseTabs, iconOf, schoolPages } from "../../../shared/features.ts";
import { useSettled } from "../../../ui/settled.ts";
import { labelOf, text } from "../../../ui/text.ts";
import { useMe } from "../me.ts";
import { type Destination, foundMax } from "./destination.ts";
import { newWorkFor, useActions, useStudents, useTaught, useUnindexed } from "./for-staff.ts";
import { matching } from "./match.ts";
import "../../../shared/messages.ts";

const knownMax = 12;
const pauseMs = 150;

export function useDestinations(typed: string): Destination[] {
  const known = matching(useKnown(typed !== ""), typed).slice(0, knownMax);
  const words = useSettled(typed, pauseMs);
  const taught = useTaught(typed);
  const actions = useActions(taught, typed);
  const asked = words.length > 1 ? taught : [];
  const found = [...useStudents(asked, words), ...useFound(words), ...useUnindexed(asked, words)];
  const search: Destination = {
    // The router reads each value as JSON.
    href: `/search?${new URLSearchParams({ q: JSON.stringify(typed) })}`,
    name: text("palette.searchFor", { words: typed }),
    context: "",
    icon: "search",
  };
  // Search also finds things by their text. Those with the name come first.
  const named = [...known, ...actions, ...matching(found, typed), ...newWorkFor(taught, typed)];
  const all = typed === "" ? known : [...named, search, ...found];
  return all.filter(({ href }, at) => all.findIndex((other) => other.href === href) === at);
}

/** What needs no search. The tabs of other courses only appear once people type. */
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

function useFound(words: string): Destination[] {
  const { roles } = useMe();
  const enabled = words.length > 1;
  const things = useRead("search.search", { text: words, limit: foundMax }, { enabled, live: false });
  const people = useRead(
    "identity.listPeople",
    { search: words, limit: foundMax },
    { enabled: enabled && roles.includes("admin"), live: false },
  );
  return [
    ...(people.data?.items ?? []).map(
      ({ id, name, email }): Destination => ({
        href: `/people/${id}`,
        name,
        context: email,
        icon: "account",
      }),
    ),
    ...(things.data?.items ?? []).map(({ kind, path, title, course }) => ({
      href: kind === "course" ? `${path}/home` : path,
      name: title,
      context: `${labelOf(`kind.${kind}`)} · ${course.code}`,
      icon: iconOf(kind),
    })),
  ];
}

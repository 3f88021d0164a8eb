/** What the command palette offers: pages, courses and their tabs, people, and whatever search finds. */
import { useQueries } from "@tanstack/react-query";
import { readQuery, usePages, useRead } from "../../../client/data.ts";
import { placeIcons } from "../../../features/courses/places/place-links.tsx";
import { visibleTabs } from "../../../features/courses/places/places.ts";
import { useCoursePlaces } from "../../../features/courses/places/use-places.ts";
import { courseTabs, iconOf, schoolPages } from "../../../shared/features.ts";
import { limitOf } from "../../../ui/forms/form-for.ts";
import type { IconName } from "../../../ui/icon.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { labelOf, text } from "../../../ui/text.ts";
import { useMe } from "../me.ts";
import { matching } from "./match.ts";
import "../../../shared/messages.ts";

export interface Destination {
  readonly href: string;
  readonly name: string;
  /** Where or what it is. */
  readonly context: string;
  readonly icon: IconName;
}

const knownMax = 12;
const foundMax = 8;
const coursesAskedMax = 5;
const bankSearchLengthMax = limitOf("question-bank.listItems", "search");
const pauseMs = 150;

export function useDestinations(typed: string): Destination[] {
  const known = matching(useKnown(typed !== ""), typed).slice(0, knownMax);
  const words = useSettled(typed, pauseMs);
  const found = [...useFound(words), ...useStaffOnly(words)];
  const search: Destination = {
    // The router reads each value as JSON.
    href: `/search?${new URLSearchParams({ q: JSON.stringify(typed) })}`,
    name: text("palette.searchFor", { words: typed }),
    context: "",
    icon: "search",
  };
  // Search also finds things by their text. Those with the name come first.
  const all = typed === "" ? known : [...known, ...matching(found, typed), search, ...found];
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

/** Decks and bank questions aren't in the search index. They come from the open course, or else from the first few. */
function useStaffOnly(words: string): Destination[] {
  const here = useCoursePlaces()?.course;
  const courses = usePages("courses.listCourses", {}).data?.pages[0]?.items ?? [];
  const taught = (here === undefined ? courses : [here]).filter(({ mayTeach }) => mayTeach);
  const asked = words.length > 1 ? taught.slice(0, coursesAskedMax) : [];
  const search = words.slice(0, bankSearchLengthMax);
  const decks = useQueries({
    queries: asked.map(({ courseId }) =>
      readQuery("slides.listDecks", { courseId, limit: 100 }, { live: false }),
    ),
  });
  const questions = useQueries({
    queries: asked.map(({ courseId }) =>
      readQuery("question-bank.listItems", { courseId, search, limit: foundMax }, { live: false }),
    ),
  });
  const ofDecks = asked.flatMap(({ courseId, code }, at) =>
    (decks[at]?.data?.items ?? []).map(
      ({ deckId, title }): Destination => ({
        href: `/courses/${courseId}/slides/${deckId}`,
        name: title,
        context: `${labelOf("kind.deck")} · ${code}`,
        icon: iconOf("deck"),
      }),
    ),
  );
  const ofBank = asked.flatMap(({ courseId, code }, at) =>
    (questions[at]?.data?.items ?? []).map(
      ({ itemId, title }): Destination => ({
        href: `/courses/${courseId}/question-bank/${itemId}`,
        name: title,
        context: `${text("palette.question")} · ${code}`,
        icon: "task",
      }),
    ),
  );
  return [...matching(ofDecks, words).slice(0, foundMax), ...ofBank.slice(0, foundMax)];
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

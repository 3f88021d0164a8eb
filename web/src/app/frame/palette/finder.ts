/** The part of the command palette that needs the server. It loads while people can already type. */
import { replaceEqualDeep } from "@tanstack/react-query";
import { useLayoutEffect } from "react";
import { useRead } from "../../../client/data.ts";
import { iconOf } from "../../../shared/features.ts";
import { addressOf } from "../../../shared/links/place-address.ts";
import { useSettled } from "../../../ui/settled.ts";
import { labelOf } from "../../../ui/text.ts";
import { useMe } from "../me.ts";
import { type Destination, type Found, foundMax } from "./destination.ts";
import { newWorkFor, useActions, useStudents, useTaught, useUnindexed } from "./for-staff.ts";
import { matching } from "./match.ts";

const pauseMs = 150;

export interface FinderProps {
  readonly typed: string;
  readonly found: Found;
  readonly onFound: (found: Found) => void;
}

/** Draws nothing. It reports its results whenever they differ from `found`. */
export function Finder({ typed, found, onFound }: FinderProps) {
  const words = useSettled(typed, pauseMs);
  const taught = useTaught(typed);
  const asked = words.length > 1 ? taught : [];
  const others = [...useStudents(asked, words), ...useFound(words), ...useUnindexed(asked, words)];
  const named = [...useActions(taught, typed), ...matching(others, typed), ...newWorkFor(taught, typed)];
  const latest = replaceEqualDeep(found, { named, others });
  useLayoutEffect(() => onFound(latest), [latest, onFound]);
  return null;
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
    ...(things.data?.items ?? []).map((result) => {
      const { kind, path, title, course, places } = result;
      const entry = {
        name: title,
        context: `${labelOf(`kind.${kind}`)} · ${course.code}`,
        icon: iconOf(kind),
      };
      // Something that was asked for by name opens at its top, and anything else at the passage that was found.
      const place = matching([entry], words).length > 0 ? undefined : places[0];
      return { ...entry, href: kind === "course" ? `${path}/home` : addressOf(result, place) };
    }),
  ];
}

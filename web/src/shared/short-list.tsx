/** The lists of the home pages. */
import { type ReactNode, useState } from "react";
import { Button } from "../ui/button.tsx";
import { text } from "../ui/text.ts";
import { PlaceLink } from "./links/place-link.tsx";
import "./messages.ts";

const shownMax = 5;

/** A button shows the rest, so that the list doesn't bury what's below. */
export function ShortList({
  none,
  children,
}: {
  readonly none: string;
  readonly children: readonly ReactNode[];
}) {
  const [isWhole, setWhole] = useState(false);
  if (children.length === 0) return <p className="soft">{none}</p>;
  const shown = isWhole ? children : children.slice(0, shownMax);
  return (
    <>
      <ul className="list">{shown}</ul>
      {shown.length < children.length && (
        <div>
          <Button look="link" onPress={() => setWhole(true)}>
            {text("today.newsAll", { count: children.length })}
          </Button>
        </div>
      )}
    </>
  );
}

interface LineProps {
  readonly href: string;
  readonly title: ReactNode;
  /** Those that are false are left out. */
  readonly facts: readonly (string | false)[];
}

export function Line({ href, title, facts }: LineProps) {
  return (
    <div className="grow">
      <PlaceLink className="item-title" href={href}>
        {title}
      </PlaceLink>
      <p className="faint">{facts.filter((fact) => fact !== false).join(" · ")}</p>
    </div>
  );
}

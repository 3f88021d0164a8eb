/** The levels of mastery in charts. Each has a sign as well as a color. */
import type { ReactNode } from "react";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";

export const levels = ["mastered", "learning", "needs_practice", "not_started"] as const;
type Level = (typeof levels)[number];

const signs: Readonly<Record<Level, ReactNode>> = {
  mastered: <Icon name="check" />,
  learning: "•",
  needs_practice: "!",
  not_started: "",
};

export function LevelMark({ level }: { readonly level: Level }) {
  return (
    <span className="level-mark" data-level={level} aria-hidden="true">
      {signs[level]}
    </span>
  );
}

export function LevelLegend() {
  return (
    <ul className="level-legend" aria-hidden="true">
      {levels.map((level) => (
        <li key={level}>
          <LevelMark level={level} />
          {text(`classSkills.level.${level}`)}
        </li>
      ))}
    </ul>
  );
}

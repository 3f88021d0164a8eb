/** How a student's level in a skill looks. */
import type { ReadOutput } from "../../../client/contract.ts";
import { Badge, type Tone } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";

export type StudentSkill = ReadOutput<"skills.getMastery">["skills"][number];

const tones: Readonly<Record<StudentSkill["level"], Tone | undefined>> = {
  not_started: undefined,
  learning: "accent",
  needs_practice: "warm",
  mastered: "good",
};

export function LevelBadge({ level }: Pick<StudentSkill, "level">) {
  return (
    <span data-level={level}>
      <Badge tone={tones[level]}>{text(`skills.level.${level}`)}</Badge>
    </span>
  );
}

/** How far the class is in each skill, as stacked bars. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { LevelLegend, levels } from "./levels.tsx";

type Skill = ReadOutput<"progress.getDashboard">["skills"][number];

const shownMax = 8;

interface SkillBarsProps {
  readonly courseId: string;
  readonly skills: readonly Skill[];
  readonly students: number;
}

export function SkillBars({ courseId, skills, students }: SkillBarsProps) {
  const [isWhole, setWhole] = useState(false);
  const started = skills
    .filter(({ notStarted }) => notStarted < students)
    .sort((one, other) => other.needsPractice - one.needsPractice);
  const shown = isWhole ? started : started.slice(0, shownMax);
  return (
    <section className="card stack" aria-labelledby="mastery">
      <div>
        <h2 id="mastery">{text("classSkills.title")}</h2>
        <p className="faint">{text(started.length === 0 ? "classSkills.noneHint" : "classSkills.hint")}</p>
      </div>
      {started.length > 0 && (
        <>
          <ul className="skill-bars">
            {shown.map((skill) => (
              <li key={skill.skillId}>
                <PlaceLink href={`/courses/${courseId}/skills/${skill.skillId}`}>{skill.title}</PlaceLink>
                <Bar skill={skill} students={students} />
              </li>
            ))}
          </ul>
          <div className="row row-apart">
            <LevelLegend />
            {shown.length < started.length && (
              <Button look="link" onPress={() => setWhole(true)}>
                {text("classSkills.all", { count: started.length })}
              </Button>
            )}
          </div>
        </>
      )}
    </section>
  );
}

function Bar({ skill, students }: { readonly skill: Skill; readonly students: number }) {
  const { mastered, learning, needsPractice, notStarted } = skill;
  const counts = { mastered, learning, needs_practice: needsPractice, not_started: notStarted };
  const description = text("classSkills.bar", { mastered, learning, needsPractice, notStarted });
  return (
    <div className="skill-bar" role="img" aria-label={description} title={description}>
      {levels
        .filter((level) => counts[level] > 0)
        .map((level) => (
          <span key={level} className="skill-bar-part" data-level={level} style={{ flexGrow: counts[level] }}>
            {counts[level] >= students / 10 && counts[level]}
          </span>
        ))}
    </div>
  );
}

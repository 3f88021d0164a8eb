/** The map itself: a row of cards for each module, with lines from each skill to those that build on it. */
import { Link } from "@tanstack/react-router";
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { useCourse } from "../../shared/course/course-context.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { locale, text } from "../../ui/text.ts";

export interface GraphSkill {
  readonly skillId: string;
  readonly title: string;
  readonly moduleId: string;
  readonly moduleTitle: string;
  readonly prerequisiteIds: readonly string[];
}

interface SkillGraphProps<Skill> {
  readonly skills: readonly Skill[];
  /** Whose skills the links open, for instructors. */
  readonly studentId?: string | undefined;
  /** The rest of a skill's card. */
  readonly children: (skill: Skill) => ReactNode;
}

interface Line {
  readonly from: string;
  readonly to: string;
  readonly path: string;
}

/** The lines are only decoration: each card also names its prerequisites, for screen readers and phones. */
export function SkillGraph<Skill extends GraphSkill>({
  skills,
  studentId,
  children,
}: SkillGraphProps<Skill>) {
  const frame = useRef<HTMLDivElement>(null);
  const [lines, setLines] = useState<readonly Line[]>([]);
  const [activeId, setActiveId] = useState<string | null>(null);
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => setLines(linesIn(element, skills)));
    observer.observe(element);
    return () => observer.disconnect();
  }, [skills]);
  const titles = new Map(skills.map(({ skillId, title }) => [skillId, title]));
  const listFormat = new Intl.ListFormat(locale);
  return (
    <div className="skill-graph" ref={frame}>
      <svg className="skill-lines" aria-hidden="true">
        <path d={lines.map(({ path }) => path).join("")} />
        <path
          className="skill-lines-active"
          d={lines
            .flatMap(({ from, to, path }) => (from === activeId || to === activeId ? path : []))
            .join("")}
        />
      </svg>
      {[...Map.groupBy(skills, ({ moduleId }) => moduleId)].map(([moduleId, own]) => (
        <div key={moduleId} className="skill-module">
          <h3>{own[0]?.moduleTitle || text("skills.general")}</h3>
          <ul>
            {own.map((skill) => (
              <li
                key={skill.skillId}
                className="skill-card"
                data-skill={skill.skillId}
                onPointerEnter={() => setActiveId(skill.skillId)}
                onPointerLeave={() => setActiveId(null)}
                onFocus={() => setActiveId(skill.skillId)}
                onBlur={() => setActiveId(null)}
              >
                <SkillLink skill={skill} studentId={studentId} />
                {skill.prerequisiteIds.length > 0 && (
                  <p className="faint">
                    {text("skills.buildsOn", {
                      skills: listFormat.format(skill.prerequisiteIds.flatMap((id) => titles.get(id) ?? [])),
                    })}
                  </p>
                )}
                {children(skill)}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

export function SkillLink({
  skill: { skillId, title },
  studentId,
}: {
  readonly skill: Pick<GraphSkill, "skillId" | "title">;
  readonly studentId?: string | undefined;
}) {
  const { courseId } = useCourse();
  return (
    <Link
      to="/courses/$courseId/skills/$skillId"
      params={{ courseId, skillId }}
      search={studentId === undefined ? {} : { student: studentId }}
      className="item-title"
    >
      {title}
    </Link>
  );
}

/** The link back to a student's map of skills, or else to the topics of a module. */
export function BackToSkills({
  studentId,
  moduleId,
}: Partial<Record<"studentId" | "moduleId", string | undefined>>) {
  const { courseId } = useCourse();
  const topics = moduleId ? `guide?module=${moduleId}` : "guide";
  return (
    <div>
      <PlaceLink
        href={`/courses/${courseId}/${studentId === undefined ? topics : `skills?student=${studentId}`}`}
      >
        {text(studentId === undefined ? "skills.backToTopics" : "skills.back")}
      </PlaceLink>
    </div>
  );
}

function linesIn(frame: HTMLElement, skills: readonly GraphSkill[]): Line[] {
  const origin = frame.getBoundingClientRect();
  const boxes = new Map<string | undefined, DOMRect>();
  for (const card of frame.querySelectorAll<HTMLElement>("[data-skill]")) {
    const { x, y, width, height } = card.getBoundingClientRect();
    boxes.set(card.dataset.skill, new DOMRect(x - origin.x, y - origin.y, width, height));
  }
  return skills.flatMap(({ skillId: to, prerequisiteIds }) =>
    prerequisiteIds.flatMap((from) => {
      const [one, other] = [boxes.get(from), boxes.get(to)];
      return one === undefined || other === undefined ? [] : { from, to, path: pathBetween(one, other) };
    }),
  );
}

/** How far from the cards a line runs: half of the gap between them. */
const margin = 12;

/** Lines keep to the gaps. One that passed behind a card would seem to start there. */
function pathBetween(one: DOMRect, other: DOMRect): string {
  const [upper, lower] = one.top <= other.top ? [one, other] : [other, one];
  const [start, end] = [upper.left + upper.width / 2, lower.left + lower.width / 2];
  const below = upper.bottom + margin;
  if (upper.top === lower.top) {
    const [left, right] = one.left < other.left ? [one, other] : [other, one];
    return right.left - left.right < 3 * margin
      ? `M${left.right},${left.top + 2 * margin}H${right.left}`
      : `M${start},${upper.bottom}V${below}H${end}V${lower.bottom}`;
  }
  if (lower.top - upper.bottom < 4 * margin) return `M${start},${upper.bottom}V${below}H${end}V${lower.top}`;
  const side = upper.left - margin;
  return `M${upper.left},${upper.bottom - 2 * margin}H${side}V${lower.top - margin}H${lower.left + 2 * margin}V${lower.top}`;
}

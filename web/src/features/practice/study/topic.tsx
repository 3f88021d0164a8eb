/** One topic: how well the student knows it, and once it's open, its slides, problems and cards. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { SkillButtons } from "../../../shared/practice/round-link.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { LevelBadge } from "../../skills/mastery/level.tsx";
import { Objectives, SourceLink } from "../guide/guide-elements.tsx";
import type { Study } from "./tasks.ts";
import "../guide/guide.css";
import "../guide/messages.ts";

type StudyTopic = Study["topics"][number];

const tones = { started: "accent", missed: "warm", due: "warm", solved: "good" } as const;

export function Topic({
  topic,
  canStart,
  isOnly,
}: {
  readonly topic: StudyTopic;
  readonly canStart: boolean;
  readonly isOnly: boolean;
}) {
  const { courseId, mayTeach } = useCourse();
  const { skillId, title, level, cards, problems, materials } = topic;
  const [isOpen, setOpen] = useState(isOnly);
  const facts = [
    problems.length > 0 &&
      text("study.problems", {
        count: problems.length,
        solved: problems.filter(({ state }) => state === "solved").length,
      }),
    cards.total > 0 && text("study.cards", { count: cards.total }),
    topic.hasQuestions && text("study.questions"),
  ];
  return (
    <details
      className="card study-topic"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        <span className="grow">
          <bdi className="item-title">{title || text("study.other")}</bdi>
          <span className="faint">{facts.filter(Boolean).join(" · ")}</span>
        </span>
        {topic.isPinned && <Badge tone="warm">{text("practice.tag.pinned")}</Badge>}
        {level !== null && <LevelBadge level={level} />}
        <Icon name="down" />
      </summary>
      {isOpen && (
        <div className="stack">
          {materials.length > 0 && (
            <div className="row">
              {materials.map((material) => (
                <PlaceLink key={material.path} className="practice-source" href={material.path}>
                  <Icon name="slides" />
                  <bdi>{material.title}</bdi>
                </PlaceLink>
              ))}
            </div>
          )}
          {problems.length > 0 && (
            <ul className="list">
              {problems.map(({ problemId, sheetTitle, label, excerpt, state }) => (
                <li key={problemId}>
                  <div className="grow">
                    <Link
                      className="item-title"
                      to="/courses/$courseId/practice/problems/$problemId"
                      params={{ courseId, problemId }}
                    >
                      <bdi>{text("study.problem", { sheet: sheetTitle, label })}</bdi>
                    </Link>
                    <p className="faint" dir="auto">
                      {excerpt}
                    </p>
                  </div>
                  {state !== "new" && <Badge tone={tones[state]}>{text(`study.state.${state}`)}</Badge>}
                </li>
              ))}
            </ul>
          )}
          {cards.total > 0 && <Terms topic={topic} />}
          <div className="row">
            {canStart && cards.due + cards.unseen > 0 && (
              <Link
                className="button"
                to="/courses/$courseId/practice/cards"
                params={{ courseId }}
                search={skillId === "" ? {} : { skill: skillId }}
              >
                {text("practice.cards.start")}
              </Link>
            )}
            <SkillButtons skillId={skillId} />
            {level !== null && !mayTeach && (
              <Link to="/courses/$courseId/skills/$skillId" params={{ courseId, skillId }}>
                {text("study.whyLevel")}
              </Link>
            )}
          </div>
        </div>
      )}
    </details>
  );
}

function Terms({ topic: { moduleId, skillId } }: { readonly topic: StudyTopic }) {
  const { courseId } = useCourse();
  const guide = useRead("practice.getGuide", moduleId === "" ? { courseId } : { courseId, moduleId }).data;
  const { terms = [], objectives = [] } = guide?.topics.find((each) => each.skillId === skillId) ?? {};
  return (
    <>
      <Objectives of={objectives} />
      <dl>
        {terms.map(({ termId, term, definition, path, recall, status }) => (
          <div key={termId} className="guide-term">
            <dt>
              <bdi>{term}</bdi>
              {recall !== "new" && (
                <Badge tone={recall === "known" ? "good" : "warm"}>{text(`guide.recall.${recall}`)}</Badge>
              )}
            </dt>
            <dd dir="auto">
              <Markdown source={definition} />
              <p className="faint">
                {text(status === "approved" ? "practice.checked" : "practice.automatic")}
              </p>
            </dd>
            <dd>
              <SourceLink path={path} title={term} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}

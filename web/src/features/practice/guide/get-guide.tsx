/** A module's topics and key terms for a student, to read or print. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { SkillButtons } from "../../../shared/practice/round-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { LevelBadge } from "../../skills/mastery/level.tsx";
import { type GuideAddress, GuideHead, Objectives, SourceLink } from "./guide-elements.tsx";

export function StudentGuide(address: GuideAddress) {
  return (
    <Loaded of={useRead("practice.getGuide", address)}>
      {(guide) => {
        if (guide.topics.length === 0)
          return <EmptyState icon="book" title={text("guide.none")} hint={text("guide.noneForStudents")} />;
        const isAutomatic = guide.topics.some(({ terms }) =>
          terms.some(({ status }) => status === "automatic"),
        );
        return (
          <div className="stack-wide guide">
            <GuideHead guide={guide} lead={text(isAutomatic ? "guide.leadAutomatic" : "guide.lead")}>
              <Button onPress={() => window.print()}>{text("guide.print")}</Button>
            </GuideHead>
            {guide.topics.map((topic) => (
              <Topic key={topic.skillId} {...topic} />
            ))}
          </div>
        );
      }}
    </Loaded>
  );
}

function Topic({
  skillId,
  title,
  path,
  level,
  objectives,
  terms,
}: ReadOutput<"practice.getGuide">["topics"][number]) {
  return (
    <section className="card stack-tight">
      <div className="row row-apart">
        <div className="row">
          <h3>
            <bdi>{title || text("guide.otherTerms")}</bdi>
          </h3>
          {level !== null && <LevelBadge level={level} />}
        </div>
        <div className="row">
          <SkillButtons skillId={skillId} />
          <SourceLink path={path} title={title} />
        </div>
      </div>
      <Objectives of={objectives} />
      {terms.length > 0 && (
        <dl>
          {terms.map((term) => (
            <div key={term.termId} className="guide-term">
              <dt>
                <bdi>{term.term}</bdi>
                {term.recall !== "new" && (
                  <Badge tone={term.recall === "known" ? "good" : "warm"}>
                    {text(`guide.recall.${term.recall}`)}
                  </Badge>
                )}
              </dt>
              <dd dir="auto">
                <Markdown source={term.definition} />
              </dd>
              <dd>
                <SourceLink path={term.path} title={term.term} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}

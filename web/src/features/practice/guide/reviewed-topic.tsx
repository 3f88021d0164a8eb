/** One topic on the instructor's page: its terms, those that were dropped, and sample questions. */
import { useState } from "react";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import { type CourseMap, type MappedSkill, SkillDialog } from "../../skills/map/skill-dialog.tsx";
import { SplitDialog, TermDialog } from "./dialogs.tsx";
import { Objectives, SourceLink } from "./guide-elements.tsx";
import { Question } from "./question.tsx";
import { type RowAction, RowMenu, RowName } from "./row-actions.tsx";
import { type Changes, isIncluded, type Term, type Topic } from "./use-changes.ts";

interface TopicProps {
  readonly topic: Topic;
  readonly above: Topic | undefined;
  readonly map: CourseMap;
  readonly changes: Changes;
}

export function ReviewedTopic({ topic, above, map, changes }: TopicProps) {
  const [dialog, setDialog] = useState<"edit" | "add" | "split" | null>(null);
  const close = () => setDialog(null);
  const { skillId, title, terms, samples, rule } = topic;
  const skill = map.skills.find((each) => each.skillId === skillId);
  const actions: RowAction[] = [
    { id: "E", label: text("skills.edit"), run: () => setDialog("edit") },
    { id: "A", label: text("guide.addTerm"), run: () => setDialog("add") },
    ...(above
      ? [{ id: "M", label: text("guide.merge"), removesRow: true, run: () => changes.merge(skillId, above) }]
      : []),
    ...(skill?.sections.length
      ? [{ id: "S", label: text("guide.split"), run: () => setDialog("split") }]
      : []),
    {
      id: "P",
      label: text(rule === "pinned" ? "practice.setup.unpin" : "guide.pin"),
      run: () => changes.setTopicRule(topic, rule === "pinned" ? null : "pinned"),
    },
    {
      id: "L",
      label: text(rule === "excluded" ? "guide.putBack" : "guide.leaveOut"),
      run: () => changes.setTopicRule(topic, rule === "excluded" ? null : "excluded"),
    },
    {
      id: "D",
      label: text("guide.drop"),
      isDangerous: true,
      removesRow: true,
      run: () => changes.dropTopic(skillId),
    },
  ];
  const list = (some: readonly Term[]) =>
    some.length > 0 && (
      <ul className="guide-rows">
        {some.map((term) => (
          <TermRow key={term.termId} term={term} changes={changes} />
        ))}
      </ul>
    );
  const others = terms.filter(({ isDropped }) => isDropped);
  return (
    <section className="card stack-tight">
      <div className="guide-line">
        <h3 className="grow">
          {skill === undefined ? (
            title || text("guide.otherTerms")
          ) : (
            <RowName title={title} actions={actions} />
          )}
        </h3>
        <SourceLink path={topic.path} title={title} />
        {skill !== undefined && <RowMenu title={title} actions={actions} />}
      </div>
      {skill !== undefined && <TopicFacts skill={skill} rule={rule} map={map} />}
      <Objectives of={topic.objectives} />
      {list(terms.filter(isIncluded)) || <p className="faint">{text("guide.noTerms")}</p>}
      {others.length > 0 && (
        <details>
          <summary>{text("guide.droppedTerms", { number: others.length })}</summary>
          {list(others)}
        </details>
      )}
      {samples.length > 0 && <Samples topic={topic} changes={changes} />}
      {dialog === "add" && <TermDialog of={{ skillId }} onClose={close} />}
      {dialog === "split" && skill && <SplitDialog skill={skill} onClose={close} />}
      {dialog === "edit" && skill && (
        <SkillDialog map={map} skill={skill} moduleId={skill.moduleId} onClose={close} />
      )}
    </section>
  );
}

/** A topic is also a skill: what it builds on, what tests it, and its place in practice. */
function TopicFacts({
  skill,
  rule,
  map,
}: Pick<TopicProps, "map"> & Pick<Topic, "rule"> & { readonly skill: MappedSkill }) {
  const { courseId } = useCourse();
  const before = map.skills.filter(({ skillId }) => skill.prerequisiteIds.includes(skillId));
  return (
    <p className="row faint">
      {rule === "pinned" && <Badge tone="warm">{text("practice.setup.pinned")}</Badge>}
      {rule === "excluded" && <Badge>{text("practice.setup.locked")}</Badge>}
      {skill.isInHiddenModule && <Badge tone="warm">{text("skills.hidden")}</Badge>}
      {before.length > 0 && (
        <span>{text("skills.buildsOn", { skills: listText(before.map(({ title }) => title)) })}</span>
      )}
      <PlaceLink href={`/courses/${courseId}/skills/${skill.skillId}`}>
        {text("guide.testedBy", { number: skill.questions })}
      </PlaceLink>
    </p>
  );
}

function TermRow({ term, changes }: { readonly term: Term; readonly changes: Changes }) {
  const [isEditing, setEditing] = useState(false);
  const actions: RowAction[] = [
    { id: "E", label: text("guide.editTerm"), run: () => setEditing(true) },
    isIncluded(term)
      ? {
          id: "D",
          label: text("guide.drop"),
          isDangerous: true,
          removesRow: true,
          run: () => changes.drop(term.termId),
        }
      : { id: "A", label: text("guide.include"), removesRow: true, run: () => changes.include(term) },
  ];
  return (
    <li className="guide-term">
      <div>
        <RowName title={term.term} actions={actions} />
        {term.isDropped ? (
          <Badge>{text("guide.dropped")}</Badge>
        ) : (
          term.status === "approved" && <Badge tone="good">{text("guide.approved")}</Badge>
        )}
      </div>
      <div dir="auto">
        <Markdown source={term.definition} />
      </div>
      <div className="guide-line">
        <SourceLink path={term.path} title={term.term} />
        <RowMenu title={term.term} actions={actions} />
      </div>
      {isEditing && <TermDialog of={term} onClose={() => setEditing(false)} />}
    </li>
  );
}

function Samples({ topic: { samples, questions }, changes }: Pick<TopicProps, "topic" | "changes">) {
  return (
    <details>
      <summary>{text("guide.samples", { number: samples.length, total: questions })}</summary>
      <ul className="list">
        {samples.map(({ questionId, ...sample }) => (
          <li key={questionId}>
            <div className="grow stack-tight" dir="auto" id={questionId}>
              <Question of={sample} />
            </div>
            <IfOpen>
              <Button look="quiet" aria-describedby={questionId} onPress={() => changes.drop(questionId)}>
                {text("guide.drop")}
              </Button>
            </IfOpen>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The instructor's study guide: what students have reported, what waits, and a module's topics to review. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { useArrival } from "../../../ui/arrival.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Folded } from "../../../ui/folded.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { UnmatchedTasks } from "../../skills/map/list-skill-tasks.tsx";
import { RemovedSkills } from "../../skills/map/set-skill-removed.tsx";
import { type CourseMap, SkillDialog } from "../../skills/map/skill-dialog.tsx";
import { Subjects, subjectLists } from "../rules/list-subjects.tsx";
import { TermDialog } from "./dialogs.tsx";
import { type GuideAddress, GuideHead } from "./guide-elements.tsx";
import { ReviewedTopic } from "./reviewed-topic.tsx";
import { DraftAll, MaterialRoles } from "./sources.tsx";
import { type Changes, isIncluded, type Review, useChanges } from "./use-changes.ts";
import { WaitingCards } from "./waiting.tsx";

/** The fewest questions that a module needs: enough for one round. A module with more topics needs one for each. */
const questionsMin = 5;

export function GuideReview(address: GuideAddress) {
  const review = useRead("practice.getGuideReview", address);
  const skills = useRead("skills.getSkillMap", { courseId: address.courseId });
  return (
    <Loaded of={review}>
      {(guide) => <Loaded of={skills}>{(map) => <Chapter guide={guide} map={map} />}</Loaded>}
    </Loaded>
  );
}

function Chapter({ guide, map }: { readonly guide: Review; readonly map: CourseMap }) {
  const { courseId } = useCourse();
  const changes = useChanges();
  const [isAdding, setAdding] = useState(false);
  useArrival(true);
  const { topics, moduleId, reports } = guide;
  const unreviewed = topics
    .flatMap(({ terms }) => terms)
    .filter((term) => isIncluded(term) && term.status === "automatic");
  const questions = [...topics, ...map.skills.filter((skill) => skill.moduleId === moduleId)].reduce(
    (sum, each) => sum + each.questions,
    0,
  );
  return (
    <div className="stack-wide guide">
      {reports.length > 0 && (
        <section className="stack" aria-labelledby="reports">
          <h2 id="reports">{text("guide.reports")}</h2>
          <ul className="list">
            {reports.map((report) => (
              <Report key={report.subjectId} report={report} changes={changes} />
            ))}
          </ul>
        </section>
      )}
      <WaitingCards guide={guide} changes={changes} />
      <GuideHead guide={guide} lead={text(unreviewed.length > 0 ? "guide.reviewLead" : "guide.editsStay")}>
        <IfOpen>
          <Button icon="plus" onPress={() => setAdding(true)}>
            {text("skills.add")}
          </Button>
          {unreviewed.length > 0 && (
            <Button look="primary" icon="check" onPress={() => changes.approve(unreviewed)}>
              {text("guide.approve")}
            </Button>
          )}
        </IfOpen>
      </GuideHead>
      {topics.length === 0 ? (
        <EmptyState
          icon="book"
          title={text(map.isUpdating ? "skills.updating" : "guide.none")}
          hint={text("guide.noneForStaff")}
        />
      ) : (
        <IfOpen>
          {questions < Math.max(questionsMin, topics.length) && (
            <Notice tone="warm" title={text("guide.little")}>
              <p>{text("guide.littleHint")}</p>
              <p className="row">
                <Link to="/courses/$courseId/question-bank/generate" params={{ courseId }}>
                  {text("guide.generate")}
                </Link>
                <Link to="." search hash="bank">
                  {text("guide.allow")}
                </Link>
              </p>
            </Notice>
          )}
          <p className="faint guide-keys">{text("guide.keys")}</p>
        </IfOpen>
      )}
      {topics.map((topic, at) => (
        <ReviewedTopic key={topic.skillId} topic={topic} above={topics[at - 1]} map={map} changes={changes} />
      ))}
      <section className="stack guide-origins" aria-labelledby="origins">
        <h2 id="origins">{text("guide.origins")}</h2>
        <IfOpen>
          <DraftAll topicCount={map.skills.length} />
        </IfOpen>
        <div>
          {subjectLists.map((list) => (
            <Folded key={list} id={list} title={text(`practice.setup.${list}`)}>
              <Subjects list={list} />
            </Folded>
          ))}
          <IfOpen>
            <MaterialRoles />
          </IfOpen>
          {map.skills.length > 0 && <UnmatchedTasks skills={map.skills} />}
          <RemovedSkills removed={map.removed} />
        </div>
      </section>
      {isAdding && <SkillDialog map={map} moduleId={moduleId} onClose={() => setAdding(false)} />}
    </div>
  );
}

function Report({
  report: { subjectId, students, question, term },
  changes,
}: {
  readonly report: Review["reports"][number];
  readonly changes: Changes;
}) {
  const { courseId } = useCourse();
  const [isEditing, setEditing] = useState(false);
  const id = `report-${subjectId}`;
  return (
    <li className="guide-report">
      <div className="grow stack-tight" dir="auto" id={id}>
        <PlaceLink href={term?.path ?? `/courses/${courseId}/question-bank/${subjectId}`}>
          {question ?? term?.term}
        </PlaceLink>
        {term !== null && (
          <Markdown source={question === null ? term.definition : text("guide.key", { answer: term.term })} />
        )}
        <p className="faint">{text("guide.reporters", { number: students })}</p>
      </div>
      <IfOpen>
        {term !== null && (
          <>
            <Button aria-describedby={id} onPress={() => setEditing(true)}>
              {text("guide.editTerm")}
            </Button>
            <Button aria-describedby={id} onPress={() => changes.drop(subjectId)}>
              {text("guide.drop")}
            </Button>
          </>
        )}
        <Button aria-describedby={id} onPress={() => changes.dismiss(subjectId)}>
          {text("guide.dismiss")}
        </Button>
      </IfOpen>
      {isEditing && term !== null && <TermDialog of={term} onClose={() => setEditing(false)} />}
    </li>
  );
}

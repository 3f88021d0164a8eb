/** The Practice tab: the next round, flashcards, and each skill. */

import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/frame/me.ts";
import type { Course, ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { isOpen, useCourse } from "../../shared/course/course-context.ts";
import { RoundLink, SkillButtons } from "../../shared/practice/round-link.tsx";
import { WeekRing } from "../../shared/practice/week-ring.tsx";
import { Badge, EmptyState, Skeleton } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";
import { MistakesPlan } from "./rounds/mistakes-plan.tsx";
import { Problem } from "./screen.tsx";

type Overview = ReadOutput<"practice.getOverview">;

interface PartProps {
  readonly course: Course;
  readonly overview: Overview;
  /** False in an archived course, and while viewing the school as someone else. */
  readonly canStart: boolean;
}

export function PracticePage() {
  const course = useCourse();
  const { view } = useMe();
  const { data: overview, error, refetch } = useRead("practice.getOverview", { courseId: course.courseId });
  if (error !== null) return <Problem error={error} onRetry={() => void refetch()} />;
  if (overview === undefined) return <Skeleton />;
  if (overview.nextRound.questions === 0 && overview.cards.total === 0)
    return (
      <EmptyState
        icon="again"
        title={text("practice.none")}
        hint={text(course.mayTeach ? "practice.noneTeach" : "practice.noneStudent")}
      >
        <Link
          to={course.mayTeach ? "/courses/$courseId/practice/setup" : "/courses/$courseId/tutor"}
          params={{ courseId: course.courseId }}
          className="button"
          data-look="primary"
        >
          {text(course.mayTeach ? "practice.chooseQuestions" : "practice.openTutor")}
        </Link>
      </EmptyState>
    );
  const props = { course, overview, canStart: isOpen(course) && view === null };
  return (
    <div className="stack-wide">
      <div className="practice-tiles">
        {overview.nextRound.questions > 0 && <NextRound {...props} />}
        {overview.cards.total > 0 && <Cards {...props} />}
      </div>
      {view === null && overview.week !== null && (
        <div className="row row-apart">
          <WeekRing week={overview.week} />
          <Link to="/goals">
            {text(overview.week.goalMinutes === null ? "practice.goals.set" : "practice.goals.change")}
          </Link>
        </div>
      )}
      {overview.skills.length > 0 && <Skills skills={overview.skills} />}
    </div>
  );
}

function NextRound({ course: { courseId }, overview: { nextRound, offersPlacement }, canStart }: PartProps) {
  return (
    <section className="card practice-tile" data-main aria-labelledby="next-round">
      <Icon name="again" />
      <h2 id="next-round">{text("practice.nextRound")}</h2>
      <div className="stack-tight">
        <p className="soft">{text("practice.roundSize", { count: nextRound.questions })}</p>
        <ul className="practice-topics">
          {nextRound.skillTitles.map((title) => (
            <li key={title}>
              <bdi>{title}</bdi>
            </li>
          ))}
        </ul>
        <MistakesPlan courseId={courseId} />
      </div>
      {canStart && (
        <div className="row">
          <RoundLink courseId={courseId} look="primary">
            {text("practice.start")}
          </RoundLink>
          {offersPlacement && (
            <RoundLink courseId={courseId} wish={{ kind: "placement" }} look="quiet">
              {text("practice.placement")}
            </RoundLink>
          )}
        </div>
      )}
    </section>
  );
}

function Cards({ course: { courseId }, overview: { cards, nextRound }, canStart }: PartProps) {
  const counts = [
    cards.due > 0 && text("practice.cards.due", { count: cards.due }),
    cards.unseen > 0 && text("practice.cards.unseen", { count: cards.unseen }),
  ].filter(Boolean);
  return (
    <section className="card practice-tile" aria-labelledby="cards">
      <Icon name="copy" />
      <h2 id="cards">{text("practice.cards.title")}</h2>
      <p className="soft grow">{counts.length > 0 ? counts.join(" · ") : text("practice.cards.caughtUp")}</p>
      {canStart && counts.length > 0 && (
        <div>
          <Link
            to="/courses/$courseId/practice/cards"
            params={{ courseId }}
            className="button"
            data-look={nextRound.questions > 0 ? "plain" : "primary"}
          >
            {text("practice.cards.start")}
          </Link>
        </div>
      )}
    </section>
  );
}

function Skills({ skills }: Pick<Overview, "skills">) {
  const mastered = skills.filter(({ level }) => level === "mastered").length;
  return (
    <section className="section" aria-labelledby="practice-skills">
      <div className="row row-apart">
        <h2 id="practice-skills">{text("practice.skills")}</h2>
        {mastered > 0 && (
          <p className="faint">{text("practice.mastered", { mastered, total: skills.length })}</p>
        )}
      </div>
      <ul className="list">
        {skills.map((skill) => (
          <li key={skill.skillId}>
            <div className="grow practice-skill">
              <span className="practice-level" data-level={skill.level}>
                {skill.level === "mastered" && <Icon name="check" />}
              </span>
              <div className="grow">
                <bdi className="item-title">{skill.title}</bdi>{" "}
                {skill.isPinned && <Badge tone="warm">{text("practice.tag.pinned")}</Badge>}
                <p className="faint">
                  {[text(`practice.level.${skill.level}`), skill.moduleTitle].filter(Boolean).join(" · ")}
                </p>
              </div>
            </div>
            <SkillButtons skillId={skill.skillId} />
          </li>
        ))}
      </ul>
    </section>
  );
}

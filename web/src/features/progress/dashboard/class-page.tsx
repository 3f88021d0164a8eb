/** A class as its instructors see it: where to act, how it's doing, and each student. */

import { useNavigate, useSearch } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { RefreshButton } from "../../../app/frame/refresh-button.tsx";
import { useRead } from "../../../client/data.ts";
import { SectionFilter, useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { Interventions } from "../interventions/list-interventions.tsx";
import { StudentsProgress } from "../list-student-progress.tsx";
import { ActivityChart } from "./activity-chart.tsx";
import { DecisionList } from "./list-decisions.tsx";
import { StudentMastery } from "./list-student-mastery.tsx";
import { MostMissed } from "./most-missed.tsx";
import { SkillBars } from "./skill-bars.tsx";
import "./dashboard.css";
import "./messages.ts";

const views = ["overview", "students", "skills"] as const;

export function ClassPage({ courseId }: { readonly courseId: string }) {
  const navigate = useNavigate();
  const search = useSearch({ strict: false }) as { readonly view?: string };
  const view = views.find((each) => each === search.view) ?? "overview";
  return (
    <div className="stack-wide dashboard">
      <div className="row row-apart">
        <Segments
          label={text("dashboard.views")}
          options={views.map((value) => ({ value, label: text(`dashboard.view.${value}`) }))}
          value={view}
          onChange={(next) =>
            void navigate({
              to: "/courses/$courseId/progress",
              params: { courseId },
              search: next === "overview" ? {} : { view: next },
            })
          }
        />
        <SectionFilter courseId={courseId} />
      </div>
      {view === "overview" && <Overview courseId={courseId} />}
      {view === "students" && <StudentsProgress courseId={courseId} />}
      {view === "skills" && <StudentMastery courseId={courseId} />}
    </div>
  );
}

function Overview({ courseId }: { readonly courseId: string }) {
  const input = { courseId, ...useSectionFilter(courseId) };
  const decisions = useRead("progress.listDecisions", input);
  const dashboard = useRead("progress.getDashboard", input);
  const missed = useRead("practice.listMostMissed", input);
  if (dashboard.data?.students === 0)
    return <EmptyState icon="people" title={text("noStudents")} hint={text("noStudentsHint")} />;
  const all = {
    isRefetching: decisions.isRefetching || dashboard.isRefetching || missed.isRefetching,
    refetch: () => Promise.all([decisions.refetch(), dashboard.refetch(), missed.refetch()]),
  };
  return (
    <>
      <section className="stack" aria-labelledby="decisions">
        <div className="row row-apart">
          <h2 id="decisions">{text("decisions.title")}</h2>
          <RefreshButton of={all} />
        </div>
        <Loaded of={decisions}>
          {({ items }) =>
            items.length === 0 ? (
              <p className="soft">{text("decisions.none")}</p>
            ) : (
              <DecisionList courseId={courseId} decisions={items} isMain />
            )
          }
        </Loaded>
      </section>
      <Loaded of={dashboard}>
        {({ weeks, skills, students }) => (
          <div className="dashboard-charts">
            <ActivityChart weeks={weeks} students={students} />
            <SkillBars courseId={courseId} skills={skills} students={students} />
          </div>
        )}
      </Loaded>
      <Loaded of={missed}>{({ items }) => <MostMissed courseId={courseId} questions={items} />}</Loaded>
      <Interventions courseId={courseId} />
    </>
  );
}

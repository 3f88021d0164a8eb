/** All work of a course in one list: students see their own status, and people who teach see counts. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Activity } from "../../../client/contract.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { useActivities } from "../../../shared/course/use-activities.ts";
import { iconOf, things, workNotices } from "../../../shared/features.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Line } from "../../../shared/short-list.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { locale, text } from "../../../ui/text.ts";
import { ActivityBadges, kindText, useFactsText } from "./activity-facts.tsx";
import { type Filter, filters, groupsOf, rowsOf } from "./work-list.ts";
import "../messages.ts";

const ActivityMenu = lazyPart(async () => (await import("./activity-menu.tsx")).ActivityMenu);
const NewMenu = lazyPart(async () => (await import("./new-menu.tsx")).NewMenu);
const notices = [...workNotices].map(([name, { load }]) => ({ name, Part: lazyPart(load) }));

const studentFilters: readonly Filter[] = ["all", "to_do", "submitted", "graded", "missing"];
const staffFilters: readonly Filter[] = ["all", "to_grade", "missing", "drafts", "not_counted"];

export function WorkPage() {
  const { courseId } = useCourse();
  return <Loaded of={useActivities(courseId)}>{(all) => <Work key={courseId} all={all} />}</Loaded>;
}

function Work({ all }: { readonly all: readonly Activity[] }) {
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const factsOf = useFactsText(courseId);
  const [kind, setKind] = useState("");
  const [filter, setFilter] = useState<Filter>("all");
  const rows = rowsOf(all, (each) => things.get(each)?.isPartOfParent === true);
  const kinds = [...new Set([...rows.map(({ shown }) => kindText(shown)), kind])]
    .filter((name) => name !== "")
    .sort(new Intl.Collator(locale).compare);
  const matching = rows.filter(
    ({ shown }) => (kind === "" || kindText(shown) === kind) && filters[filter](shown),
  );

  function showAll() {
    setKind("");
    setFilter("all");
  }

  return (
    <div className="stack-wide">
      {course.mayManage &&
        isOpen(course) &&
        notices.map(({ name, Part }) => <Part key={name} courseId={courseId} />)}
      <div className="work-bar">
        {kinds.length > 1 && (
          <Select
            label={text("work.kind")}
            value={kind}
            onChange={setKind}
            options={["", ...kinds].map((value) => ({ value, label: value || text("work.allKinds") }))}
          />
        )}
        {rows.length > 0 && (mayTeach || course.myRole === "student") && (
          <Select
            label={text("show")}
            value={filter}
            onChange={setFilter}
            options={(mayTeach ? staffFilters : studentFilters).map((value) => ({
              value,
              label: text(`work.filter.${value}`),
            }))}
          />
        )}
        {mayTeach && isOpen(course) && <NewMenu course={course} />}
      </div>
      {rows.length === 0 && (
        <EmptyState
          icon="task"
          title={text("work.none")}
          hint={text(mayTeach ? "work.noneTeach" : "work.noneStudent")}
        />
      )}
      {rows.length > 0 && matching.length === 0 && (
        <EmptyState icon="search" title={text("work.noneFit")}>
          <Button onPress={showAll}>{text("work.showAll")}</Button>
        </EmptyState>
      )}
      {groupsOf(matching, Date.now()).map(({ name, rows: inGroup }) => (
        <section key={name} className="stack-tight" aria-labelledby={`work-${name}`}>
          <h2 id={`work-${name}`} className="work-group">
            {text(`work.group.${name}`)}
          </h2>
          <ul className="list">
            {inGroup.map(({ activity, shown }) => (
              <li key={activity.activityId} className="work-row">
                <Icon name={iconOf(shown.kind)} />
                <div className="work-summary">
                  <Line href={shown.path} title={shown.title} facts={[factsOf(shown)]} />
                  <ActivityBadges activity={shown} />
                </div>
                {mayTeach && <ActivityMenu activity={activity} />}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

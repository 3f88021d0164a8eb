/** Each student's level in each skill, as a heat map. It's a real table, so screen readers can move through it. */

import { useDeferredValue, useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { RefreshButton } from "../../../app/frame/refresh-button.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import { LevelLegend, LevelMark } from "./levels.tsx";

type Listed = ReadOutput<"progress.listStudentMastery">;

/** With more skills, their titles only fit sideways. */
const uprightTitlesMax = 10;
const everyModule = "all";
/** The general contents have an empty id, which a select can't show. */
const general = "general";

export function StudentMastery({ courseId }: { readonly courseId: string }) {
  const [module, setModule] = useState(everyModule);
  const [typed, setTyped] = useState("");
  const search = useDeferredValue(typed);
  const ofModule = module === everyModule ? {} : { moduleId: module === general ? "" : module };
  const section = useSectionFilter(courseId);
  const rows = usePages("progress.listStudentMastery", { courseId, search, ...ofModule, ...section });
  const allSkills = useRead("progress.getDashboard", { courseId, ...section }).data?.skills ?? [];
  const modules = new Map(
    allSkills.map(({ moduleId, moduleTitle }) => [
      moduleId || general,
      moduleTitle || text("progress.general"),
    ]),
  );
  const skills = rows.data?.pages[0]?.skills ?? [];
  return (
    <section className="stack" aria-labelledby="heat-map">
      <div className="row row-apart">
        <h2 id="heat-map">{text("classSkills.byStudent")}</h2>
        <RefreshButton of={rows} />
      </div>
      <div className="progress-filters">
        <TextField label={text("progress.search")} type="search" value={typed} onChange={setTyped} />
        <Select
          label={text("classSkills.module")}
          options={[
            { value: everyModule, label: text("classSkills.allModules") },
            ...[...modules].map(([value, label]) => ({ value, label })),
          ]}
          value={module}
          onChange={setModule}
        />
      </div>
      <Paged of={rows}>
        {(items: readonly Listed["items"][number][]) => {
          if (skills.length === 0)
            return (
              <EmptyState icon="book" title={text("classSkills.none")} hint={text("classSkills.noneHint")} />
            );
          if (items.length === 0) return <EmptyState icon="people" title={text("progress.noneFound")} />;
          return <HeatMap skills={skills} rows={items} />;
        }}
      </Paged>
    </section>
  );
}

interface HeatMapProps {
  readonly skills: Listed["skills"];
  readonly rows: readonly Listed["items"][number][];
}

function HeatMap({ skills, rows }: HeatMapProps) {
  return (
    <>
      <LevelLegend />
      <section
        className="heat-map"
        data-few={skills.length <= uprightTitlesMax || undefined}
        aria-label={text("classSkills.table")}
        tabIndex={0}
      >
        <table>
          <thead>
            <tr>
              <th scope="col">{text("progress.student")}</th>
              {skills.map(({ skillId, title }) => (
                <th key={skillId} scope="col" title={title}>
                  <span>{title}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ student, levels }) => (
              <tr key={student.personId}>
                <th scope="row">
                  <StudentName {...student} />
                </th>
                {skills.map(({ skillId, title }, at) => {
                  const level = levels[at] ?? "not_started";
                  const name = text(`classSkills.level.${level}`);
                  return (
                    <td key={skillId} title={`${title}: ${name}`}>
                      <LevelMark level={level} />
                      <span className="visually-hidden">{name}</span>
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </>
  );
}

/** A student's grades in a course and how the total is calculated, for the student or an observer. */

import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { Calculation } from "./calculation.tsx";
import { WhatIf } from "./what-if.tsx";
import "./grades.css";
import "./messages.ts";

export function StudentGrades({
  courseId,
  observed,
}: {
  readonly courseId: string;
  /** The student that an observer looks at; absent for the person's own grades. */
  readonly observed?: { readonly personId: string; readonly name: string };
}) {
  const grades = useRead("grades.getStudentGrades", {
    courseId,
    ...(observed === undefined ? {} : { studentId: observed.personId }),
  });
  const [isTrying, setTrying] = useState(false);
  const hasTotal = grades.data?.total != null && grades.data.columns.length > 0;
  return (
    <section className="stack" aria-labelledby="my-grades">
      <div className="row row-apart">
        <h2 id="my-grades">
          {observed === undefined ? text("myGrades.title") : text("myGrades.of", { name: observed.name })}
        </h2>
        {hasTotal && (
          <Button onPress={() => setTrying(!isTrying)}>
            {text(isTrying ? "whatIf.end" : "whatIf.start")}
          </Button>
        )}
      </div>
      <Loaded of={grades}>
        {(data) =>
          data.columns.length === 0 ? (
            <EmptyState icon="grade" title={text("myGrades.none")} hint={text("myGrades.noneText")} />
          ) : isTrying && hasTotal ? (
            <WhatIf grades={data} />
          ) : (
            <Calculation grades={data} hasLinks={observed === undefined} />
          )
        }
      </Loaded>
    </section>
  );
}

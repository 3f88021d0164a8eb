/** What an instructor would otherwise only notice in the grades. */
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { pointsText } from "../../shared/grading/points-text.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import type { TestsProps } from "./tests-frame.tsx";

/** For an autograder, only a trial can tell. Null without one. */
function testPointsOf({ program, trial }: TestsProps["tests"]): number | null {
  const each =
    program?.tests.map(({ points }) => points) ?? trial?.tests.map(({ pointsMax }) => pointsMax ?? 0) ?? [];
  const sum = Math.round(100 * each.reduce((all, points) => all + points, 0)) / 100;
  return Math.max(sum, trial?.score ?? 0) || null;
}

export function Warnings({ assignment, tests }: TestsProps) {
  const { assignmentId, version, pointsMax } = assignment;
  const update = useCommand("assignments.updateAssignment");
  const rubric = useRead("assignments.getRubric", { assignmentId }).data?.rubric;
  const points = testPointsOf(tests);
  return (
    <>
      {assignment.state !== "published" && <Notice>{text("tests.draft")}</Notice>}
      {rubric?.testPoints === 0 && <Notice tone="warm">{text("tests.withRubric")}</Notice>}
      {!rubric && points !== null && points !== pointsMax && (
        <Notice title={text("tests.otherMax", { points: pointsText(points), max: pointsText(pointsMax) })}>
          <p>{text(points < pointsMax ? "tests.belowMax" : "tests.overMax")}</p>
          <ErrorNotice error={update.error} />
          <IfOpen>
            <div>
              <Button
                isPending={update.isPending}
                onPress={() =>
                  void update
                    .run({ assignmentId, version, pointsMax: points, scalesGrades: false })
                    .catch(() => undefined)
                }
              >
                {text("tests.matchPoints", { points: pointsText(points) })}
              </Button>
            </div>
          </IfOpen>
        </Notice>
      )}
    </>
  );
}

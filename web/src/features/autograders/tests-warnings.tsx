/** What an instructor would otherwise only notice in the grades. */
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen, UnlessLimited } from "../../shared/course/if-open.tsx";
import { pointsText } from "../../shared/grading/points-text.ts";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { OutdatedScores } from "./rerun.tsx";
import { testPointsOf } from "./test-points.ts";
import type { TestsProps } from "./tests-frame.tsx";

/** Offers to make room for the tests' points next to the rubric's. */
function RubricWarning({ assignment: { courseId, assignmentId }, tests }: Omit<TestsProps, "path">) {
  const found = useRead("assignments.getRubric", { assignmentId }).data;
  const save = useCommand("assignments.setRubric");
  if (!found?.rubric) return null;
  const { version, proposal } = found;
  const { criteria, pointsMax, testPoints } = found.rubric;
  const points = testPointsOf(tests);
  if (testPoints > 0 && (points === null || points === testPoints)) return null;
  const rubricPoints = pointsMax - testPoints;
  return (
    <Notice tone="warm">
      <p>
        {testPoints === 0
          ? text("tests.withRubric")
          : text("tests.otherShare", { points: pointsText(testPoints) })}
      </p>
      <ErrorNotice error={save.error} />
      <IfOpen>
        <UnlessLimited activityId={assignmentId}>
          {proposal !== null ? (
            <PlaceLink href={places.rubric(courseId, assignmentId)}>{text("tests.reviewRubric")}</PlaceLink>
          ) : points === null ? (
            <p>{text("tests.tryFirst")}</p>
          ) : (
            <>
              <p>{text("tests.addUp", { tests: pointsText(points), rubric: pointsText(rubricPoints) })}</p>
              <div>
                <Button
                  isPending={save.isPending}
                  onPress={() =>
                    void save
                      .run({ assignmentId, version, criteria, takesPoints: true, testPoints: points })
                      .catch(() => undefined)
                  }
                >
                  {text("tests.matchPoints", { points: pointsText(points + rubricPoints) })}
                </Button>
              </div>
            </>
          )}
        </UnlessLimited>
      </IfOpen>
    </Notice>
  );
}

export function Warnings({ assignment, tests }: TestsProps) {
  const { assignmentId, version, pointsMax } = assignment;
  const update = useCommand("assignments.updateAssignment");
  const rubric = useRead("assignments.getRubric", { assignmentId }).data?.rubric;
  const points = testPointsOf(tests);
  return (
    <>
      {assignment.state !== "published" && <Notice>{text("tests.draft")}</Notice>}
      <OutdatedScores assignmentId={assignmentId} />
      <RubricWarning assignment={assignment} tests={tests} />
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

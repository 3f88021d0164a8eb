import { useParams } from "@tanstack/react-router";
import { useRead } from "../../../client/data.ts";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

/** Tells a grader what late work will lose. Late days depend on each student's other work, so the gradebook applies those. */
export function LateCost({ percent }: { readonly percent: number }) {
  const { courseId = "" } = useParams({ strict: false });
  const hasLateDays = (useRead("grades.getGradebook", { courseId }).data?.scheme.lateDays ?? 0) > 0;
  return (
    <p className="soft">
      {text(hasLateDays && percent > 0 ? "grading.lateCostsAtMost" : "grading.lateCosts", { percent })}
    </p>
  );
}

/** The rubric in a grading form. Its descriptions are one click away, so that it fits on a laptop's screen. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import { RubricLevels, type RubricLevelsProps } from "./rubric-levels.tsx";
import "./team-messages.ts";

/** Whether descriptions are shown. The choice applies to the next papers too, until the tab is reloaded. */
let lastChoice = false;

export function GraderRubric(props: Omit<RubricLevelsProps, "grader" | "adviceFor">) {
  const [showsDescriptions, setShows] = useState(lastChoice);
  const hasDescriptions = props.rubric.criteria.some((criterion) =>
    [criterion, ...criterion.levels].some(({ description }) => description !== ""),
  );
  function toggle() {
    lastChoice = !showsDescriptions;
    setShows(lastChoice);
  }
  return (
    <div>
      <div className="row row-apart grade-heading">
        <span className="field-label">{text("rubric.title")}</span>
        {hasDescriptions && (
          <Button look="quiet" onPress={toggle}>
            {text(showsDescriptions ? "level.hideDescriptions" : "level.showDescriptions")}
          </Button>
        )}
      </div>
      <RubricLevels {...props} grader={{ showsDescriptions }} />
    </div>
  );
}

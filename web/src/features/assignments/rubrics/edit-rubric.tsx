/** The rubric editor. Before a change takes effect, it shows whose grades would change. */

import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { CallError } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { forgetDraft, replaceDraft } from "../../../client/drafts.ts";
import { useEditing } from "../../../client/live/editing.ts";
import { UnlessLimited, useIsLimited, useIsOpen } from "../../../shared/course/if-open.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import {
  bestOf,
  type CriterionDraft,
  criteriaOf,
  draftsOf,
  inputOf,
} from "../../../shared/grading/rubric-draft.ts";
import { RubricGrid } from "../../../shared/grading/rubric-grid.tsx";
import { SaveButton, useActivityPage } from "../../../shared/work/page-context.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DraftLine, useKeptState } from "../../../ui/forms/draft.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { testPointsOf } from "../../autograders/test-points.ts";
import { CopyRubricDialog } from "./copy-rubric.tsx";
import { RubricProposal } from "./rubric-proposal.tsx";
import "../../../shared/grading/grading-messages.ts";
import "../../../shared/grading/grading.css";

export function RubricEditor() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const assignment = useRead("assignments.getAssignment", { assignmentId });
  const rubric = useRead("assignments.getRubric", { assignmentId });
  const isLimited = useIsLimited(assignmentId);
  const mayChange = useIsOpen() && !isLimited;
  const [isCopying, setCopying] = useState(false);
  return (
    <div className="stack">
      <div className="row row-apart">
        <p className="soft">{text("rubric.lead")}</p>
        {mayChange && <Button onPress={() => setCopying(true)}>{text("rubric.copyOpen")}</Button>}
      </div>
      <Loaded of={rubric}>
        {(found) => (
          <div className="stack-wide">
            {mayChange && found.proposal !== null && (
              <UnlessLimited>
                <RubricProposal assignmentId={assignmentId} proposal={found.proposal} />
              </UnlessLimited>
            )}
            <Loaded of={assignment}>
              {({ pointsMax }) =>
                !mayChange && found.rubric === null ? (
                  <p className="soft">{text("rubric.none")}</p>
                ) : (
                  <fieldset className="bare" disabled={!mayChange}>
                    <Editor
                      key={found.version}
                      assignmentId={assignmentId}
                      found={found}
                      pointsMax={pointsMax}
                      onStale={() => void rubric.refetch()}
                    />
                  </fieldset>
                )
              }
            </Loaded>
          </div>
        )}
      </Loaded>
      {isCopying && rubric.data !== undefined && (
        <CopyRubricDialog
          courseId={courseId}
          assignmentId={assignmentId}
          version={rubric.data.version}
          onClose={() => setCopying(false)}
        />
      )}
    </div>
  );
}

interface EditorProps {
  readonly assignmentId: string;
  readonly found: ReadOutput<"assignments.getRubric">;
  readonly pointsMax: number;
  readonly onStale: () => void;
}

function Editor({ assignmentId, found, pointsMax, onStale }: EditorProps) {
  const save = useCommand("assignments.setRubric");
  const { onSaved } = useActivityPage();
  const shown = found.proposal ?? found.rubric;
  const draft = `rubric:${assignmentId}`;
  const [criteria, setCriteria, version] = useKeptState<readonly CriterionDraft[]>({
    name: draft,
    version: found.version,
    field: "criteria",
    initial: () => (shown === null ? [] : draftsOf(shown)),
    parse: criteriaOf,
  });
  const [takesPoints, setTakes] = useState(false);
  const best = bestOf(criteria);
  const isTested = useRead("autograders.getTestTerms", { assignmentId }).data?.isTested;
  const tests = useRead("autograders.getTests", { assignmentId }, { enabled: isTested === true }).data;
  // Tests that exist keep their points, so a larger rubric makes the assignment larger.
  const testsWorth = isTested ? shown?.testPoints || (tests && testPointsOf(tests)) || 0 : 0;
  const [choice, setLeavesRest] = useState<boolean | null>(null);
  const leavesRest = choice ?? (shown?.criteria.length ? shown.testPoints > 0 : testsWorth > 0);
  // A proposal can raise the maximum to make room for tests.
  const withTests = shown?.testPoints ? shown.pointsMax : pointsMax;
  const rest =
    criteria.length === 0 ? 0 : testsWorth || Math.max(0, Math.round(100 * (withTests - best)) / 100);
  const testPoints = leavesRest ? rest : 0;
  const total = testPoints > 0 ? Math.round(100 * (best + testPoints)) / 100 : pointsMax;
  useEditing(found.proposal?.state !== "applying");
  const isStale = save.error instanceof CallError && save.error.code === "stale_version";

  function submit() {
    void save
      .run({
        assignmentId,
        version,
        criteria: inputOf(criteria),
        takesPoints: takesPoints || testPoints > 0,
        testPoints,
      })
      .then(({ state }) => {
        forgetDraft(draft);
        toast(text(state === "current" ? "rubric.saved" : "rubric.proposed"));
        onSaved();
      })
      .catch(() => undefined);
  }

  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <DraftLine name={draft} version={found.version} />
      {criteria.length === 0 && <p className="faint">{text("rubric.templatesHint")}</p>}
      <RubricGrid
        criteria={criteria}
        onChange={setCriteria}
        points={testsWorth < pointsMax ? pointsMax - testsWorth : pointsMax}
        hasTests={testsWorth > 0}
      />
      {criteria.length > 0 && (
        <p role="status" className={best === pointsMax ? "soft" : ""}>
          {text("rubric.sum", { best: pointsText(best), max: pointsText(total) })}
        </p>
      )}
      {rest > 0 && (
        <Checkbox isSelected={leavesRest} onChange={setLeavesRest}>
          {text(testsWorth > 0 ? "rubric.addsTests" : "rubric.leavesToTests", { points: pointsText(rest) })}
        </Checkbox>
      )}
      {total !== pointsMax && (
        <Notice>{text("rubric.newTotal", { total: pointsText(total), max: pointsText(pointsMax) })}</Notice>
      )}
      {testPoints > 0 && isTested === false && <Notice>{text("rubric.testsToCome")}</Notice>}
      {criteria.length > 0 && testPoints === 0 && isTested && (
        <Notice tone="warm">{text("rubric.replacesTests")}</Notice>
      )}
      {criteria.length > 0 && best !== pointsMax && testPoints === 0 && (
        <Checkbox isSelected={takesPoints} onChange={setTakes}>
          {text("rubric.takesPoints", { best: pointsText(best) })}
        </Checkbox>
      )}
      {isStale ? (
        <Notice tone="warm" title={text("rubric.stale")}>
          <div>
            <Button
              onPress={() => {
                replaceDraft(draft, {});
                onStale();
              }}
            >
              {text("rubric.reload")}
            </Button>
          </div>
        </Notice>
      ) : (
        <ErrorNotice error={save.error} />
      )}
      <div className="row">
        <SaveButton draft={draft} isPending={save.isPending}>
          {text(criteria.length === 0 ? "rubric.saveNone" : "rubric.save")}
        </SaveButton>
      </div>
    </form>
  );
}

/** How good each prediction model is at this school, with its versions, exports and connections. */

import { Loaded } from "../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../client/data.ts";
import { hasStopped, JobProgress } from "../../shared/job.tsx";
import { SystemPath } from "../../shared/system-path.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge, PageHead, relativeText } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { CandidateCard } from "./approve-version.tsx";
import { CalibrationChart } from "./calibration-chart.tsx";
import { ExportsSection } from "./export-features.tsx";
import { basisOf, countText, decimalText, gradeOf, type Model, pointsText, versionName } from "./figures.ts";
import { DeliveriesSection } from "./list-deliveries.tsx";
import "./messages.ts";
import { GroupFigures, VersionHistory } from "./model-details.tsx";
import "./predictions.css";
import { RollBackButton } from "./roll-back-model.tsx";

export function PredictionsPage() {
  const list = useRead("predictions.listPredictionModels", {});
  return (
    <>
      <PageHead
        title={text("predictions.title")}
        path={<SystemPath />}
        lead={<p className="soft prose">{text("predictions.lead")}</p>}
      />
      <Loaded of={list}>
        {({ models }) => {
          const recommended = models.find(({ comparison }) => comparison?.verdict === "better");
          return (
            <>
              {models.map((model) => (
                <section key={model.model} className="section" aria-labelledby={model.model}>
                  <h2 id={model.model}>{model.title}</h2>
                  <p className="soft prose">{model.description}</p>
                  <ModelCard model={model} />
                  <CandidateCard model={model} isRecommended={model === recommended} />
                  <GroupFigures model={model} />
                  <VersionHistory model={model} />
                </section>
              ))}
              <ExportsSection models={models} />
              <DeliveriesSection />
            </>
          );
        }}
      </Loaded>
    </>
  );
}

function ModelCard({ model }: { readonly model: Model }) {
  const train = useCommand("predictions.trainModel");
  const { quality, comparison, obstacle, job, versions } = model;
  const name = versionName(
    versions.find(({ versionId }) => versionId === model.activeVersionId)?.number ?? null,
  );
  const shadow = versions.find(({ status }) => status === "shadow");
  const refused = versions.find(({ status, isCompatible }) => status === "active" && !isCompatible);
  const minimums = { examplesMin: countText(model.examplesMin), studentsMin: model.studentsMin };
  return (
    <div className="card prediction-summary">
      <div className="stack">
        <div className="row">
          <h3>{text(`predictions.grade.${gradeOf(quality)}`)}</h3>
          <Badge>{text("predictions.inUse", { name })}</Badge>
        </div>
        <QualityText model={model} />
        {obstacle !== null && (
          <p role="status">
            {text(`predictions.obstacle.${obstacle}`, { ...basisOf(model, model), ...minimums })}
          </p>
        )}
        {refused !== undefined && (
          <Notice tone="warm" title={text("predictions.incompatible", { number: refused.number })}>
            <p>{text("predictions.incompatibleHint")}</p>
          </Notice>
        )}
        <DriftNotice drift={model.drift} />
        {job !== null && (
          <JobProgress job={job} label={text("predictions.training", { title: model.title })} />
        )}
        <ErrorNotice error={train.error} />
        <div className="row">
          <Button
            isPending={train.isPending || (job !== null && !hasStopped(job))}
            onPress={() => void train.run({ model: model.model }).catch(() => null)}
          >
            {text("predictions.train")}
          </Button>
          <RollBackButton model={model} />
        </div>
      </div>
      {quality !== null && (
        <CalibrationChart
          series={[
            { name, bins: quality.bins },
            ...(comparison && shadow
              ? [{ name: versionName(shadow.number), bins: comparison.candidate.bins }]
              : []),
          ]}
        />
      )}
    </div>
  );
}

function QualityText({ model }: { readonly model: Model }) {
  const { quality, drift, checkedAt } = model;
  if (quality === null) return <p>{text("predictions.unmeasured", { noun: model.exampleNoun })}</p>;
  const isSteady = drift !== null && !drift.haveInputsShifted && !drift.isMiscalibrated;
  return (
    <>
      <p>
        {quality.auc !== null && text("predictions.ranking", { times: Math.round(100 * quality.auc) })}{" "}
        {text("predictions.gap", { count: Math.round(100 * quality.calibrationError) })}
      </p>
      <p className="soft">
        {text("predictions.basis", basisOf(model, quality))} {isSteady && text("predictions.drift.none")}{" "}
        {checkedAt !== null && text("predictions.checked", { when: relativeText(checkedAt) })}
      </p>
    </>
  );
}

function DriftNotice({ drift }: Pick<Model, "drift">) {
  if (drift === null || !(drift.haveInputsShifted || drift.isMiscalibrated)) return null;
  return (
    <Notice tone={drift.isMiscalibrated ? "warm" : "accent"} title={text("predictions.drift.title")}>
      <p>
        {drift.haveInputsShifted &&
          text("predictions.drift.inputs", {
            feature: drift.feature.replaceAll("_", " "),
            psi: decimalText(drift.psi, 2),
          })}{" "}
        {drift.isMiscalibrated &&
          text("predictions.drift.calibration", { points: pointsText(drift.calibrationError) })}{" "}
        {text("predictions.drift.next")}
      </p>
    </Notice>
  );
}

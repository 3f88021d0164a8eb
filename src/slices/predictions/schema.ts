/** The nouns and limits of the predictions slice. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";

/** Nothing is trained on fewer students, and smaller groups are left out of exports and of figures by group. */
export const groupSizeMin = 10;
/** With more examples, a random sample of the students is used. A check then needs about 250 MB. */
export const examplesMax = 200_000;
/** Figures from fewer examples are mostly noise. */
export const measuredExamplesMin = 200;
/** How many versions of each model are kept. The active version is never deleted. */
export const versionsKeptMax = 24;
export const parametersBytesMax = 500_000;
export const trainingIntervalMs = 30 * dayMs;

export const modelField = z
  .string()
  .min(1)
  .max(64)
  .meta({ description: "The name of the model, as in `listPredictionModels`." });
export const versionIdField = z.string().min(1).max(64).meta({ description: "The id of the version." });
export const instantField = z.int().meta({ description: "In milliseconds UTC." });

const aucField = z.number().nullable().meta({
  description: "How often it ranks two cases correctly: 0.5 is guessing. Null unless both outcomes occur.",
});

const GroupQuality = z
  .object({
    attribute: z.string(),
    value: z.string(),
    studentCount: z.int(),
    auc: aucField,
    calibrationError: z.number(),
    recall: z.number().nullable().meta({ description: "The share of cases with outcome 1 that it found." }),
  })
  .meta({ id: "GroupQuality" });

export const ForecastQuality = z
  .object({
    exampleCount: z.int(),
    studentCount: z.int(),
    auc: aucField,
    logLoss: z.number(),
    calibrationError: z.number().meta({ description: "The mean gap between forecast and outcome, 0 to 1." }),
    bins: z.array(
      z.object({ forecast: z.number(), observed: z.number(), count: z.int() }).meta({ id: "CalibrationBin" }),
    ),
    groups: z.array(GroupQuality).meta({ description: `Only groups of ${groupSizeMin} students or more.` }),
  })
  .meta({ id: "ForecastQuality" });
export type ForecastQuality = z.output<typeof ForecastQuality>;

/** A version and the one that was in use, on the same examples. */
export const ModelComparison = z
  .object({
    testedOn: z.enum(["students", "latest", "shadow"]).meta({
      id: "ModelTestKind",
      description:
        "Held-out students, the held-out latest examples, or what has happened since the training.",
    }),
    verdict: z.enum(["better", "similar", "worse"]).meta({ id: "ModelVerdict" }),
    candidate: ForecastQuality,
    baseline: ForecastQuality,
    baselineNumber: z.int().nullable().meta({ description: "Null for the shipped parameters." }),
  })
  .meta({ id: "ModelComparison" });
export type ModelComparison = z.output<typeof ModelComparison>;

export const ModelDrift = z
  .object({
    psi: z.number().meta({ description: "The population stability index of the feature that moved most." }),
    feature: z.string(),
    calibrationError: z.number(),
    haveInputsShifted: z.boolean(),
    isMiscalibrated: z.boolean(),
  })
  .meta({
    id: "ModelDrift",
    description: "The last 30 days, compared with the training or the time before.",
  });
export type ModelDrift = z.output<typeof ModelDrift>;

export const versionStatusField = z
  .enum(["shadow", "active", "retired", "rejected", "superseded"])
  .meta({ id: "PredictionVersionStatus" });
export type VersionStatus = z.output<typeof versionStatusField>;

export const trainingReasonField = z.enum(["monthly", "drift", "requested"]).meta({ id: "TrainingReason" });
export type TrainingReason = z.output<typeof trainingReasonField>;

export const obstacleField = z.enum(["few_examples", "few_students", "one_sided", "same_data"]).meta({
  id: "TrainingObstacle",
  description: "Why nothing can be trained now. `one_sided`: nearly all examples have the same outcome.",
});
export type TrainingObstacle = z.output<typeof obstacleField>;

export const exportKindField = z.enum(["research", "training"]).meta({
  id: "FeatureExportKind",
  description: "`research`: only students who consented. `training`: everyone that the school trains on.",
});
export type ExportKind = z.output<typeof exportKindField>;

/** The settings under "More options", with common choices as defaults. */
import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import type { Assignment } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { assignToIn } from "../../../shared/assign/assign-to.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../../shared/dates/course-time.ts";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { type MessageKey, text } from "../../../ui/text.ts";

export interface SettingsFieldsProps {
  readonly courseId: string;
  readonly timeZone: string;
  readonly assignment: Assignment | undefined;
}

const kinds = [
  "pdf",
  "document",
  "text",
  "png",
  "jpeg",
  "gif",
  "webp",
  "zip",
  "epub",
  "audio",
  "video",
] as const;
const latePolicies = ["none", "per_day", "fixed"] as const;
const resubmissions = ["until_graded", "after_release"] as const;
const withdrawals = ["until_graded", "until_due", "never"] as const;
const megabyte = 1024 ** 2;
const fileBytesMax = 2 * 1024 ** 3;
/** The value for "each student", because an option needs one. */
const alone = "alone";

export function SettingsFields({ courseId, timeZone, assignment }: SettingsFieldsProps) {
  const sets = useRead("courses.listGroupSets", { courseId });
  const [latePolicy, setLatePolicy] = useState(assignment?.latePolicy ?? "none");
  const [resubmission, setResubmission] = useState(assignment?.resubmission ?? "until_graded");
  const [withdrawal, setWithdrawal] = useState(assignment?.withdrawal ?? "until_graded");
  const [groupSetId, setGroupSetId] = useState(assignment?.groupSetId ?? alone);
  const dateField = (name: "availableFrom" | "untilAt", label: string, hint: string) => (
    <CourseDateField
      name={name}
      label={label}
      hint={hint}
      at={assignment?.[name] ?? null}
      timeZone={timeZone}
    />
  );
  return (
    <>
      <fieldset className="setting-section">
        <legend>{text("assignments.section.when")}</legend>
        <div className="setting-pair">
          {dateField("availableFrom", text("assignments.from"), text("assignments.fromHint"))}
          {dateField("untilAt", text("assignments.until"), text("assignments.untilHint"))}
        </div>
      </fieldset>
      <fieldset className="setting-section">
        <legend>{text("assignments.section.how")}</legend>
        <Checkbox name="acceptsText" defaultSelected={assignment?.acceptsText ?? true}>
          {text("assignments.acceptsText")}
        </Checkbox>
        <NumberField
          label={text("assignments.filesMax")}
          hint={text("assignments.filesMaxHint")}
          name="filesMax"
          min={0}
          max={20}
          defaultValue={String(assignment?.filesMax ?? 5)}
          isRequired
        />
        <NumberField
          label={text("assignments.fileSize")}
          name="fileMegabytes"
          min={1}
          max={2048}
          defaultValue={String(
            Math.max(1, Math.round((assignment?.fileBytesMax ?? fileBytesMax) / megabyte)),
          )}
          isRequired
        />
        <fieldset className="setting-section">
          <legend>{text("assignments.kinds")}</legend>
          <p className="faint">{text("assignments.kindsHint")}</p>
          <div className="row">
            {kinds.map((kind) => (
              <Checkbox
                key={kind}
                name={`kind.${kind}`}
                defaultSelected={assignment?.acceptedKinds.includes(kind) ?? false}
              >
                {text(`assignments.kind.${kind}`)}
              </Checkbox>
            ))}
          </div>
        </fieldset>
        <TextField
          label={text("assignments.endings")}
          hint={text("assignments.endingsHint")}
          name="acceptedEndings"
          defaultValue={assignment?.acceptedEndings.join(", ") ?? ""}
        />
      </fieldset>
      <fieldset className="setting-section">
        <legend>{text("assignments.section.late")}</legend>
        <Select
          label={text("assignments.latePolicy")}
          name="latePolicy"
          value={latePolicy}
          onChange={setLatePolicy}
          options={latePolicies.map((value) => ({ value, label: text(`assignments.late.${value}`) }))}
        />
        {latePolicy !== "none" && (
          <div className="setting-pair">
            <NumberField
              label={text("assignments.latePercent")}
              name="latePercent"
              min={1}
              max={100}
              defaultValue={String(assignment?.latePercent || 10)}
              isRequired
            />
            {latePolicy === "per_day" && (
              <NumberField
                label={text("assignments.lateFloor")}
                name="lateFloorPercent"
                min={0}
                max={100}
                defaultValue={String(assignment?.lateFloorPercent ?? 0)}
                isRequired
              />
            )}
          </div>
        )}
        <div className="setting-pair">
          <NumberField
            label={text("assignments.attemptsMax")}
            hint={text("unlimited")}
            name="attemptsMax"
            min={1}
            defaultValue={String(assignment?.attemptsMax ?? "")}
          />
          <Select
            label={text("assignments.resubmission")}
            name="resubmission"
            value={resubmission}
            onChange={setResubmission}
            options={resubmissions.map((value) => ({
              value,
              label: text(`assignments.resubmission.${value}`),
            }))}
          />
          <Select
            label={text("assignments.withdrawal")}
            name="withdrawal"
            value={withdrawal}
            onChange={setWithdrawal}
            options={withdrawals.map((value) => ({
              value,
              label: text(`assignments.withdrawal.${value}`),
            }))}
          />
        </div>
      </fieldset>
      <fieldset className="setting-section">
        <legend>{text("assignments.section.who")}</legend>
        <Select
          label={text("assignments.groupSet")}
          name="groupSetId"
          value={groupSetId}
          onChange={setGroupSetId}
          options={[
            { value: alone, label: text("assignments.alone") },
            ...(sets.data?.items ?? []).map(({ groupSetId: value, name }) => ({
              value,
              label: text("assignments.groupsOf", { name }),
            })),
          ]}
        />
        <Checkbox name="isAnonymous" defaultSelected={assignment?.isAnonymous ?? false}>
          {text("assignments.anonymous")}
        </Checkbox>
      </fieldset>
    </>
  );
}

type Fields = Readonly<Record<string, string>>;

/** What each setting is called in the form. */
export const settingLabels = {
  assignTo: "assign.title",
  title: "title",
  instructions: "assignments.instructions",
  pointsMax: "assignments.points",
  availableFrom: "assignments.from",
  dueAt: "assignments.due",
  untilAt: "assignments.until",
  acceptsText: "assignments.acceptsText",
  filesMax: "assignments.filesMax",
  fileBytesMax: "assignments.fileSize",
  acceptedKinds: "assignments.kinds",
  acceptedEndings: "assignments.endings",
  latePolicy: "assignments.latePolicy",
  latePercent: "assignments.latePercent",
  lateFloorPercent: "assignments.lateFloor",
  attemptsMax: "assignments.attemptsMax",
  resubmission: "assignments.resubmission",
  withdrawal: "assignments.withdrawal",
  groupSetId: "assignments.groupSet",
  isAnonymous: "assignments.anonymous",
} satisfies Record<keyof ReturnType<typeof settingsSaid>, MessageKey>;

/** Turns the form's fields into the operation's input. */
export function settingsSaid(fields: Fields, timeZone: string, assignment: Assignment | undefined) {
  const dateOf = (name: "availableFrom" | "dueAt" | "untilAt") =>
    instantOf(fields[name] ?? "", timeZone, assignment?.[name] ?? null);
  const choiceOf = <Value extends string>(name: string, values: readonly Value[], otherwise: Value) =>
    values.find((value) => value === fields[name]) ?? otherwise;
  const { groupSetId = alone } = fields;
  return {
    ...assignToIn(fields),
    title: fields.title ?? "",
    instructions: fields.instructions ?? "",
    pointsMax: numberIn(fields.pointsMax ?? ""),
    availableFrom: dateOf("availableFrom"),
    dueAt: dateOf("dueAt"),
    untilAt: dateOf("untilAt"),
    acceptsText: fields.acceptsText !== undefined,
    filesMax: numberIn(fields.filesMax ?? ""),
    fileBytesMax: numberIn(fields.fileMegabytes ?? "") * megabyte,
    acceptedKinds: kinds.filter((kind) => fields[`kind.${kind}`] !== undefined),
    acceptedEndings: (fields.acceptedEndings ?? "")
      .split(/[\s,;]+/)
      .map((ending) => ending.replace(/^\./, "").toLowerCase())
      .filter((ending) => ending !== ""),
    latePolicy: choiceOf("latePolicy", latePolicies, "none"),
    latePercent: numberIn(fields.latePercent ?? "0"),
    lateFloorPercent: numberIn(fields.lateFloorPercent ?? "0"),
    attemptsMax: fields.attemptsMax ? numberIn(fields.attemptsMax) : null,
    resubmission: choiceOf("resubmission", resubmissions, "until_graded"),
    withdrawal: choiceOf("withdrawal", withdrawals, "until_graded"),
    groupSetId: groupSetId === alone ? null : groupSetId,
    isAnonymous: fields.isAnonymous !== undefined,
  };
}

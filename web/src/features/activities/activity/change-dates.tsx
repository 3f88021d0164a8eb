/** Changes many dates on one page, such as after a canceled week. Nothing changes until people save. */

import { useState } from "react";
import { batchesOf } from "../../../../../src/base/batches.ts";
import { numberIn } from "../../../../../src/shared/text/typed-number.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { CallError, read } from "../../../client/client.ts";
import type { Activity, Course } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { useActivities } from "../../../shared/course/use-activities.ts";
import { daysLater, shiftDates } from "../../../shared/dates/course-time.ts";
import { DateInput } from "../../../shared/dates/date-input.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { Draft, textRows, useKeptState } from "../../../ui/forms/draft.tsx";
import { besideFields } from "../../../ui/forms/field-errors.ts";
import { Form } from "../../../ui/forms/form.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { timeZoneText } from "../../../ui/time-zone-text.ts";
import { toast } from "../../../ui/toast.tsx";
import { kindText } from "./activity-facts.tsx";
import "../staff-messages.ts";

type DateName = Activity["can"]["dates"][number];

interface Change extends Partial<Pick<Activity, DateName>> {
  readonly activityId: string;
  /** The version that people saw, so that saving never overwrites a colleague's dates. */
  readonly version: number;
  /** How far the dates of sections and single students move. */
  readonly sectionDays: number;
}

const changesMax = limitOf("activities.changeDates", "changes.length");
/** Ten years. More is a typo. */
const shiftMax = 3_660;

export function ChangeDatesPage() {
  const { courseId, timeZone } = useCourse();
  return (
    <section className="section" aria-labelledby="dates">
      <h2 id="dates">{labelOf("course.changeDates")}</h2>
      <p className="soft prose">{text("workDates.lead", { zone: timeZoneText(timeZone) })}</p>
      <Loaded of={useActivities(courseId)}>
        {(all) => {
          const dated = all.filter(({ can }) => can.dates.length > 0);
          if (dated.length === 0) return <EmptyState icon="calendar" title={text("workDates.none")} />;
          return <DatesForm key={courseId} activities={dated} />;
        }}
      </Loaded>
    </section>
  );
}

function DatesForm({ activities }: { readonly activities: readonly Activity[] }) {
  const course = useCourse();
  const { courseId, timeZone } = course;
  const draft = `work-dates:${courseId}`;
  const change = useCommand("activities.changeDates");
  const [kept, setChanges] = useKeptState<readonly Change[]>({
    name: draft,
    field: "changes",
    initial: [],
    parse: textRows<Change>(["activityId"]),
  });
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [days, setDays] = useState("7");
  const changeOf = ({ activityId }: Activity) => kept.find((each) => each.activityId === activityId);
  const datesOf = (activity: Activity) => ({ sectionDays: 0, ...activity, ...changeOf(activity) });
  const isChanged = (activity: Activity) =>
    datesOf(activity).sectionDays !== 0 ||
    activity.can.dates.some((name) => datesOf(activity)[name] !== activity[name]);
  const changes = activities.filter(isChanged).flatMap((activity) => changeOf(activity) ?? []);

  function edit(
    edited: readonly Activity[],
    dateOf: (at: number | null, name: DateName) => number | null,
    shifted = 0,
  ) {
    const next = edited.map((activity): Change => {
      const { activityId, version, sectionDays, assignedDates, ...now } = datesOf(activity);
      return {
        activityId,
        version,
        sectionDays: assignedDates.length > 0 ? sectionDays + shifted : 0,
        ...Object.fromEntries(activity.can.dates.map((name) => [name, dateOf(now[name], name)])),
      };
    });
    const isEdited = (id: string) => edited.some(({ activityId }) => activityId === id);
    setChanges([...changes.filter(({ activityId }) => !isEdited(activityId)), ...next]);
  }

  const shiftButton = (direction: "earlier" | "later", count: number) => (
    <Button
      isDisabled={selected.length === 0 || !Number.isInteger(count) || Math.abs(count) > shiftMax}
      onPress={() =>
        edit(
          activities.filter(({ activityId }) => selected.includes(activityId)),
          (at) => daysLater(at, count, timeZone),
          count,
        )
      }
    >
      {text(`workDates.${direction}`)}
    </Button>
  );

  async function save() {
    const inputs = await Promise.all(changes.map((each) => inputOf(course, each)));
    for (const batch of batchesOf(inputs, changesMax))
      await change.run({ courseId, changes: [...batch] }).catch((error: unknown) => {
        throw atItsDate(error, batch);
      });
    setChanges([]);
    toast(text("workDates.saved"));
  }

  return (
    <Form draft={draft} onSubmit={save}>
      {({ isPending }) => (
        // The changes are kept as a whole, not field by field.
        <Draft name={null}>
          <fieldset className="bare stack" disabled={!isOpen(course)}>
            <div className="work-bar work-shift">
              <Checkbox
                isSelected={selected.length >= activities.length}
                onChange={(isOn) => setSelected(isOn ? activities.map(({ activityId }) => activityId) : [])}
              >
                {text("workDates.selectAll")}
              </Checkbox>
              <NumberField
                label={text("workDates.days")}
                max={shiftMax}
                value={days}
                onChange={setDays}
                isKept={false}
                isRequired
              />
              {shiftButton("earlier", -numberIn(days))}
              {shiftButton("later", numberIn(days))}
            </div>
            <ul className="list">
              {activities.map((activity) => (
                <DatesRow
                  key={activity.activityId}
                  activity={datesOf(activity)}
                  isChanged={isChanged(activity)}
                  isSelected={selected.includes(activity.activityId)}
                  onSelect={(isOn) =>
                    setSelected(
                      isOn
                        ? [...selected, activity.activityId]
                        : selected.filter((id) => id !== activity.activityId),
                    )
                  }
                  onChange={(changed, to) => edit([activity], (at, name) => (name === changed ? to : at))}
                />
              ))}
            </ul>
            <div className="save-bar row">
              <Button type="submit" look="primary" isPending={isPending} isDisabled={changes.length === 0}>
                {text("workDates.save")}
              </Button>
              {changes.length > 0 && (
                <Button onPress={() => setChanges([])}>{text("workDates.discard")}</Button>
              )}
              <span className="soft" role="status">
                {changes.length > 0 && text("workDates.unsaved", { count: changes.length })}
              </span>
            </div>
          </fieldset>
        </Draft>
      )}
    </Form>
  );
}

const fieldOf = (activityId: string, name: string) => `${activityId}:${name}`;

/** The server names a date by its place among the changes that were sent, and the page by its activity. */
function atItsDate(error: unknown, sent: readonly Pick<Change, "activityId">[]): unknown {
  if (!(error instanceof CallError)) return error;
  const [, at, name] = error.problems[0]?.field.split(".") ?? [];
  const refused = sent[Number(at)];
  if (refused === undefined || name === undefined || !(name in refused) || name === "assignTo") return error;
  return besideFields(error, [], { [error.code]: fieldOf(refused.activityId, name) });
}

async function inputOf({ courseId, timeZone }: Course, { sectionDays, ...change }: Change) {
  if (sectionDays === 0) return change;
  const saved = await read("courses.getAssignTo", { courseId, activityId: change.activityId });
  const assignees = saved.assignees.map(({ name: _, ...each }) => shiftDates(each, sectionDays, timeZone));
  return { ...change, assignTo: { everyoneElse: saved.everyoneElse, assignees } };
}

interface DatesRowProps {
  readonly activity: Activity & Pick<Change, "sectionDays">;
  readonly isChanged: boolean;
  readonly isSelected: boolean;
  readonly onSelect: (isSelected: boolean) => void;
  readonly onChange: (name: DateName, at: number | null) => void;
}

function DatesRow({ activity, isChanged, isSelected, onSelect, onChange }: DatesRowProps) {
  const { title, timeZone, can, assignedDates, sectionDays } = activity;
  return (
    <li>
      <fieldset className="bare work-dates" aria-label={title}>
        <div>
          <Checkbox isSelected={isSelected} onChange={onSelect}>
            <span className="item-title">{title}</span>
          </Checkbox>
          <p className="faint">
            {kindText(activity)} {isChanged && <Badge tone="accent">{text("workDates.changed")}</Badge>}
          </p>
          {assignedDates.length > 0 && (
            <p className="faint">
              {sectionDays === 0
                ? text("workDates.sections")
                : text(sectionDays > 0 ? "workDates.sectionsLater" : "workDates.sectionsEarlier", {
                    count: Math.abs(sectionDays),
                  })}
            </p>
          )}
        </div>
        {can.dates.map((name) => (
          <div key={name} data-date={name}>
            <DateInput
              name={fieldOf(activity.activityId, name)}
              label={text(`work.date.${name}`)}
              at={activity[name]}
              day={name === "opensAt" ? "start" : "end"}
              timeZone={timeZone}
              onChange={(at) => onChange(name, at)}
            />
          </div>
        ))}
      </fieldset>
    </li>
  );
}

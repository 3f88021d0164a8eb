/** "Prepare for the exam": its day and modules, and the plan that follows. */

import { useState } from "react";
import { runCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { keptText, useKeptState } from "../../../ui/forms/draft.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { locale, text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { type Study, taskTitle } from "./tasks.ts";

type Plan = NonNullable<Study["plan"]>;

/** `2027-01-31`, where the student is. */
const dayOf = (at: number) => new Date(at).toLocaleDateString("sv");
/** Formats noon of the day, so that a daylight saving change before the exam can't shift the date. */
const dayName = (startsAt: number) =>
  new Intl.DateTimeFormat(locale, { weekday: "long", day: "numeric", month: "short" }).format(
    startsAt + 12 * 3_600_000,
  );

export function ExamDialog({
  study: { modules, plan },
  onClose,
}: {
  readonly study: Study;
  readonly onClose: () => void;
}) {
  const { courseId } = useCourse();
  const draft = `exam-plan:${courseId}`;
  const [day, setDay] = useKeptState({
    name: draft,
    field: "day",
    initial: plan === null ? "" : dayOf(plan.examAt),
    parse: keptText,
  });
  const [moduleIds, setModuleIds] = useState(plan?.moduleIds ?? modules.map(({ moduleId }) => moduleId));
  const save = () =>
    runCommand("practice.setExam", {
      courseId,
      exam: { examAt: new Date(`${day}T00:00`).getTime(), moduleIds },
    });
  return (
    <FormDialog
      title={text("study.prepare")}
      draft={draft}
      submitLabel={text("study.makePlan")}
      canSubmit={day !== "" && moduleIds.length > 0}
      onSubmit={save}
      onClose={onClose}
    >
      <label className="field">
        <span className="field-label">{text("study.examDay")}</span>
        <input
          className="input"
          type="date"
          required
          min={dayOf(Date.now())}
          value={day}
          onChange={({ target }) => setDay(target.value)}
        />
      </label>
      {modules.length > 1 && (
        <fieldset className="bare">
          <legend className="field-label">{text("study.examModules")}</legend>
          {modules.map(({ moduleId, title }) => (
            <Checkbox
              key={moduleId}
              isSelected={moduleIds.includes(moduleId)}
              onChange={(is) =>
                setModuleIds(is ? [...moduleIds, moduleId] : moduleIds.filter((id) => id !== moduleId))
              }
            >
              {title || text("skills.general")}
            </Checkbox>
          ))}
        </fieldset>
      )}
      <p className="field-hint">{text("study.planHint")}</p>
    </FormDialog>
  );
}

export function ExamPlan({
  plan: { examAt, moduleIds, days },
  onChange,
}: {
  readonly plan: Plan;
  readonly onChange: () => void;
}) {
  const { courseId } = useCourse();
  const [today, ...later] = days;
  const setExam = (exam: Pick<Plan, "examAt" | "moduleIds"> | null) =>
    runCommand("practice.setExam", { courseId, exam });
  const fail = (error: unknown) => toast(reasonOf(error));
  const remove = () =>
    setExam(null).then(
      () => toast(text("study.planRemoved"), () => void setExam({ examAt, moduleIds }).catch(fail)),
      fail,
    );
  return (
    <section className="card stack" aria-labelledby="plan">
      <div className="row study-plan-head">
        <h2 id="plan" className="grow">
          {text("study.examOn", { day: dayName(examAt) })}
        </h2>
        <Menu
          label={text("study.planActions")}
          actions={[
            { id: "change", label: text("study.changePlan"), run: onChange },
            { id: "remove", label: text("study.removePlan"), run: () => void remove() },
          ]}
        />
      </div>
      {today && <Day name={text("study.today")} tasks={today.tasks} />}
      {later.length > 0 && (
        <details className="study-later">
          <summary>{text("study.laterDays", { count: later.length })}</summary>
          <div className="stack">
            {later.map(({ startsAt, tasks }) => (
              <Day key={startsAt} name={dayName(startsAt)} tasks={tasks} />
            ))}
          </div>
        </details>
      )}
    </section>
  );
}

function Day({ name, tasks }: { readonly name: string; readonly tasks: Plan["days"][number]["tasks"] }) {
  const minutes = tasks.reduce((sum, task) => sum + task.minutes, 0);
  return (
    <div className="stack-tight">
      <h3 className="study-module">
        {minutes === 0 ? name : text("study.dayMinutes", { day: name, minutes })}
      </h3>
      {tasks.length === 0 && <p className="soft">{text("study.freeDay")}</p>}
      {tasks.map((task) => (
        <p key={task.path} className="row row-apart">
          <PlaceLink href={task.path}>
            <bdi>{taskTitle(task)}</bdi>
          </PlaceLink>
          {task.isDone && <Badge tone="good">{text("practice.done")}</Badge>}
        </p>
      ))}
    </div>
  );
}

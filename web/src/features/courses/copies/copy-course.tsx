/** Copies a course: choose what to copy, check the new dates, then follow the progress. */
import { Link, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { numberIn } from "../../../../../src/shared/text/typed-number.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { CommandInput, Course, ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { copyChoices } from "../../../shared/features.ts";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, limitOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { labelOf, locale, type MessageKey, text } from "../../../ui/text.ts";
import "../course-pages.css";
import "../settings-messages.ts";

const form = formFor("courses.copyCourse", ["title", "code", "term", "shiftDays"]);

type Choice = NonNullable<CommandInput<"courses.copyCourse">["choices"]>[number];
type Preview = ReadOutput<"courses.previewCourseCopy">;
const allChoices = copyChoices.map(({ name }) => name);
const defaultChoices = copyChoices.filter(({ isDefault }) => isDefault).map(({ name }) => name);

export function CopyCoursePage() {
  const { courseId = "" } = useParams({ strict: false });
  const { copy } = useSearch({ strict: false });
  const course = useRead("courses.getCourse", { courseId });
  return (
    <Loaded of={course}>
      {(data) => (
        <>
          <Head course={data} />
          {copy === undefined ? <Wizard course={data} /> : <Progress copyId={copy} courseId={courseId} />}
        </>
      )}
    </Loaded>
  );
}

function Head({ course: { courseId, code, title } }: { readonly course: Course }) {
  return (
    <PageHead
      title={text("copy.title")}
      path={
        <p className="row soft">
          <Link to="/courses/$courseId/settings" params={{ courseId }}>
            {code} {title}
          </Link>
        </p>
      }
    />
  );
}

function Wizard({ course }: { readonly course: Course }) {
  const { courseId } = course;
  const navigate = useNavigate();
  const [choices, setChoices] = useState<readonly Choice[]>(defaultChoices);
  const [days, setDays] = useState("364");
  const [keepWeekdays, setKeepWeekdays] = useState(true);
  const typedDays = numberIn(days);
  const shiftDays =
    Number.isInteger(typedDays) && Math.abs(typedDays) <= limitOf("courses.copyCourse", "shiftDays")
      ? typedDays
      : 0;
  const plan = { courseId, choices: [...choices], shiftDays, keepWeekdays };
  const preview = useRead("courses.previewCourseCopy", plan);

  return (
    <Form
      form={form}
      draft={`copy-course:${courseId}`}
      given={plan}
      onDone={({ copyId }) =>
        navigate({
          to: "/courses/$courseId/copy",
          params: { courseId },
          search: { copy: copyId },
          replace: true,
        })
      }
    >
      {({ isPending }) => (
        <>
          <section className="section copy-form" aria-labelledby="new">
            <h2 id="new">{text("copy.new")}</h2>
            <TextField {...form.field("title")} label={text("title")} defaultValue={course.title} />
            <div className="field-row">
              <TextField {...form.field("code")} label={text("courses.code")} defaultValue={course.code} />
              <TextField
                {...form.field("term")}
                label={text("courses.term")}
                hint={text("courses.termHint")}
              />
            </div>
          </section>
          <section className="section copy-form" aria-labelledby="what">
            <h2 id="what">{text("copy.what")}</h2>
            <div className="stack-tight">
              {allChoices.map((choice) => (
                <Checkbox
                  key={choice}
                  value={choice}
                  isSelected={choices.includes(choice)}
                  onChange={(isChosen) =>
                    setChoices((before) =>
                      allChoices.filter((each) => (each === choice ? isChosen : before.includes(each))),
                    )
                  }
                >
                  {choiceText(choice, preview.data)}
                </Checkbox>
              ))}
            </div>
            <p className="soft prose">{text("copy.never")}</p>
          </section>
          <section className="section" aria-labelledby="dates">
            <h2 id="dates">{text("copy.dates")}</h2>
            <div className="copy-form stack">
              <NumberField
                {...form.field("shiftDays")}
                label={text("copy.shiftDays")}
                hint={text("copy.shiftHint")}
                value={days}
                onChange={setDays}
              />
              <Checkbox isSelected={keepWeekdays} onChange={setKeepWeekdays}>
                {text("copy.keepWeekdays")}
              </Checkbox>
            </div>
            <Loaded of={preview}>{(data) => <Dates preview={data} />}</Loaded>
          </section>
          {preview.data !== undefined && <Notes notes={preview.data.notes} />}
          <div className="row">
            <Button type="submit" look="primary" isPending={isPending}>
              {text("copy.title")}
            </Button>
            <Link to="/courses/$courseId/settings" params={{ courseId }} className="button" data-look="plain">
              {text("cancel")}
            </Link>
          </div>
        </>
      )}
    </Form>
  );
}

function choiceText(choice: Choice, preview: Preview | undefined): string {
  const label = labelOf(`copy.${choice}`);
  const count = preview?.counts.find((each) => each.choice === choice)?.items;
  return count === undefined ? label : text("copy.withCount", { label, count });
}

function Dates({ preview }: { readonly preview: Preview }) {
  const { dates, datesTotal, shiftDays, timeZone } = preview;
  if (datesTotal === 0) return <p className="soft">{text("copy.noDates")}</p>;
  const shown = dates.map((date, index) => ({ ...date, key: `${index} ${date.title} ${date.field}` }));
  return (
    <div className="stack">
      <p className="soft prose">
        {text("copy.shifted", { count: shiftDays })} {text("copy.clock", { zone: timeZone })}
      </p>
      <Table
        caption={text("copy.preview")}
        rows={shown}
        keyOf={({ key }) => key}
        columns={[
          { title: text("copy.column.what"), cell: ({ title }) => title, isLead: true },
          { title: text("copy.column.field"), cell: ({ field }) => text(fieldKey(field)) },
          { title: text("copy.column.now"), cell: ({ at }) => wallText(at, timeZone) },
          { title: text("copy.column.then"), cell: ({ newAt }) => wallText(newAt, timeZone) },
        ]}
      />
      {datesTotal > dates.length && (
        <p className="soft">{text("copy.moreDates", { count: datesTotal - dates.length })}</p>
      )}
    </div>
  );
}

const fields = new Set([
  "publish_at",
  "available_from",
  "due_at",
  "until_at",
  "available_until",
  "starts_at",
  "ends_at",
  "sign_up_until",
]);
function fieldKey(field: string): MessageKey {
  return fields.has(field) ? (`copy.field.${field}` as MessageKey) : "copy.field.other";
}

/** What will be different in the copy, one line per kind. */
function Notes({ notes }: { readonly notes: Preview["notes"] }) {
  if (notes.length === 0) return null;
  const byKind = [...Map.groupBy(notes, ({ kind }) => kind)];
  return (
    <Notice title={text("copy.notes")}>
      <ul className="stack-tight">
        {byKind.map(([kind, ofKind]) => (
          <li key={kind}>
            {labelOf(`copy.note.${kind}`, {
              titles: new Intl.ListFormat(locale).format(ofKind.map(({ title }) => title)),
            })}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

/** Formats an instant in the course's time zone. */
function wallText(at: number, timeZone: string): string {
  return new Intl.DateTimeFormat(locale, {
    weekday: "short",
    day: "numeric",
    month: "short",
    year: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZone,
  }).format(at);
}

function Progress({ copyId, courseId }: { readonly copyId: string; readonly courseId: string }) {
  const copy = useRead("courses.getCourseCopy", { copyId });
  return (
    <Loaded of={copy}>
      {({ state, job, course, reason, notes }) => {
        if (state === "done" && course !== null)
          return (
            <div className="stack">
              <Notice tone="good" title={text("copy.doneTitle")}>
                <p>{text("copy.doneHint")}</p>
                <div>
                  <Link
                    to="/courses/$courseId"
                    params={{ courseId: course.courseId }}
                    className="button"
                    data-look="primary"
                  >
                    {text("copy.open")}
                  </Link>
                </div>
              </Notice>
              <Notes notes={notes} />
            </div>
          );
        if (state === "failed")
          return (
            <Notice tone="danger" title={text("copy.failedTitle")}>
              <p>{reason}</p>
              <div>
                <PlaceLink href={`/courses/${courseId}/copy`} look="plain">
                  {text("retry")}
                </PlaceLink>
              </div>
            </Notice>
          );
        return (
          <div className="stack prose">
            <JobProgress job={job} label={text("copy.under", { title: course?.title ?? "" })} />
            {!hasStopped(job) && <p className="soft">{text("copy.running")}</p>}
          </div>
        );
      }}
    </Loaded>
  );
}

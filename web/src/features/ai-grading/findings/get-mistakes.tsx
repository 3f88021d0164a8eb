/** Recurring mistakes with quotes and materials. Each can become feedback or a draft lesson. */

import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { refresh, useCommand, useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { FormDialogButton } from "../../../shared/form-dialog.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Badge, dateTimeText, EmptyState } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { StartStep } from "../task/start-step.tsx";
import { answerPath, inBatches, seenOf, type Task } from "../task/task.ts";
import { TaskFrame } from "../task/task-frame.tsx";

const lessonForm = formFor("materials.createPage", ["title"], { explanation: "text" });
const feedbackForm = formFor("ai-grading.addFeedback", ["text"]);

type Mistake = ReadOutput<"ai-grading.getMistakes">["mistakes"][number];

interface MistakeProps {
  readonly task: Task;
  readonly mistake: Mistake;
  /** For the names of drafts. */
  readonly id: string;
  /** The starting point of texts for students. It never quotes a student, because we couldn't erase their words from those texts. */
  readonly wording: Pick<Mistake, "title" | "description">;
}

const quotesShown = 3;
const noWording = { title: "", description: "" };
const nameOf = ({ title, heading }: Mistake["materials"][number]) =>
  heading === "" || heading === title ? title : `${title} › ${heading}`;
const linkTo = (material: Mistake["materials"][number]) =>
  `[${nameOf(material).replace(/[[\]\\]/g, "\\$&")}](${material.path})`;
/** Students must not get links to drafts or locked materials, or passages from them. */
const forStudents = ({ materials }: Mistake) => materials.filter(({ isOpenToAll }) => isOpenToAll);

export function MistakesPage() {
  return <TaskFrame>{(task) => <Mistakes task={task} />}</TaskFrame>;
}

function Mistakes({ task }: { readonly task: Task }) {
  const { data, error, refetch } = useRead("ai-grading.getMistakes", { taskId: task.taskId });
  return (
    <>
      <p className="prose">{text("ai.mistakesHint")}</p>
      <ErrorNotice error={error} onRetry={() => void refetch()} />
      <StartStep
        task={task}
        step="mistakes"
        isPrimary={!data?.madeAt}
        label={text(data?.madeAt ? "ai.updateReport" : "ai.findMistakes")}
        withoutModel={text("ai.mistakesWithout")}
      />
      {data?.madeAt && (
        <>
          <p className="faint">
            {text("ai.covered", {
              covered: data.covered,
              total: task.answers.length,
              when: dateTimeText(data.madeAt),
            })}
          </p>
          {data.mistakes.length === 0 && <EmptyState icon="search" title={text("ai.noMistakes")} />}
          {data.mistakes.length > 0 && data.model === null && (
            <Notice tone="warm" title={text("ai.mistakesUnchecked")}>
              <p>{text("ai.mistakesUncheckedHint")}</p>
            </Notice>
          )}
          {data.mistakes.map((mistake, at) => {
            const id = `${task.taskId}:${data.madeAt}:${at}`;
            return (
              <MistakeCard
                key={id}
                id={id}
                task={task}
                mistake={mistake}
                wording={data.model === null ? noWording : mistake}
              />
            );
          })}
        </>
      )}
    </>
  );
}

function MistakeCard(props: MistakeProps) {
  const { title, description, examples, materials } = props.mistake;
  const quotes = examples.map(({ answer, quote }) => (
    <blockquote key={answer.answerId} className="ai-quote" dir="auto">
      {quote} · <PlaceLink href={answerPath(props.task, answer.answerId)}>{answer.label}</PlaceLink>
    </blockquote>
  ));
  return (
    <article className="card stack ai-mistake">
      <div className="row row-apart">
        <h2 className="grow" dir="auto">
          {title}
        </h2>
        <Badge tone="warm">{text("ai.answers", { count: examples.length })}</Badge>
      </div>
      {description !== "" && <p>{description}</p>}
      <div className="stack-tight">
        {quotes.slice(0, quotesShown)}
        {quotes.length > quotesShown && (
          <details className="grade-more">
            <summary>{text("more")}</summary>
            <div className="stack-tight">{quotes.slice(quotesShown)}</div>
          </details>
        )}
      </div>
      <div className="stack-tight">
        <p className="faint">{text(materials.length === 0 ? "ai.noMaterials" : "ai.materials")}</p>
        {materials.map((each) => (
          <p key={each.path}>
            <PlaceLink href={each.path}>{nameOf(each)}</PlaceLink>{" "}
            {!each.isOpenToAll && <Badge>{text("ai.notOpen")}</Badge>}
          </p>
        ))}
      </div>
      <IfOpen>
        <div className="row">
          {examples.some(({ answer }) => answer.state === "graded") && <AddFeedback {...props} />}
          <DraftLesson {...props} />
        </div>
      </IfOpen>
    </article>
  );
}

function AddFeedback({ task: { taskId }, mistake, id, wording }: MistakeProps) {
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const graded = mistake.examples.filter(({ answer }) => answer.state === "graded");
  const chosen = graded
    .map(({ answer }) => seenOf(answer))
    .filter(({ answerId }) => !leftOut.includes(answerId));
  const links = forStudents(mistake).map((each) => text("ai.readAgain", { link: linkTo(each) }));
  return (
    <FormDialogButton
      form={feedbackForm}
      title={text("ai.addFeedback")}
      submitLabel={text("ai.addFeedbackTo", { count: chosen.length })}
      draft={`mistake-feedback:${id}`}
      onSubmit={async (fields) => {
        const count = await inBatches(chosen, (answers) =>
          command("ai-grading.addFeedback", { taskId, answers, text: fields.text }),
        );
        await refresh();
        toast(text("ai.feedbackAdded", { count }));
      }}
    >
      <RichTextField
        {...feedbackForm.field("text")}
        label={text("ai.feedback")}
        hint={text("ai.addFeedbackHint")}
        rows={6}
        autoFocus
        defaultValue={[wording.description, ...links].join("\n\n").trimEnd()}
      />
      <details className="grade-more">
        <summary>{text("ai.chooseStudents")}</summary>
        {graded.map(({ answer: { answerId, label }, quote }) => (
          <Checkbox
            key={answerId}
            isSelected={!leftOut.includes(answerId)}
            onChange={(isOn) =>
              setLeftOut(isOn ? leftOut.filter((each) => each !== answerId) : [...leftOut, answerId])
            }
          >
            {label} <span className="faint">{quote}</span>
          </Checkbox>
        ))}
      </details>
    </FormDialogButton>
  );
}

function DraftLesson({ task, mistake, id, wording }: MistakeProps) {
  const { history } = useRouter();
  const { run } = useCommand("materials.createPage");
  const { courseId } = task;
  const passages = forStudents(mistake).map((each) => `${each.text.replace(/^/gm, "> ")}\n\n${linkTo(each)}`);
  return (
    <FormDialogButton
      form={lessonForm}
      title={text("ai.draftLesson")}
      submitLabel={text("ai.createDraft")}
      draft={`mistake-lesson:${id}`}
      onSubmit={async ({ title, explanation }, key) => {
        const parts = [
          text("ai.lesson.start", { title: task.title }),
          explanation,
          ...(passages.length === 0 ? [] : [text("ai.lesson.course"), ...passages]),
          text("ai.lesson.end"),
        ];
        const { materialId } = await run(
          { courseId, title, text: parts.join("\n\n"), published: false },
          key,
        );
        history.push(places.editPage(courseId, materialId));
      }}
    >
      <TextField
        {...lessonForm.field("title")}
        label={text("ai.lessonTitle")}
        autoFocus
        defaultValue={wording.title}
      />
      <RichTextField
        {...lessonForm.field("explanation")}
        label={text("ai.explanation")}
        hint={text("ai.lessonHint")}
        rows={5}
        isRequired
        defaultValue={wording.description}
      />
    </FormDialogButton>
  );
}

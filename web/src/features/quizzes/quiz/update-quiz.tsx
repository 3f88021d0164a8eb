/** The settings of a quiz. Only changes are sent, so that two instructors can edit different ones. */

import { useState } from "react";
import { read } from "../../../client/client.ts";
import { useCommand } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { AssistantLimits, forgetIfForbidden } from "../../../shared/assign/assistant-limits.tsx";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { SaveButton, useActivityPage } from "../../../shared/work/page-context.tsx";
import { changedFields, contestedFields } from "../../../ui/forms/changed-fields.ts";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import type { ValuesOf } from "../../../ui/forms/form-for.ts";
import { Notice } from "../../../ui/notice.tsx";
import { locale, text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { settingsDraftOf, useQuiz } from "./quiz-context.ts";
import { form, type Settings, SettingsFields } from "./settings-fields.tsx";

export function QuizSettings() {
  const quiz = useQuiz();
  const { quizId, courseId } = quiz;
  const isOpenCourse = useIsOpen();
  const { onSaved } = useActivityPage();
  const update = useCommand("quizzes.updateQuiz");
  // What the fields began with, and the latest settings that people know of.
  const [begun, setBegun] = useState(quiz.settings);
  const [known, setKnown] = useState(begun);
  const [resets, setResets] = useState(0);
  const [conflict, setConflict] = useState<{ theirs: Settings; names: (keyof Settings)[] } | null>(null);
  const draft = settingsDraftOf(quiz);
  const hasShownKeys = quiz.isGraded && quiz.review.solutions && (quiz.counts?.submitted ?? 0) > 0;

  async function save({
    assignTo,
    categoryId,
    isPractice,
    isExam = false,
    ...values
  }: ValuesOf<typeof form>) {
    const typed = {
      ...begun,
      ...values,
      isGraded: !isPractice,
      isExam,
      password: values.password?.trim() ?? null,
    };
    const changes = changedFields(typed, begun);
    const { settings: theirs, version } = await read("quizzes.getQuiz", { quizId });
    const names = contestedFields(changes, known, theirs);
    if (names.length > 0) {
      setConflict({ theirs, names });
      return notSent;
    }
    // Without `isExam`, the server would make an exam of a quiz that gets a time limit.
    const input = { quizId, version, isExam: theirs.isExam, ...changes, assignTo, categoryId };
    await update.run(input).catch(forgetIfForbidden(draft));
    setBegun(typed);
    setKnown({ ...known, ...changes });
    onSaved();
    return toast(text("quiz.saved"));
  }

  function keepMine(theirs: Settings) {
    setKnown(theirs);
    setConflict(null);
  }

  function takeTheirs(theirs: Settings) {
    forgetDraft(draft);
    setBegun(theirs);
    setResets(resets + 1);
    keepMine(theirs);
  }

  return (
    <div className="stack-wide work-form quiz-settings">
      <AssistantLimits courseId={courseId} kind="quiz" />
      {hasShownKeys && <Notice tone="warm">{text("quiz.keysShown")}</Notice>}
      {conflict !== null && (
        <ConflictNotice
          title={text("quiz.conflict")}
          onKeepMine={() => keepMine(conflict.theirs)}
          onUseTheirs={() => takeTheirs(conflict.theirs)}
        >
          <p>
            {new Intl.ListFormat(locale).format(conflict.names.map((name) => text(`quiz.field.${name}`)))}
          </p>
        </ConflictNotice>
      )}
      <Form form={form} key={resets} draft={draft} version={quiz.version} onSubmit={save}>
        {({ isPending }) => (
          <fieldset className="bare stack-wide" disabled={!isOpenCourse}>
            <SettingsFields settings={begun} />
            <div className="save-bar">
              <SaveButton draft={draft} isPending={isPending} isDisabled={conflict !== null}>
                {text("save")}
              </SaveButton>
            </div>
          </fieldset>
        )}
      </Form>
    </div>
  );
}

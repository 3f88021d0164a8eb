/** The instructor checks where a sheet was cut, and confirms it in one pass. */

import { Link, useNavigate, useParams } from "@tanstack/react-router";
import { useMemo, useState } from "react";
import { inOrder } from "../../../../../src/shared/sheets/spans.ts";
import { warningsOf } from "../../../../../src/shared/sheets/warnings.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { AddFile } from "./add-file.tsx";
import { MarkedFile } from "./marked-file.tsx";
import {
  hasProposedAnswer,
  type Mark,
  type Removed,
  removedIn,
  type Sheet,
  type SheetText,
  targetsOf,
  withProposedAnswer,
} from "./marks.ts";
import { Proposal } from "./propose-marks.tsx";
import { type Fields, SheetFields } from "./sheet-fields.tsx";
import { Warnings } from "./sheet-warnings.tsx";
import { ModelProgress, StartSheetModel } from "./start-sheet-model.tsx";
import { useHistory } from "./use-history.ts";
import { waitingText } from "./waiting-text.ts";
import "../messages.ts";
import "../problems.css";

type Edited = Fields & Readonly<{ marks: Mark[]; removed: Removed[]; corrections: SheetText[] }>;

const isSameParagraph = (one: SheetText, other: SheetText) =>
  one.file === other.file && one.at === other.at && one.isFigure === other.isFigure;

export function SheetPage() {
  const { courseId } = useCourse();
  const { sheetId = "" } = useParams({ strict: false });
  return (
    <Loaded of={useRead("problems.getSheet", { sheetId })}>
      {(sheet) => (
        <div className="stack-wide">
          <Link to="/courses/$courseId/guide" params={{ courseId }} hash="sheets">
            {text("sheet.back")}
          </Link>
          {sheet.failure !== "" && (
            <Notice
              tone="danger"
              title={text(sheet.fileNames.problems !== null ? "sheet.unfinished" : "sheet.failed")}
            >
              <p>{sheet.failure}</p>
            </Notice>
          )}
          {sheet.modelJob !== null ? (
            <ModelProgress sheet={sheet} />
          ) : sheet.state === "reading" ? (
            <div className="stack">
              <h2>{text("sheet.reading")}</h2>
              <Skeleton />
            </div>
          ) : (
            sheet.fileNames.problems !== null && <Editor key={sheet.version} sheet={sheet} />
          )}
        </div>
      )}
    </Loaded>
  );
}

function Editor({ sheet }: { readonly sheet: Sheet }) {
  const { courseId } = useCourse();
  const { sheetId, version, fileNames } = sheet;
  const navigate = useNavigate();
  const draft = `sheet-marks:${sheetId}:${version}`;
  const [saved] = useState<Edited>(() => {
    const { title, moduleId, activityId, isReleased, marks, removed } = sheet;
    return { title, moduleId, activityId, isReleased, marks: inOrder(marks), removed, corrections: [] };
  });
  const { edited, isKept, isChanged, canRedo, step, change } = useHistory(draft, saved);
  const [exampleId, setExampleId] = useState<number | null>(null);
  const [isChecking, setChecking] = useState(false);
  const { marks, removed, corrections } = edited;
  const strips = useRead("problems.getSheetStrips", { sheetId });
  const imageUrl = useMemo(() => imageUrlOf(strips.data?.images ?? []), [strips.data]);
  const listed = useRead("problems.listSheets", { courseId }).data?.sheets.find(
    (each) => each.sheetId === sheetId,
  );
  const saving = useCommand("problems.saveSheet");

  async function save(isConfirmed: boolean): Promise<number> {
    const result = await saving.run({ sheetId, version, ...edited, isConfirmed });
    forgetDraft(draft);
    return result.version;
  }

  async function confirm() {
    await save(true);
    toast(text("sheet.confirmedNow"));
    await navigate({ to: "/courses/$courseId/guide", params: { courseId }, hash: "sheets" });
  }

  const targets = targetsOf(marks).filter(({ problem }) => !problem.isDropped);
  const count = new Set(targets.map(({ problem }) => problem)).size;
  const solved = new Set(
    targets
      .filter(({ markId }) => marks.some(({ kind, solves }) => kind === "solution" && solves === markId))
      .map(({ problem }) => problem),
  ).size;
  const warnings = useMemo(() => (strips.data ? warningsOf(marks, strips.data) : []), [marks, strips.data]);
  const toCheck = warnings.filter(({ kind }) => kind !== "runningHeads").length;
  const hasOwnSolutions = marks.some(({ file, kind }) => file === "problems" && kind === "solution");
  const answerCount = marks.filter(hasProposedAnswer).length;
  const texts = sheet.texts.map((each) => corrections.find((other) => isSameParagraph(each, other)) ?? each);
  const correct = (paragraph: SheetText) =>
    change({ corrections: [...corrections.filter((each) => !isSameParagraph(each, paragraph)), paragraph] });
  const editing = {
    imageUrl,
    marks,
    lastId: sheet.lastMarkId,
    onChange(next: readonly Mark[], example?: Mark) {
      change({ marks: inOrder(next), removed: [...removed, ...removedIn(marks, next)] });
      // Editing the new mark itself, such as its label, keeps the offer to mark similar lines. Changing any other mark ends it.
      const hasOthersChanged = next.some((mark) => mark.markId !== exampleId && !marks.includes(mark));
      if (example !== undefined || hasOthersChanged) setExampleId(example?.markId ?? null);
    },
  };
  // The instructor may have confirmed another sheet since this one was read.
  const isUntouched =
    !isChanged && listed?.problems === 0 && texts.length === 0 && marks.every(({ isProposed }) => isProposed);
  const addSolutions = (
    <AddFile
      label={text(fileNames.solutions === null ? "sheet.addSolutions" : "sheet.replaceSolutions")}
      sheetId={sheetId}
      before={async () => isChanged && save(false)}
      onAdded={() => {}}
    />
  );
  return (
    <>
      <div className="stack">
        <div className="stack-tight prose">
          <h2>
            <bdi>{sheet.title}</bdi>
          </h2>
          <p className="soft">{text(marks.length === 0 ? "sheet.noneFound" : "sheet.intro")}</p>
        </div>
        {listed !== undefined && listed.withheld > 0 && <Notice>{waitingText(listed)}</Notice>}
        <SheetFields {...{ sheet, edited }} onChange={change} />
        {fileNames.solutions === null && solved < count && <IfOpen>{addSolutions}</IfOpen>}
        <IfOpen>
          <StartSheetModel sheetId={sheetId} save={async () => (isChanged ? save(false) : version)} />
        </IfOpen>
        {isUntouched && strips.data && (
          <Proposal {...editing} {...{ sheetId, removed }} files={strips.data} />
        )}
        {texts.length > 0 && <Notice>{text("sheet.byModel")}</Notice>}
      </div>
      <Loaded of={strips}>
        {(files) => (
          <div className="sheet-files" data-has-text={texts.length > 0 || undefined}>
            {(["problems", "solutions"] as const).map(
              (role) =>
                fileNames[role] !== null && (
                  <section key={role} className="stack-tight" aria-label={fileNames[role]}>
                    <h3>
                      <bdi>{fileNames[role]}</bdi>
                    </h3>
                    <MarkedFile
                      {...editing}
                      {...{ role, texts, warnings }}
                      file={files[role]}
                      onCorrect={correct}
                      noteAt={({ markId, kind }) =>
                        markId === exampleId &&
                        kind !== "skip" && (
                          <Proposal {...editing} {...{ sheetId, files, exampleId, removed }} />
                        )
                      }
                    />
                    {role === "solutions" && (
                      <IfOpen>
                        <div className="sheet-replace stack-tight">
                          <p className="soft">{text("sheet.beforeReplacing")}</p>
                          {addSolutions}
                        </div>
                      </IfOpen>
                    )}
                  </section>
                ),
            )}
          </div>
        )}
      </Loaded>
      <IfOpen>
        <div className="sheet-footer stack-tight">
          <ErrorNotice error={isChecking ? null : saving.error} />
          <div className="row">
            <p className="grow" aria-live="polite">
              {text("sheet.summary", { count, solved })}
            </p>
            {answerCount > 0 && (
              <Button look="quiet" icon="key" onPress={() => editing.onChange(marks.map(withProposedAnswer))}>
                {text("sheet.useAnswers", { count: answerCount })}
              </Button>
            )}
            {toCheck > 0 && (
              <Button look="quiet" icon="warn" onPress={() => setChecking(true)}>
                {text("sheet.toCheck", { count: toCheck })}
              </Button>
            )}
            <div className="row sheet-history" data-has-steps={isChanged || canRedo || undefined}>
              <Button look="quiet" isDisabled={!isChanged} onPress={() => step("undo")}>
                {text(isKept ? "sheet.discard" : "undo")}
              </Button>
              <Button look="quiet" isDisabled={!canRedo} onPress={() => step("redo")}>
                {text("sheet.redo")}
              </Button>
            </div>
            <Button
              isDisabled={!isChanged}
              onPress={() =>
                void save(false).then(
                  () => toast(text("sheet.saved")),
                  () => {},
                )
              }
            >
              {text("sheet.saveDraft")}
            </Button>
            <Button
              look="primary"
              isPending={saving.isPending || sheet.state === "cutting"}
              isDisabled={strips.data === undefined}
              onPress={() =>
                warnings.length > 0 || hasOwnSolutions ? setChecking(true) : void confirm().catch(() => {})
              }
            >
              {text("sheet.confirm")}
            </Button>
          </div>
        </div>
      </IfOpen>
      <ConfirmDialog
        title={text("sheet.checkTitle")}
        isOpen={isChecking}
        onClose={() => setChecking(false)}
        confirmLabel={text("sheet.confirm")}
        cancelLabel={text("sheet.goOn")}
        onConfirm={confirm}
      >
        {hasOwnSolutions && <Notice>{text("sheet.hasSolutions")}</Notice>}
        {strips.data && (
          <Warnings {...editing} warnings={warnings} files={strips.data} onLeave={() => setChecking(false)} />
        )}
      </ConfirmDialog>
    </>
  );
}

/** Tells instructors which keys and grades from Lyceum 0.4 are now read differently, and regrades them. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Formula } from "../../../shared/markdown/formula.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import { acceptPreviewed } from "./accept-previewed.ts";
import { ChangedGrades } from "./regrade-item.tsx";
import "./messages.ts";

type Listed = ReadOutput<"quizzes.listRereadings">;

const drawn = (tex: string) =>
  tex === "" ? text("reread.unreadable") : <Formula tex={tex} isBlock={false} />;

export function Rereadings({ courseId }: { readonly courseId: string }) {
  const { keys = [], quizzes = [] } =
    useRead("quizzes.listRereadings", { courseId }, { live: false }).data ?? {};
  const [isOpen, setOpen] = useState(false);
  const [regradedIds, setRegradedIds] = useState<readonly string[]>([]);
  const left = quizzes.filter(({ quizId }) => !regradedIds.includes(quizId));
  if (keys.length + left.length === 0) return null;
  return (
    <>
      <Notice tone="warm" title={text("reread.title")}>
        <p>{text("reread.lead")}</p>
        <div>
          <Button onPress={() => setOpen(true)}>{text("reread.review")}</Button>
        </div>
      </Notice>
      <Dialog title={text("reread.title")} isOpen={isOpen} onClose={() => setOpen(false)}>
        {keys.length > 0 && (
          <section className="stack-tight">
            <h3>{text("reread.keys")}</h3>
            <p className="soft">{text("reread.keysHint")}</p>
            <Table
              caption={text("reread.keys")}
              rows={keys}
              keyOf={(row) => String(keys.indexOf(row))}
              columns={[
                {
                  title: text("reread.question"),
                  isLead: true,
                  cell: ({ path, title, key }) => (
                    <div>
                      <PlaceLink href={path}>
                        <ItemTitle title={title} />
                      </PlaceLink>
                      <p>
                        <code dir="ltr">{key}</code>
                      </p>
                    </div>
                  ),
                },
                { title: text("regrade.before"), cell: (row) => drawn(row.before) },
                { title: text("regrade.after"), cell: (row) => drawn(row.after) },
              ]}
            />
          </section>
        )}
        {left.map((quiz) => (
          <QuizChanges
            key={quiz.quizId}
            {...quiz}
            onRegrade={() => setRegradedIds((ids) => [...ids, quiz.quizId])}
          />
        ))}
      </Dialog>
    </>
  );
}

function QuizChanges({
  quizId,
  title,
  onRegrade,
}: Listed["quizzes"][number] & { readonly onRegrade: () => void }) {
  const preview = usePages("quizzes.previewRereading", { quizId }, { live: false });
  const regrade = useCommand("quizzes.rereadAnswers");
  const { raised = 0, lowered = 0, pending = 0 } = preview.data?.pages[0] ?? {};

  function apply() {
    acceptPreviewed(quizId, preview.data, regrade.run({ quizId })).then(
      () => {
        toast(text("regrade.started"));
        onRegrade();
      },
      () => preview.refetch(),
    );
  }

  return (
    <section className="stack-tight">
      <h3>
        <bdi>{title}</bdi>
      </h3>
      <Paged of={preview}>
        {(changes) => (
          <>
            <p>
              {changes.length === 0
                ? text("regrade.noChanges")
                : text("regrade.changes", { count: raised + lowered, raised, lowered })}
            </p>
            {changes.some(({ after }) => after === null) && <p>{text("reread.toGrade")}</p>}
            {pending > 0 && <p>{text("regrade.pending", { count: pending })}</p>}
            {changes.length > 0 && <ChangedGrades changes={changes} />}
          </>
        )}
      </Paged>
      <ErrorNotice error={regrade.error} />
      <div>
        <Button
          look="primary"
          aria-label={text("regrade.title", { title })}
          isPending={regrade.isPending}
          isDisabled={preview.data === undefined}
          onPress={apply}
        >
          {text("regrade.go")}
        </Button>
      </div>
    </section>
  );
}

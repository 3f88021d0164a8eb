/** Below an answer: copy it, ask again, rate it, and see how it was made. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { StoredTurn } from "./session.ts";
import type { ShownTurn } from "./shown-turns.ts";

const form = formFor("tutor.rateAnswer", ["comment"]);

type Answer = ShownTurn["answer"];

export function AnswerActions({
  turn,
  onRetry,
}: {
  readonly turn: ShownTurn;
  readonly onRetry: (() => void) | null;
}) {
  const { answer, stored } = turn;
  const isOpen = useIsOpen();
  const [showsTrace, setShowsTrace] = useState(false);
  if (answer.text === "" && answer.explanation === "")
    return (
      onRetry && (
        <div className="chat-choices">
          <Button icon="again" onPress={onRetry}>
            {text("chat.again")}
          </Button>
        </div>
      )
    );
  return (
    <>
      <div className="chat-actions">
        <IconButton icon="copy" label={text("chat.copy")} onPress={() => void copy(answer)} />
        <IconButton
          icon="again"
          label={text("chat.again")}
          isDisabled={onRetry === null}
          onPress={() => onRetry?.()}
        />
        {stored !== undefined && isOpen && <Rate turn={stored} />}
        <Button look="quiet" aria-expanded={showsTrace} onPress={() => setShowsTrace(!showsTrace)}>
          {text("chat.trace")}
        </Button>
      </div>
      {answer.explanation !== "" && <p className="chat-caution">{text("chat.byModel")}</p>}
      {showsTrace && (
        <ol className="chat-trace">
          {[...answer.trace.entries()].map(([at, stage]) => (
            <li key={at}>
              <strong>
                {stageLabel(stage)}{" "}
                {stage.state === "failed" && <Badge tone="danger">{text("chat.stageFailed")}</Badge>}
              </strong>
              <span className="number">{text("chat.duration", { ms: stage.durationMs })}</span>
              {stage.detail !== "" && <p>{stage.detail}</p>}
            </li>
          ))}
        </ol>
      )}
    </>
  );
}

export function stageLabel({ name }: Answer["trace"][number]): string {
  return text(`chat.stage.${name}`);
}

async function copy(answer: Answer): Promise<void> {
  const sources = [
    ...answer.citations
      .filter(({ role }) => role === "source")
      .map((each) => ({ ...each, url: location.origin + each.path })),
    ...answer.outside,
  ].map(({ number, title, url }) => `[${number}] ${title}: ${url}`);
  try {
    await navigator.clipboard.writeText([answer.text + answer.explanation, ...sources].join("\n\n").trim());
    toast(text("chat.copied"));
  } catch {
    toast(text("chat.copyFailed"));
  }
}

function Rate({ turn: { turnId, rating, ratingComment } }: { readonly turn: StoredTurn }) {
  const { run, error } = useCommand("tutor.rateAnswer");
  const [isCommenting, setCommenting] = useState(false);
  const close = () => setCommenting(false);
  function toggle(pressed: NonNullable<typeof rating>) {
    const next = pressed === rating ? undefined : pressed;
    run({ turnId, rating: next }).then(() => setCommenting(next === "unhelpful"), close);
  }
  return (
    <>
      {(["helpful", "unhelpful"] as const).map((each) => (
        <IconButton
          key={each}
          icon={each}
          label={text(`chat.rating.${each}`)}
          aria-pressed={rating === each}
          onPress={() => toggle(each)}
        />
      ))}
      {!isCommenting && <ErrorNotice error={error} />}
      <Dialog title={text("chat.commentTitle")} isOpen={isCommenting} onClose={close}>
        <Form
          form={form}
          draft={`tutor-rating:${turnId}`}
          given={{ turnId, rating: "unhelpful" }}
          onDone={close}
        >
          {({ isPending }) => (
            <>
              <TextField
                {...form.field("comment")}
                label={text("chat.comment")}
                hint={text("chat.commentHint")}
                defaultValue={ratingComment}
                rows={3}
                autoFocus
              />
              <div className="dialog-actions">
                <Button onPress={close}>{text("chat.skipComment")}</Button>
                <Button type="submit" look="primary" isPending={isPending}>
                  {text("chat.sendComment")}
                </Button>
              </div>
            </>
          )}
        </Form>
      </Dialog>
    </>
  );
}

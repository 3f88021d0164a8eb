/** The latest poll of a class, and the dialog that opens a new one. */
import { useState } from "react";
import { CallError } from "../../../client/client.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, limitOf, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { PollBars } from "../after/poll-bars.tsx";
import type { ClassRoom } from "../classes.ts";
import { useClass } from "./class-context.ts";

const form = formFor("live-classes.class.openPoll", ["question", "options"]);

export function Poll({ poll }: { readonly poll: NonNullable<ClassRoom["view"]["poll"]> }) {
  const { me, send } = useClass();
  const [isDismissed, setDismissed] = useState(false);
  const { pollId, question, options } = poll;
  const isOpen = poll.votes === null;
  const votes = poll.votes ?? me.host?.votes;
  if (isDismissed) return null;
  return (
    <section className="class-card" aria-label={text("live-classes.poll")}>
      <div className="class-card-head">
        <h2 dir="auto">{question}</h2>
        {!isOpen && <IconButton icon="close" label={text("close")} onPress={() => setDismissed(true)} />}
      </div>
      {votes === undefined ? (
        <div className="class-options">
          {[...options.entries()].map(([option, label]) => (
            <Button
              key={option}
              aria-pressed={option === me.choice}
              data-on={option === me.choice}
              onPress={() => void send("vote", { pollId, option })}
            >
              {label}
            </Button>
          ))}
        </div>
      ) : (
        // Screen readers would otherwise read out every vote.
        <div aria-live={isOpen ? "off" : "polite"}>
          <PollBars options={options.map((label, option) => ({ text: label, votes: votes[option] ?? 0 }))} />
        </div>
      )}
      {isOpen && me.host && (
        <Button onPress={() => void send("closePoll", { pollId })}>{text("live-classes.poll.close")}</Button>
      )}
      {isOpen && !me.host && me.choice !== null && <p className="faint">{text("live-classes.poll.voted")}</p>}
    </section>
  );
}

export function OpenPoll({ onClose }: { readonly onClose: () => void }) {
  const { liveClass, send } = useClass();
  async function open({ question, options }: ValuesOf<typeof form>) {
    const isTooMuch =
      options.length > limitOf("live-classes.class.openPoll", "options.length") ||
      options.some((option) => option.length > limitOf("live-classes.class.openPoll", "options"));
    if (options.length < 2 || isTooMuch) {
      const problems = [{ field: "options", message: text("live-classes.poll.optionsProblem") }];
      throw new CallError({ status: 400, code: "invalid_input", message: "", requestId: null, problems });
    }
    const refusal = await send("openPoll", { question, options });
    if (refusal !== null) throw new CallError({ status: 400, ...refusal, requestId: null });
  }
  return (
    <FormDialog
      form={form}
      title={text("live-classes.poll.new")}
      submitLabel={text("live-classes.poll.open")}
      draft={`class-poll:${liveClass.classId}`}
      onSubmit={open}
      onClose={onClose}
    >
      <TextField {...form.field("question")} label={text("live-classes.poll.question")} autoFocus />
      <TextField
        {...form.field("options")}
        label={text("live-classes.poll.options")}
        hint={text("live-classes.poll.optionsHint")}
        rows={4}
        defaultValue={text("live-classes.poll.yesNo")}
      />
    </FormDialog>
  );
}

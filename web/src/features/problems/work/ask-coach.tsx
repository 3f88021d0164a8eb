/** The coach reads typed or photographed work. The conversation only lives on this page. */

import { type FormEvent, useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import type { ReadOutput, StreamChunk } from "../../../client/contract.ts";
import { runCommand } from "../../../client/data.ts";
import { replaceDraft } from "../../../client/drafts.ts";
import { stream } from "../../../client/stream-call.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { keptText, useKeptState } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { FileDrop } from "../../../ui/forms/file-drop.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { PartAddress } from "./work-on-part.tsx";

type Turn = NonNullable<StreamChunk<"problems.askCoach">["coaching"]> & {
  readonly number: number;
  readonly work: string;
};

const photoPixels = 1_600;
const earlierMax = 6;

/** A small JPEG in base64. Drawing it again also drops where and when it was taken. */
async function shrunk(file: File): Promise<string> {
  const picture = await createImageBitmap(file);
  const scale = Math.min(1, photoPixels / Math.max(picture.width, picture.height));
  const canvas = Object.assign(document.createElement("canvas"), {
    width: picture.width * scale,
    height: picture.height * scale,
  });
  canvas.getContext("2d")?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  const sizes = [0.8, 0.5, 0.2].map((quality) => canvas.toDataURL("image/jpeg", quality).split(",")[1] ?? "");
  return sizes.find(({ length }) => length <= limitOf("problems.askCoach", "photo")) ?? "";
}

export function Coach({
  address,
  offer: { host, photos },
}: {
  readonly address: PartAddress;
  readonly offer: ReadOutput<"problems.getCoach">;
}) {
  const personId = useMe().person.id;
  const [turns, setTurns] = useState<readonly Turn[]>([]);
  const draft = `coach:${address.problemId}:${address.partId}`;
  const [work, setWork] = useKeptState({ name: draft, field: "work", initial: "", parse: keptText });
  const [photo, setPhoto] = useState<string | null>(null);
  const [isAsking, setAsking] = useState(false);
  const [error, setError] = useState<unknown>(null);

  async function ask(event: FormEvent) {
    event.preventDefault();
    setAsking(true);
    setError(null);
    try {
      const earlier = turns.slice(-earlierMax).map((turn) => ({ work: turn.work, reply: turn.reply }));
      for await (const { coaching } of stream(
        "problems.askCoach",
        { ...address, work, earlier, ...(photo && { photo }) },
        new AbortController().signal,
      ))
        if (coaching) setTurns([...turns, { ...coaching, work, number: turns.length }]);
      replaceDraft(draft, {});
      setPhoto(null);
    } catch (failure) {
      setError(failure);
    }
    setAsking(false);
  }

  const allow = () =>
    runCommand("consent.setChoice", { personId, purpose: "hosted_photos", isGiven: true }).catch(setError);
  const choose = ([file]: readonly File[]) =>
    file && shrunk(file).then(setPhoto, () => toast(text("coach.badPhoto")));
  return (
    <form className="card stack" onSubmit={(event) => void ask(event)}>
      <div className="stack" aria-live="polite">
        {turns.map(({ number, work: sent, verdict, step, reply }) => (
          <div key={number} className="stack-tight">
            <p className="soft preserve" dir="auto">
              {sent || text("coach.photoSent")}
            </p>
            <Notice tone={verdict === "right" ? "good" : "accent"} title={text(`coach.verdict.${verdict}`)}>
              {step !== "" && (
                <blockquote>
                  <Markdown source={step} />
                </blockquote>
              )}
              {reply !== "" && <Markdown source={reply} />}
            </Notice>
          </div>
        ))}
      </div>
      <TextField
        label={text("coach.work")}
        rows={4}
        maxLength={limitOf("problems.askCoach", "work")}
        value={work}
        onChange={setWork}
      />
      {photos === "yes" && photo === null && (
        <FileDrop
          label={text("coach.photo")}
          hint={text("coach.photoHint")}
          accept={["image/*"]}
          onFiles={(files) => void choose(files)}
        />
      )}
      {photo !== null && (
        <div className="row">
          <img
            className="problem-photo"
            src={`data:image/jpeg;base64,${photo}`}
            alt={text("coach.photoSent")}
          />
          <IconButton icon="close" label={text("coach.removePhoto")} onPress={() => setPhoto(null)} />
        </div>
      )}
      {photos === "needs_consent" && (
        <details>
          <summary>{text("coach.photo")}</summary>
          <div className="stack-tight">
            <p>{text("coach.consent", { host: host ?? "" })}</p>
            <div>
              <Button onPress={() => void allow()}>{text("coach.allow")}</Button>
            </div>
          </div>
        </details>
      )}
      <ErrorNotice error={error} />
      <div>
        <Button
          type="submit"
          icon="send"
          isPending={isAsking}
          isDisabled={work.trim() === "" && photo === null}
        >
          {text("coach.send")}
        </Button>
      </div>
      <p className="faint">{host === null ? text("coach.about") : text("coach.aboutHosted", { host })}</p>
    </form>
  );
}

/** Corrects draft captions while listening to the recording, and publishes them. */
import { useQuery } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { read } from "../../../client/client.ts";
import type { Material, ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useEditing } from "../../../client/live/editing.ts";
import { atNode } from "../../../client/nodes.ts";
import { kindOfMaterial } from "../../../shared/files/file-kind.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { literalPattern } from "../../../shared/literal-pattern.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Draft } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { useKeptField } from "../../../ui/forms/kept-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";
import "./messages.ts";
import "./captions.css";
import "../../../shared/files/reader.css";

interface EditorProps {
  readonly material: Material;
  readonly transcript: NonNullable<ReadOutput<"materials.getTranscript">["transcript"]>;
}

/** The corrected texts, by the position of their cue. */
type Corrections = Readonly<Record<string, string>>;

const cueLengthMax = limitOf("materials.saveTranscript", "corrections.text");
/** A long lecture has thousands of cues, and typing must stay quick. */
const cuesAtFirst = 150;

const draftOf = ({ material, transcript }: EditorProps) =>
  `transcript:${material.materialId}:${transcript.version}`;

export function TranscriptEditor(props: EditorProps) {
  return (
    <Draft key={draftOf(props)} name={draftOf(props)}>
      <Editor {...props} />
    </Draft>
  );
}

function Editor(props: EditorProps) {
  const { material, transcript } = props;
  const { materialId, revision } = material;
  // The corrections are kept as one field of the draft, so that none is lost if the tab is closed.
  const [kept, setKept] = useState("{}");
  const { change, keeper } = useKeptField({ field: "corrections", value: kept, onChange: setKept });
  const corrections: Corrections = JSON.parse(kept);
  const correct = (more: Corrections) => change(JSON.stringify({ ...corrections, ...more }));
  useEditing(kept !== "{}");
  const [find, setFind] = useState("");
  const [replacement, setReplacement] = useState("");
  const [shownCount, setShownCount] = useState(cuesAtFirst);
  const player = useRef<HTMLMediaElement>(null);
  const address = useQuery({
    queryKey: ["address for captions", materialId, revision],
    queryFn: async () => atNode((await read("materials.getCourseMaterial", { materialId, revision })).url),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });
  const position = useRef(0);
  const Recording = kindOfMaterial(material) === "video" ? "video" : "audio";

  const pattern = new RegExp(literalPattern(find), "giu");
  const cues = transcript.cues
    .map((cue, at) => ({ ...cue, at, heard: cue.text, text: corrections[at] ?? cue.text }))
    // A cue stays in the list while its mistake is being corrected.
    .filter((cue) => `${cue.heard}\n${cue.text}`.search(pattern) !== -1);
  function replaceAll() {
    const changed = cues
      .filter((cue) => cue.text.search(pattern) !== -1)
      .map((cue) => [cue.at, cue.text.replaceAll(pattern, () => replacement).slice(0, cueLengthMax)]);
    correct(Object.fromEntries(changed));
    toast(text("transcript.replaced", { count: changed.length }));
  }
  function playFrom(ms: number) {
    position.current = ms / 1_000;
    if (player.current === null) return;
    player.current.currentTime = position.current;
    void player.current.play().catch(() => {});
  }
  return (
    <div className="stack">
      {keeper}
      <p className="soft prose">{text("transcript.check")}</p>
      <Recording
        ref={player as never}
        className="cue-player"
        src={address.data}
        controls
        preload="metadata"
        aria-label={material.title}
        onLoadedMetadata={({ currentTarget }) => {
          currentTarget.currentTime = position.current;
        }}
        // Links expire after minutes, so get a new one. Not if the file never loaded, because another link wouldn't help.
        onError={({ currentTarget }) => {
          position.current = currentTarget.currentTime || position.current;
          if (currentTarget.readyState > 0) void address.refetch();
        }}
      />
      <div className="row cue-tools">
        <TextField
          label={text("transcript.find")}
          value={find}
          onChange={setFind}
          maxLength={cueLengthMax}
          isKept={false}
        />
        <TextField
          label={text("transcript.replaceWith")}
          value={replacement}
          onChange={setReplacement}
          maxLength={cueLengthMax}
          isKept={false}
        />
        <Button isDisabled={find === "" || cues.length === 0} onPress={replaceAll}>
          {text("transcript.replace")}
        </Button>
      </div>
      {cues.length === 0 && <EmptyState icon="search" title={text("transcript.noMatch")} />}
      <ol className="cues">
        {cues.slice(0, shownCount).map((cue) => {
          const time = placeLabel(`time=${Math.floor(cue.startMs / 1_000)}`) ?? "";
          return (
            <li key={cue.at}>
              <button
                type="button"
                className="speech-time number"
                aria-label={text("media.playFrom", { time })}
                onClick={() => playFrom(cue.startMs)}
              >
                {time}
              </button>
              <textarea
                className="input"
                aria-label={text("transcript.cue", { time })}
                lang={transcript.language || undefined}
                dir="auto"
                rows={2}
                maxLength={cueLengthMax}
                value={cue.text}
                onChange={({ target }) => correct({ [cue.at]: target.value })}
              />
            </li>
          );
        })}
      </ol>
      {cues.length > shownCount && (
        <div>
          <Button onPress={() => setShownCount(shownCount + cuesAtFirst)}>{text("more")}</Button>
        </div>
      )}
      <Actions {...props} corrections={corrections} />
    </div>
  );
}

function Actions(props: EditorProps & { readonly corrections: Corrections }) {
  const { materialId } = props.material;
  const { version, state } = props.transcript;
  const saving = useCommand("materials.saveTranscript");
  const discarding = useCommand("materials.discardTranscript");
  const [language, setLanguage] = useState(props.transcript.language);
  const [isDiscarding, setDiscarding] = useState(false);
  const corrections = Object.entries(props.corrections).map(([cue, said]) => ({
    cue: Number(cue),
    text: said,
  }));
  const isPublished = state === "published" && corrections.length === 0;
  const save = (publish: boolean) =>
    void saving
      .run({ materialId, version, corrections, publish, ...(language === "" ? {} : { language }) })
      .then(
        () => {
          forgetDraft(draftOf(props));
          toast(text(publish ? "transcript.published" : "transcript.saved"));
        },
        () => {},
      );
  return (
    <div className="cue-actions stack-tight">
      <ErrorNotice error={saving.error} />
      <div className="row cue-tools">
        {props.transcript.language === "" && (
          <TextField
            label={text("transcript.language")}
            value={language}
            onChange={setLanguage}
            maxLength={limitOf("materials.saveTranscript", "language")}
            isRequired
          />
        )}
        <Button
          look="primary"
          isDisabled={isPublished}
          isPending={saving.isPending}
          onPress={() => save(true)}
        >
          {text("transcript.publish")}
        </Button>
        <Button isDisabled={corrections.length === 0 || saving.isPending} onPress={() => save(false)}>
          {text("transcript.save")}
        </Button>
        <Button look="quiet" onPress={() => setDiscarding(true)}>
          {text("transcript.discard")}
        </Button>
        <Badge tone={isPublished ? "good" : "warm"}>
          {text(isPublished ? "transcript.state.published" : "transcript.state.draft")}
        </Badge>
      </div>
      <ConfirmDialog
        title={text("transcript.discardTitle")}
        isOpen={isDiscarding}
        onClose={() => setDiscarding(false)}
        confirmLabel={text("transcript.discard")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => {
          await discarding.run({ materialId }, key);
          forgetDraft(draftOf(props));
        }}
        isDanger
      >
        <p>{text("transcript.discardHint")}</p>
      </ConfirmDialog>
    </div>
  );
}

/** Draft captions of a recording: asking for them, waiting for them, and correcting them. */
import { useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { TranscriptEditor } from "./save-transcript.tsx";
import "./messages.ts";

const form = formFor("materials.startTranscript", ["language", "terms"]);

type Drafting = ReadOutput<"materials.getTranscript"> & { readonly materialId: string };

export function TranscriptPage() {
  const { courseId = "", materialId = "" } = useParams({ strict: false });
  const material = useRead("materials.getMaterial", { materialId });
  const drafting = useRead("materials.getTranscript", { materialId });
  return (
    <>
      <PageHead
        title={text("transcript.title")}
        path={
          material.data && (
            <Breadcrumbs>
              <PlaceLink href={places.material(courseId, materialId)}>{material.data.title}</PlaceLink>
            </Breadcrumbs>
          )
        }
      />
      <Loaded of={drafting}>
        {({ transcript, ...rest }) => {
          if (transcript?.state === "running") return <Running job={rest.job} materialId={materialId} />;
          if (transcript === null || transcript.state === "failed")
            return <Start {...rest} transcript={transcript} materialId={materialId} />;
          return (
            <Loaded of={material}>
              {(recording) => <TranscriptEditor material={recording} transcript={transcript} />}
            </Loaded>
          );
        }}
      </Loaded>
    </>
  );
}

function Running({ job, materialId }: Pick<Drafting, "job" | "materialId">) {
  const discard = useCommand("materials.discardTranscript");
  return (
    <div className="card stack">
      <JobProgress job={job} label={text("transcript.running")} />
      <p className="soft">{text("transcript.runningHint")}</p>
      <ErrorNotice error={discard.error} />
      <div>
        <Button
          isPending={discard.isPending}
          onPress={() => void discard.run({ materialId }).catch(() => {})}
        >
          {text("transcript.stop")}
        </Button>
      </div>
    </div>
  );
}

function Start({ server, transcript, materialId }: Drafting) {
  const { run } = useCommand("materials.startTranscript");
  if (server === "not_set_up" || server === "refused") {
    const why = server === "refused" ? server : "notSetUp";
    return (
      <EmptyState
        icon="microphoneOff"
        title={text(`transcript.${why}`)}
        hint={text(`transcript.${why}Hint`)}
      />
    );
  }
  const start = ({ language, terms }: ValuesOf<typeof form>, key: string) =>
    run({ materialId, terms, language: language?.trim().toLowerCase() }, key);
  return (
    <div className="stack prose">
      {transcript?.problem ? (
        <Notice tone="danger" title={text("transcript.failed")}>
          <p>{text(`transcript.problem.${transcript.problem}`)}</p>
        </Notice>
      ) : (
        <p className="soft">{text("transcript.lead")}</p>
      )}
      {server === "hosted" && (
        <Notice tone="warm" title={text("transcript.hosted")}>
          <p>{text("transcript.hostedHint")}</p>
        </Notice>
      )}
      <Form form={form} draft={`transcribe:${materialId}`} onSubmit={start}>
        {({ isPending }) => (
          <>
            <TextField
              {...form.field("language")}
              isRequired={false}
              label={text("transcript.language")}
              hint={text("transcript.languageHint")}
            />
            <TextField
              {...form.field("terms")}
              label={text("transcript.terms")}
              hint={text("transcript.termsHint")}
              defaultValue={transcript?.terms ?? ""}
              rows={3}
            />
            <div>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("transcript.start")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </div>
  );
}

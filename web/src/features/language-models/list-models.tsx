/** The open models that Lyceum can download and run, with the progress on each machine. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadInput, ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge, bytesText } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

export type OpenModel = ReadOutput<"language-models.listModels">["models"][number];

interface OpenModelsProps {
  readonly kind: NonNullable<ReadInput<"language-models.listModels">["kind"]>;
  /** The saved server that a downloaded model would replace. Its key can't be shown again, so the admin is asked first. */
  readonly replaces?: { readonly name: string; readonly hasKey: boolean } | undefined;
}

export function OpenModels({ kind, replaces }: OpenModelsProps) {
  const list = useRead("language-models.listModels", { kind });
  return (
    <Loaded of={list}>
      {({ machine, problem, models }) => (
        <>
          {machine !== null && (
            <p className="soft prose">
              {text("language-models.open.lead", {
                count: machine.cores,
                memory: bytesText(machine.memoryBytes),
              })}
            </p>
          )}
          {problem !== null && <Notice tone="warm" title={problem} />}
          <ul className="list">
            {models
              .toSorted((a, b) => Number(b.isRecommended) - Number(a.isRecommended))
              .map((model) => (
                <ModelRow key={model.name} model={model} kind={kind} replaces={replaces} />
              ))}
          </ul>
        </>
      )}
    </Loaded>
  );
}

function ModelRow({ model, kind, replaces }: OpenModelsProps & { readonly model: OpenModel }) {
  const { name, title, about, state, obstacle, downloads } = model;
  const pull = useCommand("language-models.pullModel");
  const remove = useCommand("language-models.deleteModel");
  const [asking, setAsking] = useState<"replace" | "delete" | null>(null);
  // `ErrorNotice` shows the failures.
  const start = (use: boolean) => void pull.run({ name, kind, use }).catch(() => null);
  const canChoose = obstacle === null && (state === "available" || state === "downloaded");
  const action = state === "available" ? "download" : "use";
  return (
    <li>
      <div className="model-about model-text">
        <p className="item-title">
          {title} {model.isRecommended && <Badge>{text("language-models.open.fits")}</Badge>}{" "}
          {state === "in_use" && <Badge tone="accent">{text("language-models.find.inUse")}</Badge>}
        </p>
        {about !== null && <p className="soft">{about.summary}</p>}
        <p className="faint">
          {text("language-models.open.sizes", {
            size: bytesText(model.bytes),
            memory: bytesText(model.memoryBytes),
          })}
          {about !== null && (
            <>
              {" · "}
              <a href={about.url} target="_blank" rel="noreferrer">
                {text("language-models.open.license", { license: about.license, publisher: about.publisher })}
              </a>
            </>
          )}
        </p>
        {obstacle !== null && <p className="soft">{obstacle}</p>}
      </div>
      <div className="row">
        {canChoose && (
          <Button
            {...(state === "available" && { icon: "download" })}
            aria-label={text(`language-models.open.${action}Named`, { name: title })}
            isPending={pull.isPending}
            onPress={() => (replaces?.hasKey ? setAsking("replace") : start(true))}
          >
            {text(`language-models.open.${action}`)}
          </Button>
        )}
        {state === "downloading" && (
          <Button look="quiet" onPress={() => void remove.run({ name }).catch(() => null)}>
            {text("language-models.open.cancel")}
          </Button>
        )}
        {(state === "downloaded" || state === "in_use") && (
          <Button
            look="quiet"
            aria-label={text("language-models.open.deleteNamed", { name: title })}
            onPress={() => setAsking("delete")}
          >
            {text("language-models.open.delete")}
          </Button>
        )}
      </div>
      <div className="model-progress stack-tight">
        {state === "downloading" && downloads.length === 0 && (
          <ProgressBar label={text("language-models.open.starting")} percent={0} />
        )}
        <Downloads downloads={downloads} bytes={model.bytes} onRetry={() => start(false)} />
        {asking === null && <ErrorNotice error={pull.error ?? remove.error} />}
      </div>
      <ConfirmDialog
        title={text("language-models.open.replaceTitle", { name: title, old: replaces?.name ?? "" })}
        isOpen={asking === "replace"}
        onClose={() => setAsking(null)}
        confirmLabel={text(`language-models.open.${action}`)}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => void (await pull.run({ name, kind }, key))}
      >
        <p>{text("language-models.open.replaceText", { old: replaces?.name ?? "" })}</p>
      </ConfirmDialog>
      <ConfirmDialog
        title={text("language-models.open.deleteTitle", { name: title })}
        isOpen={asking === "delete"}
        onClose={() => setAsking(null)}
        confirmLabel={text("language-models.open.deleteModel")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({ name }, key);
          toast(text("language-models.open.deleted"));
        }}
      >
        {state === "in_use" && <p>{text("language-models.open.deleteInUse")}</p>}
        <p>{text("language-models.open.deleteText", { size: bytesText(model.bytes) })}</p>
        {model.adapter !== null && (
          <p>{text("language-models.open.deleteAdapter", { name: model.adapter.fileName })}</p>
        )}
      </ConfirmDialog>
    </li>
  );
}

interface DownloadsProps extends Pick<OpenModel, "downloads" | "bytes"> {
  readonly onRetry?: () => void;
}

/** One bar for each machine that doesn't have the file yet. */
export function Downloads({ downloads, bytes, onRetry }: DownloadsProps) {
  return downloads.map(({ machineId, machine, bytesDone, problem }) => (
    <div key={machineId} className="stack-tight">
      <ProgressBar
        label={text(problem === null ? "language-models.open.downloading" : "language-models.open.stopped", {
          machine,
        })}
        percent={(100 * bytesDone) / bytes}
        detail={text("language-models.open.progress", { done: bytesText(bytesDone), size: bytesText(bytes) })}
      />
      {problem !== null && (
        <Notice tone="warm" title={problem}>
          {onRetry !== undefined && (
            <div>
              <Button onPress={onRetry}>{text("retry")}</Button>
            </div>
          )}
        </Notice>
      )}
    </div>
  ));
}

/** What every import shows: that it's being read, its preview, its progress, and its result. */
import { type ReactNode, useState } from "react";
import type { ReadOutput } from "../contract.ts";
import { JobProgress } from "../job.tsx";
import { Button } from "../ui/button.tsx";
import { gatherCsv, saveCsv } from "../ui/csv-pieces.ts";
import { ErrorNotice, Notice } from "../ui/notice.tsx";
import { Badge } from "../ui/pieces.tsx";
import { useText } from "../ui/text.ts";
import "./messages.ts";

/** The fields that all imports have. */
export type AnyImport = Pick<
  ReadOutput<"identity.getPeopleImport">,
  "fileName" | "state" | "problem" | "ignoredColumns" | "madeAt" | "job"
>;

export interface ImportViewProps {
  readonly one: AnyImport;
  readonly linesRead: number;
  /** An `ImportPreview`, shown while the import can be applied. */
  readonly preview: ReactNode;
  /** Shown when it's done. */
  readonly result: ReactNode;
  readonly downloads: readonly ImportDownload[];
}

export interface ImportDownload {
  readonly label: string;
  readonly hint?: string;
  readonly load: () => Promise<{ readonly fileName: string; readonly text: string }>;
}

export function ImportView({ one, linesRead, preview, result, downloads }: ImportViewProps) {
  const text = useText();
  const { state, problem, ignoredColumns, job } = one;
  return (
    <>
      {state === "reading" && job?.state === "running" ? (
        <p role="status" className="soft">
          {text("import.reading", { count: linesRead })}
        </p>
      ) : (
        job && <JobProgress job={job} label={text(`import.state.${state}`)} />
      )}
      {problem !== null && (
        <Notice
          tone="danger"
          title={text(state === "cancelled" ? "import.state.cancelled" : "import.failedTitle")}
        >
          <p>{problem}</p>
        </Notice>
      )}
      {ignoredColumns.length > 0 && (
        <Notice tone="accent">{text("import.ignored", { columns: ignoredColumns.join(", ") })}</Notice>
      )}
      {state === "ready" && preview}
      {state === "done" && result}
      {(state === "ready" || state === "done") && <Downloads downloads={downloads} />}
    </>
  );
}

export function ImportState({ state }: Pick<AnyImport, "state">) {
  const text = useText();
  return <Badge tone={state === "done" ? "good" : undefined}>{text(`import.state.${state}`)}</Badge>;
}

/** Loads CSV that comes in pieces, and names it after the imported file: `september-report.csv`. */
export function inPieces(
  one: AnyImport,
  suffix: string,
  piece: Parameters<typeof gatherCsv>[0],
): ImportDownload["load"] {
  const name = one.fileName.replace(/\.[^.]*$/, "");
  return async () => ({ fileName: `${name}-${suffix}.csv`, text: await gatherCsv(piece) });
}

function Downloads({ downloads }: Pick<ImportViewProps, "downloads">) {
  const [pending, setPending] = useState<string | null>(null);
  const [error, setError] = useState<unknown>(null);
  function save({ label, load }: ImportDownload) {
    setPending(label);
    setError(null);
    load()
      .then((file) => saveCsv(file.fileName, file.text), setError)
      .finally(() => setPending(null));
  }
  return (
    <div className="stack-tight">
      <div className="row">
        {downloads.map((each) => (
          <Button
            key={each.label}
            icon="download"
            isPending={pending === each.label}
            onPress={() => save(each)}
          >
            {each.label}
          </Button>
        ))}
      </div>
      {downloads.map(
        ({ label, hint }) =>
          hint && (
            <p key={label} className="faint prose">
              {hint}
            </p>
          ),
      )}
      <ErrorNotice error={error} />
    </div>
  );
}

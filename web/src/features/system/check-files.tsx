/** Checks the files on a node and shows problems as they are found. */
import { useStream } from "../../client/stream.ts";
import { Button } from "../../ui/button.tsx";
import { bytesText } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./system.css";

/** After the loss of a disk, every file is a problem. */
const problemsShownMax = 50;

export function CheckFiles() {
  const { state, chunks, error, start, stop } = useStream("system.checkFiles");
  const progress = chunks.findLast((chunk) => chunk.progress !== undefined)?.progress;
  const problems = chunks.flatMap((chunk) => chunk.problem ?? []);
  const summary = chunks.at(-1)?.summary;
  const isRunning = state === "running";
  return (
    <div className="section">
      <h2>{text("fileCheck.title")}</h2>
      <p className="soft prose">{text("fileCheck.lead")}</p>
      <div>
        <Button onPress={isRunning ? stop : () => start({})}>
          {text(isRunning ? "fileCheck.stop" : "fileCheck.start")}
        </Button>
      </div>
      {isRunning && progress !== undefined && (
        <ProgressBar label={text("fileCheck.running")} percent={(100 * progress.checked) / progress.total} />
      )}
      {state === "failed" && <ErrorNotice error={error} onRetry={() => start({})} />}
      {summary !== undefined && (
        <Notice
          tone={summary.problems === 0 ? "good" : "danger"}
          title={text("fileCheck.checked", { count: summary.checked })}
        >
          {summary.repaired > 0 && <p>{text("fileCheck.repaired", { count: summary.repaired })}</p>}
          <p>
            {summary.problems === 0
              ? text("fileCheck.fine")
              : text("fileCheck.problems", { count: summary.problems })}
          </p>
        </Notice>
      )}
      {problems.slice(0, problemsShownMax).map(({ sha256, bytes, fault, usedBy }) => (
        <div key={sha256} className="file-problem">
          <p>{text(`fileCheck.${fault}`, { name: [...usedBy, bytesText(bytes)].join(", ") })}</p>
          <p className="mono soft">{sha256}</p>
        </div>
      ))}
      {problems.length > problemsShownMax && <p className="soft">{text("fileCheck.more")}</p>}
    </div>
  );
}

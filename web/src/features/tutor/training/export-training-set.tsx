/** Downloads the approved answers of all courses, for fine-tuning a chat model. */
import { useEffect } from "react";
import { useStream } from "../../../client/stream.ts";
import { Button } from "../../../ui/button.tsx";
import { saveText } from "../../../ui/csv-chunks.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";

const fileName = "training-set.jsonl";

export function ExportTrainingSet() {
  const { state, chunks, error, start, stop } = useStream("tutor.exportTrainingSet");
  const progress = chunks.findLast((chunk) => chunk.progress !== undefined)?.progress;
  const isRunning = state === "running";
  const file = state === "done" ? chunks.map((chunk) => chunk.text ?? "").join("") : null;
  useEffect(() => {
    if (file !== null) saveText({ fileName, mediaType: "application/x-ndjson", text: `${file}\n` });
  }, [file]);
  return (
    <section className="card stack" aria-labelledby="training-set">
      <h2 id="training-set">{text("trainingSet.title")}</h2>
      <p className="soft prose">{text("trainingSet.lead")}</p>
      <div>
        <Button icon={isRunning ? "close" : "download"} onPress={isRunning ? stop : () => start({})}>
          {text(isRunning ? "cancel" : "trainingSet.download")}
        </Button>
      </div>
      {isRunning && progress !== undefined && (
        <ProgressBar label={text("trainingSet.running")} percent={(100 * progress.done) / progress.total} />
      )}
      {state === "failed" && <ErrorNotice error={error} />}
      {file !== null && (
        <Notice tone="good" title={text("trainingSet.saved", { count: file.split("\n").length, fileName })}>
          <p>{text("trainingSet.check")}</p>
        </Notice>
      )}
    </section>
  );
}

/** How pages follow work in the background. */
import type { ReadOutput } from "../client/contract.ts";
import { Notice } from "../ui/notice.tsx";
import { ProgressBar } from "../ui/progress.tsx";
import { text } from "../ui/text.ts";

type Job = Pick<ReadOutput<"system.listJobs">["items"][number], "state" | "fraction" | "sentence">;

/** Whether a job won't continue automatically. */
export function hasStopped(job: Job | null): job is Job & { state: "parked" | "cancelled" } {
  return job?.state === "parked" || job?.state === "cancelled";
}

/** How far a job is, or that it has stopped. `label` says what it does. */
export function JobProgress({ job, label }: { readonly job: Job | null; readonly label: string }) {
  if (hasStopped(job))
    return (
      <Notice tone="danger" title={text(`job.${job.state}`)}>
        <p>{text("job.askAdmin")}</p>
      </Notice>
    );
  const detail = job?.state === "waiting" ? text("job.waiting") : (job?.sentence ?? "");
  return <ProgressBar label={label} percent={100 * (job?.fraction ?? 0)} detail={detail} />;
}

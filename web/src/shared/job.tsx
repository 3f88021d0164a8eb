/** How pages follow work in the background. */
import type { UseQueryResult } from "@tanstack/react-query";
import type { ReadInput, ReadName, ReadOutput } from "../client/contract.ts";
import { useRead } from "../client/data.ts";
import { Notice } from "../ui/notice.tsx";
import { ProgressBar } from "../ui/progress.tsx";
import { text } from "../ui/text.ts";

type Job = Pick<ReadOutput<"system.listJobs">["items"][number], "state" | "fraction" | "sentence">;

type JobReadName = {
  [Name in ReadName]: ReadOutput<Name> extends { job: Job | null } ? Name : never;
}[ReadName];

/** A read with a `job`. It stays up to date while the job works, and has the outcome when it's done. */
export function useJob<Name extends JobReadName>(
  name: Name,
  input: ReadInput<Name>,
  options: { readonly enabled?: boolean } = {},
): UseQueryResult<ReadOutput<Name>> {
  return useRead(name, input, options);
}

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

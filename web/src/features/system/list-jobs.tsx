/** Background jobs, for admins. They can retry or dismiss those that failed. */
import { useEffect, useRef, useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import { RefreshButton } from "../../app/frame/refresh-button.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, usePages } from "../../client/data.ts";
import { JobProgress } from "../../shared/job.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge, DateTime, EmptyState, PageHead, type Tone } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { type Column, Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import "./system.css";
import { SystemPath } from "../../shared/system-path.tsx";

type Job = ReadOutput<"system.listJobs">["items"][number];
type JobState = Job["state"];
type Filter = JobState | "all";
type Step = { readonly kind: "retry" | "cancel"; readonly job: Job };

const filters: readonly Filter[] = ["all", "parked", "waiting", "running", "done", "cancelled"];
const tones: Readonly<Record<JobState, Tone | null>> = {
  waiting: null,
  running: "accent",
  done: "good",
  parked: "danger",
  cancelled: null,
};

export function JobsPage() {
  const [filter, setFilter] = useState<Filter>("all");
  const [step, setStep] = useState<Step | null>(null);
  const jobs = usePages("system.listJobs", filter === "all" ? {} : { state: filter });
  const retry = useCommand("system.retryJob");
  const cancel = useCommand("system.cancelJob");
  // The button that had the focus can disappear, in a filtered list with its whole row.
  const list = useRef<HTMLDivElement>(null);
  const [stepsTaken, setStepsTaken] = useState(0);
  useEffect(() => {
    if (stepsTaken > 0) list.current?.focus({ preventScroll: true });
  }, [stepsTaken]);

  async function take({ kind, job }: Step, key: string) {
    await (kind === "retry" ? retry : cancel).run({ jobId: job.id }, key);
    toast(text(`jobs.${kind}Done`));
    setStep(null);
    setStepsTaken(stepsTaken + 1);
  }

  return (
    <>
      <PageHead
        title={text("jobs.title")}
        path={<SystemPath />}
        lead={<p className="soft prose">{text("jobs.lead")}</p>}
        actions={<RefreshButton of={jobs} />}
      />
      <div className="system-filter">
        <Select
          label={text("status")}
          options={filters.map((value) => ({ value, label: text(`jobs.state.${value}`) }))}
          value={filter}
          onChange={setFilter}
        />
      </div>
      <div ref={list} tabIndex={-1}>
        <Paged of={jobs}>
          {(items) =>
            items.length === 0 ? (
              <EmptyState icon="clock" title={text(filter === "parked" ? "jobs.noneParked" : "jobs.none")} />
            ) : (
              <JobsTable jobs={items} onStep={setStep} />
            )
          }
        </Paged>
      </div>
      {step !== null && (
        <ConfirmDialog
          title={text(`jobs.${step.kind}Title`)}
          confirmLabel={text(`jobs.${step.kind}`)}
          cancelLabel={text("jobs.leave")}
          isDanger={step.kind === "cancel"}
          isOpen
          onClose={() => setStep(null)}
          onConfirm={(key) => take(step, key)}
        >
          <p>{step.job.title}</p>
          <Recipient job={step.job} />
          {step.kind === "cancel" && <p>{text("jobs.cancelText")}</p>}
        </ConfirmDialog>
      )}
    </>
  );
}

interface JobsTableProps {
  readonly jobs: readonly Job[];
  readonly onStep: (step: Step) => void;
}

function JobsTable({ jobs, onStep }: JobsTableProps) {
  const columns: readonly Column<Job>[] = [
    { title: text("jobs.name"), isLead: true, cell: (job) => <NameCell job={job} /> },
    { title: text("status"), cell: (job) => <StateBadge state={job.state} /> },
    {
      title: text("jobs.attempts"),
      align: "end",
      cell: (job) => <span className="number">{job.attempt}</span>,
    },
    { title: text("jobs.when"), cell: (job) => <WhenCell job={job} /> },
    {
      title: text("actions"),
      align: "end",
      cell: (job) => <ActionsCell job={job} onStep={onStep} />,
    },
  ];
  return <Table caption={text("jobs.title")} columns={columns} rows={jobs} keyOf={(job) => job.id} />;
}

function NameCell({ job }: { readonly job: Job }) {
  return (
    <div>
      {job.state === "running" && job.fraction !== null ? (
        <JobProgress job={job} label={job.title} />
      ) : (
        job.title
      )}
      <Recipient job={job} />
      {job.reason !== null && <p className="faint preserve">{job.reason}</p>}
    </div>
  );
}

function Recipient({ job: { recipient } }: { readonly job: Job }) {
  if (!recipient) return null;
  return <p className="soft">{text("jobs.recipient", { name: recipient.name, email: recipient.email })}</p>;
}

function StateBadge({ state }: { readonly state: JobState }) {
  const tone = tones[state];
  return <Badge {...(tone === null ? {} : { tone })}>{text(`jobs.state.${state}`)}</Badge>;
}

function WhenCell({ job }: { readonly job: Job }) {
  if (job.finishedAt !== null)
    return (
      <span>
        {text("jobs.finished")} <DateTime at={job.finishedAt} />
      </span>
    );
  return (
    <span>
      {text("jobs.due")} <DateTime at={job.dueAt} />
    </span>
  );
}

function ActionsCell({ job, onStep }: { readonly job: Job; readonly onStep: (step: Step) => void }) {
  const mayRetry =
    job.state === "parked" || job.state === "cancelled" || (job.state === "waiting" && job.attempt > 0);
  const mayCancel = job.state === "parked" || job.state === "waiting" || job.state === "running";
  return (
    <span className="row system-actions">
      {mayRetry && (
        <Button
          onPress={() => onStep({ kind: "retry", job })}
          aria-label={text("jobs.retryOf", { name: job.title })}
        >
          {text("jobs.retry")}
        </Button>
      )}
      {mayCancel && (
        <Button
          look="quiet"
          onPress={() => onStep({ kind: "cancel", job })}
          aria-label={text("jobs.cancelOf", { name: job.title })}
        >
          {text("jobs.cancel")}
        </Button>
      )}
    </span>
  );
}

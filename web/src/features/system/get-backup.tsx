/** The school's backups, their switch, how the last one went, and how to copy the master key. */
import { useEffect } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { RefreshButton } from "../../app/frame/refresh-button.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { CopyField } from "../../shared/copy-field.tsx";
import { SystemPath } from "../../shared/system-path.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge, bytesText, dateTimeText, PageHead, relativeText } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./system.css";

type Nightly = NonNullable<ReadOutput<"system.getBackup">["nightly"]>;

export function BackupsPage() {
  const backup = useRead("system.getBackup", {});
  const { refetch } = backup;
  const isRunning = backup.data?.nightly?.isRunning;
  // Backups are files on the server, so no change in the database tells the page of them.
  useEffect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => void refetch(), 2_000);
    return () => clearInterval(timer);
  }, [isRunning, refetch]);
  return (
    <>
      <PageHead
        title={text("backups.title")}
        path={<SystemPath />}
        lead={<p className="soft prose">{text("backups.lead")}</p>}
        actions={<RefreshButton of={backup} />}
      />
      <Loaded of={backup}>
        {({ createdAt, nightly }) =>
          nightly === null ? (
            <Notice title={text("backups.onPostgres")}>{createdAt !== null && lastText(createdAt)}</Notice>
          ) : (
            <>
              <NightlySection nightly={nightly} createdAt={createdAt} />
              <FilesSection nightly={nightly} />
              <KeySection file={nightly.masterKeyFile} />
            </>
          )
        }
      </Loaded>
    </>
  );
}

const lastText = (createdAt: number) => text("admin.backup", { when: relativeText(createdAt) });

interface NightlySectionProps {
  readonly nightly: Nightly;
  readonly createdAt: number | null;
}

function NightlySection({ nightly: { isOn, kept }, createdAt }: NightlySectionProps) {
  const set = useCommand("system.setNightlyBackups");
  return (
    <section className="section" aria-labelledby="nightly">
      <h2 id="nightly">{text("backups.nightly")}</h2>
      <div className="card row row-apart">
        <p className="row" role="status">
          <Badge tone={isOn ? "good" : undefined}>{text(isOn ? "backups.on" : "backups.off")}</Badge>
          {createdAt === null ? text(isOn ? "backups.firstNight" : "admin.noBackups") : lastText(createdAt)}
        </p>
        <Button
          look={isOn ? "plain" : "primary"}
          isPending={set.isPending}
          onPress={() => void set.run({ isOn: !isOn }).catch(() => {})}
        >
          {text(isOn ? "backups.turnOff" : "backups.turnOn")}
        </Button>
      </div>
      <ErrorNotice error={set.error} />
      <p className="prose">{text("backups.schedule", { count: kept })}</p>
    </section>
  );
}

function FilesSection({ nightly: { folder, files, problem, isRunning } }: { readonly nightly: Nightly }) {
  const start = useCommand("system.backUpNow");
  return (
    <section className="section" aria-labelledby="backup-files">
      <div className="row row-apart">
        <h2 id="backup-files">{text("backups.files")}</h2>
        <Button isPending={start.isPending || isRunning} onPress={() => void start.run({}).catch(() => {})}>
          {text(problem === null ? "backups.now" : "backups.retry")}
        </Button>
      </div>
      <ErrorNotice error={start.error} />
      {isRunning ? (
        <Notice>{text("backups.running")}</Notice>
      ) : (
        problem !== null && (
          <Notice tone="danger" title={text("backups.lastFailed")}>
            <p className="file-problem">{problem}</p>
          </Notice>
        )
      )}
      {files.length > 0 && (
        <ul className="list">
          {files.map(({ name, createdAt, bytes }) => (
            <li key={name}>
              <div className="grow">
                <p className="item-title">{dateTimeText(createdAt)}</p>
                <p className="faint file-problem">{`${name} · ${bytesText(bytes)}`}</p>
              </div>
            </li>
          ))}
        </ul>
      )}
      <p className="prose">{text("backups.folder")}</p>
      <p className="mono file-problem" dir="ltr">
        {folder}
      </p>
      <p className="prose">{text("backups.elsewhere")}</p>
    </section>
  );
}

function KeySection({ file }: { readonly file: string }) {
  const quoted = /^[\w./-]+$/.test(file) ? file : `'${file.replaceAll("'", "'\\''")}'`;
  return (
    <section className="section" aria-labelledby="master-key">
      <h2 id="master-key">{text("backups.key")}</h2>
      <Notice tone="warm" title={text("backups.keyNeeded")} />
      <p className="prose">{text("backups.keyHow")}</p>
      <CopyField
        label={text("backups.keyCommand")}
        value={`sudo cat ${quoted}`}
        action={text("copyCommand")}
      />
      <p className="soft prose">{text("backups.keyInContainer")}</p>
    </section>
  );
}

/** An admin's home: what is left to set up, and whether all is well. */

import { useMe } from "../../app/frame/me.ts";
import { useRead } from "../../client/data.ts";
import { Line } from "../../shared/short-list.tsx";
import { useContentHost } from "../../shared/use-content-host.ts";
import { Badge, bytesText, relativeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import { SetUpList } from "./set-up-list.tsx";

/** The same as for the alert LyceumBackupTooOld. */
const backupAgeMsMax = 36 * 3_600_000;

/** Whether a backup is recent enough. It can also come from a timer on the server. */
const isRecent = (backedUpAt: number | null) =>
  backedUpAt !== null && Date.now() - backedUpAt <= backupAgeMsMax;

const failedJobsMax = 50;
const tones = { good: "good", off: undefined, bad: "danger" } as const;

interface Check {
  readonly name:
    | "nodes"
    | "server"
    | "disk"
    | "certificate"
    | "backup"
    | "mail"
    | "jobs"
    | "model"
    | "predictions"
    | "deliveries"
    | "packages";
  readonly href: string;
  readonly state: keyof typeof tones;
  readonly detail: string;
}

export function AdminHome() {
  const checks = useChecks();
  return (
    <div className="today">
      <SetUpList />
      <section className="section" aria-labelledby="health">
        <h2 id="health">{text("admin.health")}</h2>
        <ul className="list">
          {checks.map(({ name, href, state, detail }) => (
            <li key={name}>
              <Line href={href} title={text(`admin.check.${name}`)} facts={[detail]} />
              <Badge tone={tones[state]}>{text(`admin.state.${state}`)}</Badge>
            </li>
          ))}
        </ul>
      </section>
    </div>
  );
}

/** Leaves out what hasn't loaded, so that nothing is called fine without knowing. */
function useChecks(): Check[] {
  const { sendsMail } = useMe().school;
  const cluster = useRead("cluster.getCluster", {}).data;
  const backup = useRead("system.getBackup", {}).data;
  const renewalProblem = useRead("system.getCertificate", {}).data?.renewalProblem;
  const failed = useRead("system.listJobs", { state: "parked", limit: failedJobsMax }).data;
  const test = useRead("language-models.getTest", {}).data;
  const models = useRead("predictions.listPredictionModels", {}).data?.models ?? [];
  const deliveries = useRead("predictions.listDeliveries", {}).data?.deliveries ?? [];
  const contentHost = useContentHost().data;
  const checks: Check[] = [];
  const add = (name: Check["name"], href: string, state: Check["state"], detail: string) =>
    checks.push({ name, href, state, detail });
  const verdict = (isBad: boolean) => (isBad ? "bad" : "good");

  // PostgreSQL has its own tools for disks and backups.
  if (cluster?.fleet !== undefined) {
    const { nodes, problems } = cluster.fleet;
    const up = nodes.filter(({ state }) => state !== "silent").length;
    add(
      "nodes",
      "/cluster",
      verdict(problems.length > 0),
      problems[0]?.title ?? text("admin.nodes", { up, all: nodes.length }),
    );
  } else if (cluster !== undefined) {
    const { nodes, concerns } = cluster;
    const up = nodes.filter(({ isReachable, trouble }) => isReachable && trouble === null).length;
    const isExpiring = concerns.some(({ kind }) => kind.startsWith("certificate_"));
    const hasTrouble =
      up < nodes.length ||
      cluster.leaderId === null ||
      concerns.some(({ kind }) => kind !== "disk_low" && !kind.startsWith("certificate_"));
    // A cluster always has a line about its nodes. A single server only gets one when something is wrong.
    if (nodes.length > 1)
      add("nodes", "/cluster", verdict(hasTrouble), text("admin.nodes", { up, all: nodes.length }));
    else if (hasTrouble) add("server", "/cluster", "bad", text("admin.serverTrouble"));
    if (renewalProblem) add("certificate", "/cluster", "bad", text("admin.notRenewed", { renewalProblem }));
    else if (isExpiring) add("certificate", "/cluster", "bad", text("admin.expiring"));
    const free = nodes.flatMap(({ diskFreeBytes }) => diskFreeBytes ?? []);
    const isLow = concerns.some(({ kind }) => kind === "disk_low");
    if (free.length > 0)
      add("disk", "/storage", verdict(isLow), text("admin.disk", { size: bytesText(Math.min(...free)) }));
    if (backup?.nightly?.problem) add("backup", "/backups", "bad", text("backups.lastFailed"));
    else if (backup?.createdAt === null)
      add("backup", "/backups", "off", text(backup.nightly?.isOn ? "backups.firstNight" : "admin.noBackups"));
    else if (backup !== undefined)
      add(
        "backup",
        "/backups",
        verdict(!isRecent(backup.createdAt)),
        text("admin.backup", { when: relativeText(backup.createdAt) }),
      );
  }
  if (failed !== undefined) {
    const unsent = failed.items.filter(({ recipient }) => recipient !== null).length;
    if (sendsMail) add("mail", "/jobs", verdict(unsent > 0), text("admin.unsent", { count: unsent }));
    else add("mail", "/jobs", "off", text("admin.noMail"));
    const count = failed.items.length;
    add(
      "jobs",
      "/jobs",
      verdict(count > 0),
      text(failed.nextCursor === null ? "admin.failed" : "admin.manyFailed", { count }),
    );
  }
  if (test?.model === null) add("model", "/language-models", "off", text("admin.noModel"));
  else if (test !== undefined)
    add("model", "/language-models", verdict(test.failure !== null), test.failure?.message ?? test.model);
  const better = models.filter(({ comparison }) => comparison?.verdict === "better");
  if (better.length > 0)
    add("predictions", "/predictions", "bad", text("admin.predictions", { count: better.length }));
  const addresses = deliveries
    .flatMap(({ address, problem }) => (problem === null ? [] : [address]))
    .join(", ");
  if (addresses !== "")
    add("deliveries", "/predictions#connections", "bad", text("admin.deliveries", { addresses }));
  if (contentHost?.origin === null) add("packages", "/cluster", "off", text("admin.noContentHost"));
  return checks;
}

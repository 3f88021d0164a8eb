/** The pages for a school on one machine, followed in the program's folder as README.md describes. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { samplePdf } from "#engines/documents/sample-pdfs.ts";
import { check, checkMentioned, done } from "./checks.ts";
import { follow, type Note } from "./follow.ts";
import type { Machine } from "./machine.ts";
import { blockOf, blocksOf } from "./page.ts";
import {
  openTerminal,
  program,
  setUpSchool,
  startPebble,
  typedPassword,
  withPebble,
  writeCertificate,
} from "./preparations.ts";
import type { Shell } from "./shell.ts";

const training = "it's about other programs, which need a graphics card";
/** In this order, on the demo school. */
const adminPages: Readonly<Record<string, readonly Note[]>> = {
  people: [],
  privacy: [],
  security: [],
  ferpa: [],
  "fine-tuning": ["pip", "trl", "python"].map((begins) => ({ begins, notRun: training })),
};

/** The program is already installed. */
export async function readOnOneMachine(machine: Machine): Promise<string[]> {
  const faults = await readReadme(machine, await openTerminal(machine));
  const server = await openTerminal(machine);
  await server.serve("npm start");
  faults.push(...(await readCli(machine, await openTerminal(machine))));
  for (const [page, notes] of Object.entries(adminPages)) {
    const shell = await openTerminal(machine);
    await shell.run("export LYCEUM_PROFILE=rowan");
    faults.push(...(await follow(`docs/operate/${page}.md`, shell, notes)));
  }
  faults.push(...(await readSentences(await openTerminal(machine))));
  await server.interrupt();
  const mail = await openTerminal(machine);
  faults.push(...(await follow("docs/operate/mail.md", mail)));
  await mail.interrupt();
  faults.push(...(await readTutor(machine)), ...(await readBackup(machine)));
  return faults;
}

/** Commands that the pages only mention, and what they must print. */
const mentioned = {
  "operate/backup": { "lyceum system check-files": /checked/i },
  "reference/cli": {
    "lyceum --help": /assignments/,
    "lyceum assignments --help": /create-assignment/,
    "lyceum use": /^\* rowan/m,
    "lyceum completion bash": /complete /,
  },
  "operate/search": {
    "lyceum search get-index-state": /event log position/,
    "lyceum cluster get-cluster": /laptop .* http:\S+:8080 +\S+:50051 +\d+\.\d+\.\d+/,
    "lyceum search rebuild-index": /\S/,
  },
  "reference/settings": { "lyceum config": /^http-port +8080 +default$/m },
};

async function readSentences(shell: Shell): Promise<string[]> {
  await shell.run("export LYCEUM_PROFILE=rowan");
  const faults = await check("docs/operate/processes.md", {
    "a sample of the benchmark runs": async () =>
      assert.match(await done(shell, "npm run bench -- processes --sample"), /home.*course/s),
  });
  for (const [page, commands] of Object.entries(mentioned))
    faults.push(...(await checkMentioned(`docs/${page}.md`, shell, commands)));
  return faults;
}

/** Does for others what cli.md shows for Inês. */
async function signIn(shell: Shell, ...people: readonly string[]): Promise<void> {
  for (const who of people) {
    const words = `--profile ${who} --server http://localhost:8080 --email ${who}@lindenfeld.example`;
    const { status, said } = await shell.run(`lyceum sign-in ${words}`, typedPassword);
    if (status !== 0) throw new Error(`${who} cannot sign in: ${said}`);
  }
}

async function readReadme(machine: Machine, shell: Shell): Promise<string[]> {
  const faults = await follow("README.md", shell, [
    {
      begins: "lyceum serve",
      async before() {
        await shell.interrupt();
        await startPebble(machine, shell);
      },
      // There is no terminal at which the reader could accept the terms.
      instead: () => ({ "lyceum serve": `${withPebble} lyceum serve --acme-terms accept` }),
    },
    {
      begins: "lyceum doctor",
      instead: () => ({ "lyceum doctor": `${withPebble} lyceum doctor` }),
      after: () => done(shell, "systemctl stop pebble"),
    },
    { begins: "npm run cluster", before: () => shell.interrupt() },
    { begins: "npm ci && npm test", notRun: "all tests; `.ci/run` does this" },
  ]);
  await shell.interrupt();
  return faults;
}

async function readCli(machine: Machine, shell: Shell): Promise<string[]> {
  const path = (name: string) => machine.path(`${program}/${name}`);
  writeFileSync(path("chapter.pdf"), samplePdf(3));
  const notes: readonly Note[] = [
    {
      begins: "lyceum sign-in",
      typed: typedPassword,
      after: () => signIn(shell, "rowan", "mira", "tomas", "lena"),
    },
    {
      begins: "lyceum assignments grade-submission --submission-id $SUBMISSION --version",
      before: () => writeLevels(shell, path("levels.json")),
    },
  ];
  const faults = await follow("docs/reference/cli.md", shell, notes);
  writeFileSync(path("submit.mjs"), blockOf("docs/reference/cli.md", "js"));
  const { status, said } = await shell.run("node submit.mjs");
  return status === 0 && said.trim() !== "" ? faults : [...faults, `cli.md: submit.mjs: ${said}`];
}

/** `levels.json` as the page describes it: a level for each criterion, with the ids from `get-rubric`. */
async function writeLevels(shell: Shell, file: string): Promise<void> {
  const { said } = await shell.run("lyceum assignments get-rubric --assignment-id $WORK --json");
  const { rubric } = JSON.parse(said) as {
    rubric: { criteria: { criterionId: string; levels: { levelId: string }[] }[] };
  };
  const levels = rubric.criteria.map(({ criterionId, levels: [first] }) => ({
    criterionId,
    levelId: first?.levelId,
    note: "Which stick?",
  }));
  writeFileSync(file, JSON.stringify({ levels }));
}

/** The demo school with a tutoring server, each with the page's environment. */
function readTutor(machine: Machine): Promise<string[]> {
  const page = "docs/operate/tutor.md";
  return check(page, {
    async "the school asks its tutoring server over TLS"() {
      const [tutor, school] = [await openTerminal(machine), await openTerminal(machine)];
      const token = (await done(tutor, "openssl rand -hex 32")).trim();
      const [ofTutor, ofSchool] = blocksOf(page, "ini").map((text) =>
        text.replace(/<.*>/, token).replaceAll("\n", " "),
      );
      await done(tutor, "mkdir /etc/lyceum && echo 10.0.0.2 tutor.school.example >> /etc/hosts");
      await writeCertificate(tutor, "/etc/lyceum", ["tutor.school.example"]);
      const find = "lyceum language-models find-servers --profile rowan";
      // Both are on one machine here, so the school uses another gRPC port.
      await school.serve(`${ofSchool} NODE_EXTRA_CA_CERTS=/etc/lyceum/cert.pem LYCEUM_GRPC_PORT=0 npm start`);
      try {
        await tutor.serve(`${ofTutor} lyceum serve --roles tutor`);
        await done(school, find).finally(() => tutor.interrupt());
        assert.match((await school.run(find)).said, /tutoring server can't be reached/);
      } finally {
        await school.interrupt();
      }
    },
  });
}

/** A new school. Its copy runs on the same machine, so the school is stopped first. */
export async function readBackup(machine: Machine): Promise<string[]> {
  const shell = await openTerminal(machine);
  const server = "http://localhost:8080";
  const signIn = (profile: string) =>
    shell.run(
      `lyceum sign-in --profile ${profile} --server ${server} --email you@school.example`,
      typedPassword,
    );
  await shell.run("rm -rf /srv/*; mkdir -p /safe");
  await shell.serve("lyceum serve --data /srv/lyceum --log-archive /archive/lyceum");
  await setUpSchool(shell, server, await shell.hear(/\/set-up#\S+/));
  await shell.run("cp /srv/lyceum/master.key /safe/");
  await signIn("admin");
  await shell.run("export LYCEUM_PROFILE=admin");
  let moment = "";
  return follow("docs/operate/backup.md", shell, [
    {
      begins: "lyceum backup",
      // People keep working, and the school is then restored to a moment in between.
      async after() {
        await signIn("before");
        const nextSecond = Math.ceil(Date.now() / 1_000) * 1_000;
        moment = new Date(nextSecond).toISOString().replace(".000", "");
        while (Date.now() <= nextSecond) await sleep(50);
        await signIn("after");
        await shell.interrupt();
      },
    },
    {
      begins: "lyceum restore /backups/school-2026-11-21.backup --data /srv/lyceum-restored \\",
      async before() {
        await shell.interrupt();
        await shell.run("rm -r /srv/lyceum-restored");
      },
      instead: () => ({ "2026-11-21T10:14:00Z": moment }),
    },
  ]);
}

/** cluster.md, on three machines with the page's certificate and unit file, under systemd. */
import { writeFileSync } from "node:fs";
import { present } from "#base/assert.ts";
import { readBehindNginx } from "./behind-nginx.ts";
import { done, until, untilWell } from "./checks.ts";
import { certifiedNames, type Node, readDayByDay, readRemoving, readUpdate } from "./day-by-day.ts";
import { follow } from "./follow.ts";
import { type Machine, startMachine } from "./machine.ts";
import { commandsOf, repository } from "./page.ts";
import {
  openTerminal,
  program,
  setUpSchool,
  typedPassword,
  unpackProgram,
  writeCertificate,
} from "./preparations.ts";
import type { Shell } from "./shell.ts";

const page = "docs/operate/cluster.md";
const names = ["a", "b", "c"] as const;
type Name = (typeof names)[number];
const hosts = names.map((name, index) => `10.0.0.${index + 1} ${name}.school.example school.example\n`);

/** `laptop` has the program, to try what the page shows first. After that, it's turned off. */
export async function readOnThreeMachines(folder: string, laptop: Machine): Promise<string[]> {
  // Does "on each machine" once, and starts the three machines as copies.
  const installed = await startMachine("installed", `${folder}/installed`);
  const nodes = new Map<Name, Node>();
  let at = await openTerminal(laptop);
  let token = "";
  const node = (name: Name) => present(nodes.get(name), name);

  const faults = await follow(page, () => at, [
    { begins: "npm run cluster", after: ({ said }) => at.run(`kill -9 ${pidOfSecond(said)}`) },
    {
      begins: "sudo useradd",
      async before() {
        await laptop.turnOff();
        at = await installed.login();
        writeFileSync(installed.path("/etc/hosts"), `127.0.0.1 localhost\n${hosts.join("")}`);
        // Takes the place of a public certificate authority.
        writeFileSync(installed.path("/etc/environment"), "NODE_EXTRA_CA_CERTS=/home/reader/cert.pem\n");
        await writeCertificate(at, "~", certifiedNames);
      },
    },
    { begins: "sudo mkdir -p /opt/lyceum", after: () => unpackProgram(installed, "/opt/lyceum") },
    {
      begins: "lyceum cluster init",
      async before() {
        await installed.turnOff();
        const alias = present(
          commandsOf(page).find((text) => text.startsWith("alias ")),
          "the alias",
        );
        for (const name of names) {
          const machine = await startMachine(name, `${folder}/${name}`, installed.layers);
          const shell = await machine.login();
          await shell.run(alias);
          nodes.set(name, { machine, shell });
        }
        at = node("a").shell;
      },
    },
    {
      begins: "lyceum sign-in",
      async before() {
        // "The journal shows the link for setting it up."
        const journal = await until(at, "journalctl --unit=lyceum --output=cat", /\/set-up#/);
        await setUpSchool(at, "https://a.school.example", journal);
      },
      typed: typedPassword,
    },
    {
      begins: "lyceum cluster token",
      after({ said }) {
        token = tokenIn(said);
        at = node("b").shell;
      },
    },
    { begins: "lyceum cluster join", instead: () => ({ "lyj1.…": token }) },
    {
      begins: "lyceum cluster status",
      async before() {
        await joinThird(node("a").shell, node("c").shell);
        at = node("a").shell;
        await untilWell(at);
      },
    },
  ]);
  const cluster = { a: node("a"), b: node("b"), c: node("c") };
  // The other pages need the cluster.
  await untilWell(cluster.a.shell);
  cluster.a.machine.borrow(repository, program);
  for (const read of [readDayByDay, readUpdate, readBehindNginx, readRemoving])
    faults.push(...(await read(cluster)));
  for (const { machine } of nodes.values()) await machine.turnOff();
  return faults;
}

/** The process of `node-2`, as `npm run cluster` prints it. */
function pidOfSecond(said: string): number {
  const pid = /"name":"node-2","pid":(\d+)/.exec(said)?.[1];
  return Number(present(pid, "the process of node-2"));
}

const tokenIn = (said: string) => present(/lyj1\.\S+/.exec(said)?.[0], "a token to join with");

/** "Then a new token for the third", with its own addresses. */
async function joinThird(first: Shell, third: Shell): Promise<void> {
  const { said } = await first.run("lyceum cluster token");
  const second = commandsOf(page).find((text) => text.startsWith("lyceum cluster join"));
  const join = present(second, "how to join")
    .replace("lyj1.…", tokenIn(said))
    .replace("--node-name b", "--node-name c")
    .replaceAll("10.0.0.2", "10.0.0.3")
    .replace("https://b.", "https://c.");
  await done(third, join);
  await done(third, "sudo systemctl enable --now lyceum");
}

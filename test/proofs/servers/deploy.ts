/** Everything that operators deploy, each file checked by the program that it's written for. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findPrograms, MissingPrograms, type ProgramName } from "#app/fleet/local/programs.ts";
import { CannotRun } from "../needs.ts";
import type { ProofOptions } from "../run.ts";
import { deploymentChecks } from "./containers/deployment-checks.ts";
import { monitoringChecks } from "./monitoring/checks.ts";

export const hasSample = false;

const root = join(import.meta.dirname, "../../..");

/** What a check works with. */
export interface Workbench {
  /** An empty folder that is deleted afterwards. */
  readonly scratch: string;
  /** Runs a program in the project's folder and returns its output. Throws if it's missing or fails. */
  run(program: ProgramName, words: readonly string[], environment?: NodeJS.ProcessEnv): string;
}

const checks: Readonly<Record<string, (workbench: Workbench) => unknown>> = {
  ...deploymentChecks,
  ...monitoringChecks,
  "the workflows": ({ run }) => run("actionlint", []),
  "the documentation site": ({ run, scratch }) => run("mkdocs", ["build", "--strict", "--site-dir", scratch]),
  "the Terraform module"({ run, scratch }) {
    const tofu = (...words: string[]) =>
      run("tofu", ["-chdir=deploy/terraform/azure", ...words], { TF_DATA_DIR: scratch });
    tofu("fmt", "-check", "-recursive", "-diff");
    // Without internet, name a folder of providers in TF_CLI_ARGS_init=-plugin-dir=FOLDER.
    tofu("init", "-backend=false");
    tofu("validate");
    tofu("test");
  },
};

export async function prove({ print }: ProofOptions): Promise<void> {
  const failures: string[] = [];
  const unmetNeeds: string[] = [];
  for (const [name, check] of Object.entries(checks)) {
    const scratch = await mkdtemp(join(tmpdir(), "lyceum-deploy-"));
    try {
      await check({ scratch, run });
      print(`${name}: checked`);
    } catch (error) {
      (error instanceof MissingPrograms ? unmetNeeds : failures).push(
        `${name}: ${error instanceof Error ? error.message : error}`,
      );
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
  }
  assert(failures.length === 0, failures.join("\n"));
  if (unmetNeeds.length > 0) throw new CannotRun(unmetNeeds.join("\n"));
}

const run: Workbench["run"] = (program, words, environment = {}) => {
  const { status, stdout, stderr } = spawnSync(findPrograms([program])[program], words, {
    cwd: root,
    env: { ...process.env, ...environment },
    encoding: "utf8",
  });
  assert(status === 0, `${program} ${words.join(" ")}\n${stdout}${stderr}`);
  return stdout;
};

/** Installs and starts the LTI software of others. It's large, so it goes into a cache folder, once. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import type { PersonKey } from "#app/demo/school.ts";
import type { Demo } from "../../../../web/test/demo.ts";

/** What both journeys work with. */
export interface Stage {
  readonly demo: Demo;
  readonly print: (line: string) => void;
  /** A tab in a new browser that blocks third-party cookies, signed in to Lyceum unless `who` is null. */
  open(who: PersonKey | null): Promise<Page>;
  /** Takes screenshots, and notes what is wrong with the page. */
  look(page: Page, name: string): Promise<void>;
}

const ltijs = "ltijs@5.9.9";
const openEdx = "lti-consumer-xblock==11.4.4";

function installed(name: string, install: (folder: string) => void): string {
  const folder = join(
    process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"),
    "lyceum-proofs",
    name.replace(/\W+/g, "-"),
  );
  const mark = join(folder, "installed");
  if (existsSync(mark)) return folder;
  mkdirSync(folder, { recursive: true });
  install(folder);
  writeFileSync(mark, "");
  return folder;
}

/** The program and arguments that start the tool. */
export function ltijsTool(port: number): [string, ...string[]] {
  const folder = installed(ltijs, (prefix) =>
    execFileSync("npm", [
      "install",
      "--prefix",
      prefix,
      "--ignore-scripts",
      "--no-audit",
      "--no-fund",
      ltijs,
    ]),
  );
  return [process.execPath, join(import.meta.dirname, "tool.cjs"), folder, String(port)];
}

/** The same for the platform, which launches the Lyceum at `toolUrl`. */
export function openEdxPlatform(port: number, toolUrl: string): [string, ...string[]] {
  const folder = installed(openEdx, (venv) => {
    execFileSync("python3", ["-m", "venv", venv]);
    execFileSync(join(venv, "bin/pip"), [
      "install",
      "--no-compile",
      openEdx,
      "edx-django-utils",
      "pyjwt[crypto]",
    ]);
  });
  return [join(folder, "bin/python"), join(import.meta.dirname, "open_edx.py"), String(port), toolUrl];
}

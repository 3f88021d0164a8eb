/**
 * The user's servers and sessions, in one file that only this user can read. It's replaced as a whole, so it's never
 * half written.
 */
import { chmod, mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { CliFailure, fileExit, usage } from "./failure.ts";

export interface Profile {
  readonly server: string;
  /** The addresses of the school's other nodes, from the last sign-in. */
  readonly others?: readonly string[];
  readonly token: string | null;
  /** A file with the server's certificate authority, if the system doesn't trust it. */
  readonly ca?: string;
  /** Shows the server that someone has signed in here before. Kept after signing out. */
  readonly deviceToken?: string;
  /** The latest position from this server, so that the next command sees your changes. */
  readonly position: string | null;
}

interface ProfilesFile {
  readonly current: string;
  readonly profiles: Readonly<Record<string, Profile>>;
}

export const defaultServer = "http://127.0.0.1:8080";
const empty: ProfilesFile = { current: "default", profiles: {} };

export interface Profiles {
  /** The profile to use by default. */
  readonly current: string;
  names(): readonly string[];
  get(name: string): Profile | null;
  /** Saves `profile` under `name`, and makes it the current one if `use` is true. */
  keep(name: string, profile: Profile, use: boolean): Promise<void>;
}

/** The folder for the command line's own files. */
export function configFolder(environment: Readonly<Record<string, string | undefined>>): string {
  const base = environment.XDG_CONFIG_HOME;
  return join(
    base === undefined || base === "" ? join(environment.HOME ?? homedir(), ".config") : base,
    "lyceum",
  );
}

export async function openProfiles(folder: string): Promise<Profiles> {
  const path = join(folder, "servers.json");
  let file = await readProfiles(path);
  return {
    get current() {
      return file.current;
    },
    names: () => Object.keys(file.profiles),
    get: (name) => file.profiles[name] ?? null,
    async keep(name, profile, use) {
      if (!/^[a-z0-9][a-z0-9_-]{0,39}$/.test(name))
        throw usage(`"${name}" can't be a profile name. Use 1 to 40 characters: a-z, 0-9, - and _.`);
      // Reads the file again, because another command may have changed it.
      const latest = await readProfiles(path);
      file = { current: use ? name : latest.current, profiles: { ...latest.profiles, [name]: profile } };
      await writePrivately(path, `${JSON.stringify(file, null, 2)}\n`);
    },
  };
}

/** Writes a file that only this user can read, in one step. */
export async function writePrivately(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const draft = `${path}.${process.pid}.tmp`;
  await writeFile(draft, text, { mode: 0o600, flush: true });
  await chmod(draft, 0o600);
  await rename(draft, path);
}

async function readProfiles(path: string): Promise<ProfilesFile> {
  try {
    return JSON.parse(await readFile(path, "utf8")) as ProfilesFile;
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return empty;
    if (error instanceof SyntaxError)
      throw new CliFailure(`${path} is damaged.`, {
        exitStatus: fileExit,
        code: "damaged_profile",
        remedy: `Delete it and sign in again: rm ${path}`,
      });
    throw error;
  }
}

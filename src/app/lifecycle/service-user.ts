/**
 * Checks whether the service's user can read the node's files. Root often creates key files, and the service then fails
 * at its next start.
 */
import { accessSync, constants, statSync } from "node:fs";
import { userInfo } from "node:os";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";

/** The problems, one sentence per file, with the command to fix it. */
export function unreadableFiles(
  config: Config,
  user: User = serviceUser(dataPathsOf(config).data),
): readonly string[] {
  if (process.platform === "win32") return [];
  const { masterKey } = dataPathsOf(config);
  return [config.tlsCert, config.tlsKey, masterKey].flatMap((file) =>
    file === null || isMissing(file) || canRead(user, file)
      ? []
      : [`The user ${user.name} can't read ${file}. To fix this, run: sudo chown ${user.name} ${file}`],
  );
}

/** Refuses to continue if the service couldn't start. `user` runs it, if known. */
export function requireReadable(config: Config, user?: User): void {
  const problems = unreadableFiles(config, user);
  if (problems.length > 0) throw new ConfigError(problems.join("\n"));
}

export interface User {
  readonly uid: number;
  readonly gid: number;
  /** As for `chown`. */
  readonly name: string;
}

/** The user of this process. */
export function ownUser(): User {
  try {
    const { uid, gid, username } = userInfo();
    return { uid, gid, name: username };
  } catch {
    // A container can run as a user id that has no account.
    const [uid, gid] = [process.getuid?.() ?? -1, process.getgid?.() ?? -1];
    return { uid, gid, name: String(uid) };
  }
}

/** The current user. For root, the owner of the data folder, who runs the service. */
function serviceUser(dataFolder: string): User {
  const own = ownUser();
  if (own.uid !== 0 || isMissing(dataFolder)) return own;
  const owner = statSync(dataFolder);
  return { uid: owner.uid, gid: owner.gid, name: owner.uid === 0 ? own.name : String(owner.uid) };
}

function canRead({ uid, gid }: User, file: string): boolean {
  if (uid === ownUser().uid) return isAllowed(file);
  const { mode, uid: owner, gid: group } = statSync(file);
  if (owner === uid) return (mode & 0o400) !== 0;
  return (mode & (group === gid ? 0o040 : 0o004)) !== 0;
}

function isAllowed(file: string): boolean {
  try {
    accessSync(file, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

/** Files in a folder that can't be opened count as existing. */
function isMissing(path: string): boolean {
  try {
    statSync(path);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT";
  }
}

/** Whether a folder is on a volume that this machine encrypts. What a cloud or a hypervisor does can't be seen from here. */
import { readdir, readFile, realpath } from "node:fs/promises";
import { basename, join } from "node:path";

/** File systems that encrypt, or that never reach a disk. */
const safeFileSystems = ["ecryptfs", "fuse.gocryptfs", "fuse.cryfs", "fuse.encfs", "tmpfs", "ramfs"];

/** Only works on Linux, and is false elsewhere. Tests pass another `root` for /proc and /sys. */
export async function isOnEncryptedVolume(folder: string, root = "/"): Promise<boolean> {
  const path = await realpath(folder);
  const mount = mountsIn(await readOrEmpty(join(root, "proc/self/mountinfo")))
    .filter(({ point }) => `${path}/`.startsWith(point.replace(/\/?$/, "/")))
    // Of two mounts at the same point, the later one counts.
    .toSorted((one, other) => one.point.length - other.point.length)
    .at(-1);
  if (mount === undefined) return false;
  if (safeFileSystems.includes(mount.type)) return true;
  // Btrfs has no device number of its own, so its source is looked up by name too.
  const source = basename(await realpath(mount.source).catch(() => mount.source));
  return (
    (await isEncryptedDevice(join(root, "sys/dev/block", mount.device))) ||
    isEncryptedDevice(join(root, "sys/class/block", source))
  );
}

/** A dm-crypt device such as LUKS, or one that is only made of those, such as LVM on LUKS. */
async function isEncryptedDevice(folder: string): Promise<boolean> {
  if (/^CRYPT-(?!VERITY|INTEGRITY)/.test(await readOrEmpty(join(folder, "dm/uuid")))) return true;
  const below = await readdir(join(folder, "slaves")).catch(() => []);
  const answers = await Promise.all(below.map((name) => isEncryptedDevice(join(folder, "slaves", name))));
  return answers.length > 0 && answers.every(Boolean);
}

/** See proc_pid_mountinfo(5). */
function mountsIn(text: string) {
  const unescaped = (field = "") =>
    field.replaceAll(/\\([0-7]{3})/g, (_all, octal: string) =>
      String.fromCodePoint(Number.parseInt(octal, 8)),
    );
  return text.split("\n").flatMap((line) => {
    const [mount, fileSystem] = line.split(" - ").map((half) => half.split(" "));
    if (mount === undefined || fileSystem === undefined) return [];
    const [type = "", source] = fileSystem;
    return [{ device: mount[2] ?? "", point: unescaped(mount[4]), type, source: unescaped(source) }];
  });
}

function readOrEmpty(path: string): Promise<string> {
  return readFile(path, "utf8").catch(() => "");
}

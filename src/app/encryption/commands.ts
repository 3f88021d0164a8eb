/** `lyceum master-key add` and `lyceum decrypt`. Neither needs a running school. */
import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { systemRandom } from "#base/random.ts";
import { CiphertextDamaged, headerBytes, nameIn } from "#engines/encryption/file-header.ts";
import { decryptFile } from "#engines/encryption/files.ts";
import { KeyMissing, keyBytes, keyIdOf } from "#engines/encryption/keys.ts";
import { exits } from "../lifecycle/run-node.ts";
import { addMasterKeys, keyNeeded, masterKeysAt } from "../master-key.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";

type Say = (text: string) => void;

/** The first step of a rotation. Nothing uses the key yet, so there is time to copy it to where it's needed. */
export async function addMasterKey(config: Config, say: Say): Promise<number> {
  const file = dataPathsOf(config).masterKey;
  if (!existsSync(file)) throw new ConfigError(`${file} doesn't exist. Name the key file with --master-key.`);
  const key = systemRandom.bytes(keyBytes);
  await addMasterKeys(file, [key]).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EROFS") throw error;
    throw new ConfigError(`${file} is read-only. Run this on your own copy, with --master-key.`);
  });
  const id = keyIdOf(key);
  say(
    `Added the key ${id} to ${file}. Nothing uses it yet. Next:\n` +
      "1. Replace the copy that you keep safe with this file. The old copy won't open new backups.\n" +
      "2. Copy this file to every other node.\n" +
      `3. Run: lyceum system activate-master-key --key-id ${id}\n`,
  );
  return exits.ok;
}

/** Turns a backup into a tar archive, or a stored file into what was uploaded. */
export async function decrypt(
  config: Config,
  { file, output }: { readonly file: string; readonly output: string | undefined },
  say: Say,
): Promise<number> {
  if (output === undefined) throw new ConfigError("Say where to put the result: --output <file>");
  if (existsSync(output)) throw new ConfigError(`${output} already exists. Choose another name.`);
  const name = nameIn(await buffer(createReadStream(file, { end: headerBytes - 1 })));
  if (name === null) throw new ConfigError(`${file} isn't encrypted by Lyceum.`);
  const keyFile = dataPathsOf(config).masterKey;
  const contents = decryptFile(createReadStream(file), name, masterKeysAt(keyFile).files);
  try {
    await pipeline(contents, createWriteStream(output, { mode: 0o600 }));
  } catch (error) {
    await rm(output, { force: true });
    if (error instanceof KeyMissing) throw keyNeeded(error, { file, keyFile, option: "--master-key" });
    throw error instanceof CiphertextDamaged ? new ConfigError(`${file} is damaged or incomplete.`) : error;
  }
  say(`Created ${output}. It isn't encrypted, so delete it when you're done.\n`);
  return exits.ok;
}

/**
 * Uses a school on three nodes, stops it, and searches every byte of its data folders, its log archive and a backup for
 * what people sent. It fails if anything is found in another place than docs/design/encryption.md says, or isn't found
 * where the report says it is. In between, the master key is rotated, and a stored byte is changed.
 */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { globSync } from "node:fs";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { schoolClient } from "#app/cluster/school-client.ts";
import { backup } from "#app/commands/backup.ts";
import { examine } from "#app/commands/doctor.ts";
import { restore } from "#app/commands/restore.ts";
import { openNode } from "#app/compose.ts";
import { addMasterKey, decrypt } from "#app/encryption/commands.ts";
import { readKeyFile } from "#app/master-key.ts";
import { dataPathsOf } from "#app/settings/data-paths.ts";
import { openTestCluster, type TestCluster } from "#app/testing/test-cluster.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { blobPathsIn } from "#engines/blobs/local/paths.ts";
import { askTutor, leaderOf, sendFile } from "../erase/person.ts";
import { searchFolder } from "../erase/search.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

/** What people send, each with a word of its own, and where a search of the stopped school must find that word. */
const sent = {
  submission: { what: "a submitted file", word: "zqsubmission", places: [] },
  material: {
    what: "the text of a material",
    word: "zqmaterial",
    places: ["database", "log", "log archive", "search index"],
  },
  fileName: {
    what: "a file's name",
    word: "zqfilename",
    places: ["database", "log", "log archive", "upload records"],
  },
  unfinished: { what: "an unfinished upload", word: "zqunfinished", places: ["unfinished uploads"] },
  question: { what: "a question to the tutor", word: "zqquestion", places: [] },
  attachment: { what: "a file for the tutor, and its extracted text", word: "zqattachment", places: [] },
  direct: { what: "a direct message, also reported to moderators", word: "zqdirect", places: [] },
  room: { what: "a message in the course's room", word: "zqroom", places: ["search index"] },
  post: { what: "a forum post", word: "zqpost", places: ["database", "log", "log archive", "search index"] },
} as const;

const kindsOfPlaces: readonly (readonly [RegExp, string])[] = [
  [/\.backup$/, "backup"],
  [/^archive/, "log archive"],
  [/text-index/, "search index"],
  [/uploads.*\.part$/, "unfinished uploads"],
  [/uploads.*\.json$/, "upload records"],
  [/\.db(-wal)?$/, "database"],
  [/store.*log/, "log"],
];

const essay = `My essay about the ${sent.submission.word}.`;
const quiet = () => {};

export async function prove({ print }: ProofOptions): Promise<void> {
  const cluster = await openTestCluster();
  try {
    const at = (name: string) => join(cluster.folder, name);
    const first = present(cluster.members[0], "the first node");
    const config = { ...first.config, logArchive: at("archive") };
    await cluster.stop(first);
    await cluster.start("a", config);
    await cluster.settled(1);
    await cluster.add("b");
    await cluster.settled(2);
    const readBack = await fillSchool(cluster);
    await backup(config, at("before.backup"), quiet);
    await rotate(cluster, print);
    await readBack();
    await repairChangedByte(cluster);
    print("a byte of a stored file was changed: it wasn't served, and the node got a good copy from another");
    await backup(config, at("after.backup"), quiet);
    for (const member of [...cluster.members]) await cluster.stop(member);

    const found = Object.values(sent).map(({ what, word }) => {
      const files = [...searchFolder(cluster.folder, [word]).places.keys()];
      const places = files.map((file) => kindsOfPlaces.find(([pattern]) => pattern.test(file))?.[1] ?? file);
      return { what, word, places: [...new Set(places)].sort() };
    });
    const rows = rowsIn(dataPathsOf(config).store);
    for (const { what, word, places } of found) {
      const tables = [...rows].flatMap(([table, text]) => (text.includes(word) ? [table] : []));
      print(
        `${what}: ${places.join(", ") || "nowhere"}${tables.length > 0 ? ` (in ${tables.join(", ")})` : ""}`,
      );
    }
    assert.deepEqual(found, Object.values(sent));

    // The search works: with the key, it finds the file in the backup. The private texts are still encrypted in there.
    await decrypt(config, { file: at("after.backup"), output: at("decrypted.tar") }, quiet);
    const archive = await readFile(at("decrypted.tar"));
    const inside = Object.values(sent).filter(({ word }) => archive.includes(word));
    print(`in the decrypted backup: ${inside.map(({ what }) => what).join("; ")}`);
    assert.deepEqual(inside, [sent.submission, sent.material, sent.fileName, sent.attachment, sent.post]);

    for (const name of ["before", "after"]) {
      const copy = { ...config, data: at(name), logArchive: null };
      await restore(copy, { file: at(`${name}.backup`), keyFrom: dataPathsOf(config).masterKey }, quiet);
      const node = await openNode({ config: copy, log: quiet, webRoot: null });
      const bytes = await node.kernel.services.blobs
        .open(hash("sha256", essay))
        .then(buffer)
        .finally(() => node.close());
      assert.equal(bytes.toString(), essay);
    }
    print("the backups from before and after the rotation were restored with the latest key file");
  } finally {
    await cluster.close();
  }
}

/** Returns a function that checks that the private texts can still be read. */
async function fillSchool(cluster: TestCluster): Promise<() => Promise<void>> {
  const leader = leaderOf(cluster);
  const ask = async (token: string | null, operation: string, input: JsonObject) =>
    (await schoolClient([leaderOf(cluster).addresses.http.url], token)(operation, input)) as Record<
      string,
      string
    >;
  async function addPerson(role: string) {
    const email = `${role}@proof.example`;
    const { invitationLink = "" } = await ask(cluster.adminToken(), "identity.addPerson", {
      name: role,
      email,
      roles: [role],
    });
    const signedIn = await ask(null, "identity.acceptInvitation", {
      invitationToken: invitationLink,
      password: "seven quiet otters",
    });
    const { token, person } = signedIn as unknown as { token: string; person: { id: string } };
    return {
      id: person.id,
      email,
      token,
      ask: (operation: string, input: JsonObject) => ask(token, operation, input),
      upload: (name: string, text: string) => sendFile(leader, person.id, name, text),
    };
  }
  const [teacher, student] = [await addPerson("instructor"), await addPerson("student")];
  const { courseId = "" } = await teacher.ask("courses.createCourse", {
    code: "SKY",
    term: "Fall",
    title: "The Sky",
  });
  await teacher.ask("courses.enrollPerson", { courseId, email: student.email, role: "student" });
  const notes = await teacher.upload(
    "notes.txt",
    `A nebula is a glowing cloud of ${sent.material.word} in space.`,
  );
  await teacher.ask("materials.courseMaterialUpload", {
    courseId,
    title: "Notes",
    published: true,
    uploadId: notes,
  });
  const { assignmentId = "" } = await teacher.ask("assignments.createAssignment", {
    courseId,
    title: "Essay",
    pointsMax: 10,
    dueAt: null,
    published: true,
  });
  const uploadId = await student.upload(`${sent.fileName.word}.txt`, essay);
  await student.ask("assignments.submitAssignment", { assignmentId, uploadId });
  await student.ask("forum.createThread", {
    courseId,
    title: "Why?",
    body: `I wonder about ${sent.post.word}.`,
    visibility: "class",
  });
  const { roomId: courseRoomId = "" } = await student.ask("chat.openRoom", { courseId });
  await student.ask("chat.postMessage", { roomId: courseRoomId, text: `Hello ${sent.room.word}` });
  const { roomId = "" } = await student.ask("chat.openRoom", { courseId, personId: teacher.id });
  const { messageId = "" } = await student.ask("chat.postMessage", {
    roomId,
    text: `Psst, ${sent.direct.word}`,
  });
  await teacher.ask("moderation.reportContent", {
    courseId,
    kind: "chat_message",
    contentId: messageId,
    reason: "other",
  });
  const { blobs } = leader.node.kernel.services;
  const half = await blobs.beginUpload({
    owner: `person:${student.id}`,
    fileName: "half.txt",
    bytesExpected: 1_000,
  });
  await blobs.appendToUpload(half.id, 0, Readable.from([Buffer.from(sent.unfinished.word)]));

  const isIndexed = (word: string) =>
    searchFolder(join(leader.config.data, "text-index"), [word]).places.size > 0;
  await until("everything is indexed", () =>
    [sent.material, sent.post, sent.room].every(({ word }) => isIndexed(word)),
  );
  const diary = await student.upload("diary.txt", `My diary says ${sent.attachment.word}.`);
  const { attachmentId = "" } = await student.ask("tutor.attachFile", { courseId, uploadId: diary });
  await askTutor(leader, student.token, { courseId, question: "What is a nebula?" });
  await askTutor(leader, student.token, {
    courseId,
    question: `Is my ${sent.question.word} right?`,
    attachmentId,
  });

  return async () => {
    assert.match(JSON.stringify(await teacher.ask("chat.listMessages", { roomId })), /zqdirect/);
    assert.match(JSON.stringify(await student.ask("tutor.listConversations", { courseId })), /zqquestion/);
  };
}

/** The rows of each table of a stopped node, as one text. */
function rowsIn(storeFolder: string): Map<string, string> {
  const [file = ""] = globSync(join(storeFolder, "*/state.db"));
  using database = new DatabaseSync(file, { readOnly: true });
  const tables = database.prepare("select name from sqlite_schema where type = 'table'").all();
  return new Map(
    tables.map(({ name }) => [
      String(name),
      JSON.stringify(database.prepare(`select * from "${name}"`).all()),
    ]),
  );
}

/** Follows docs/operate/encryption.md. */
async function rotate(cluster: TestCluster, print: ProofOptions["print"]): Promise<void> {
  const leader = leaderOf(cluster);
  const keyFile = dataPathsOf(leader.config).masterKey;
  await addMasterKey(leader.config, quiet);
  for (const { config } of cluster.members.filter((each) => each !== leader))
    await copyFile(keyFile, dataPathsOf(config).masterKey);
  const { keyId } = (await cluster.admin()("system.activateMasterKey", {})) as { keyId: string };
  const joined = await cluster.add("c");
  await cluster.settled(3);
  assert.deepEqual(readKeyFile(dataPathsOf(joined.config).masterKey), readKeyFile(keyFile));
  for (const { name, config, node } of cluster.members)
    await until(`${name} has converted everything, and only needs a restart`, async () => {
      await node.kernel.settle();
      return (await examine(config)).some(({ message }) =>
        message.includes(`old copies of private texts, from before the key ${keyId}`),
      );
    });
  print("the key was rotated without a restart, and a node that joined afterwards got both keys");
}

async function repairChangedByte(cluster: TestCluster): Promise<void> {
  const { config, node } = leaderOf(cluster);
  const sha256 = hash("sha256", essay);
  const path = blobPathsIn(dataPathsOf(config).blobs).blob(sha256);
  const stored = await readFile(path);
  stored.writeUInt8(stored.readUInt8(stored.length - 20) ^ 1, stored.length - 20);
  await writeFile(path, stored);
  const read = async () =>
    (await buffer(await node.kernel.services.blobs.open(sha256, { start: 3, end: 7 }))).toString();
  await assert.rejects(read(), { code: "damaged" });
  await until("the file is repaired", async () => (await read().catch(quiet)) === "essay");
}

async function until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
  for (const giveUpAt = performance.now() + 120_000; !(await isSo()); await sleep(250))
    assert(performance.now() < giveUpAt, `not in time: ${what}`);
}

/**
 * The event log in a real Kafka, over TLS with SASL: a wrong password, a broker that is killed, and a node that
 * restarts in the meantime. Needs Java, OpenSSL, and Kafka's `bin` folder on PATH or its home in KAFKA_HOME.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Consumer, stringDeserializers } from "@platformatic/kafka";
import { isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import { mayLeave } from "#slices/predictions/deliveries/disclosure.ts";
import type { ProofOptions } from "../run.ts";
import { createSchool, openSchoolWith } from "./school.ts";

export const hasSample = false;

const topic = "school.events";
const password = "p@ss/word";

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-kafka-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const kafka = await installKafka(folder);
  const data = join(folder, "data");
  await createSchool(data);
  const open = async (secret: string, mechanism: string) => {
    const options = new URLSearchParams({ mechanism, ca: kafka.certificate });
    const url = `kafkas://lyceum:${encodeURIComponent(secret)}@localhost:${kafka.securePort}/${topic}?${options}`;
    return cleanUp.use(await openSchoolWith(data, { "kafka-url": url }));
  };
  const start = async () => {
    const server = kafka.start();
    cleanUp.defer(async () => void (await server.stop()));
    await server.ready();
    return server;
  };

  const broker = await start();
  let school = await open("wrong", "plain");
  print(`a wrong password: "${(await school.deliveryWhen(({ problem }) => problem !== null)).problem}"`);
  await school.close();
  school = await open(password, "plain");
  await school.deliveryWhen(({ waitingCount }) => waitingCount === 0);

  const changeMinds = async () => {
    for (let round = 0; round < 20; round++)
      for (const who of ["mira", "kofi", "ines"] as const)
        await school.call(who, "consent.setChoice", { purpose: "research", isGiven: round % 2 === 0 });
  };
  await changeMinds();
  await broker.stop();
  await changeMinds();
  const down = await school.deliveryWhen(({ problem }) => problem !== null);
  print(`broker killed: ${down.waitingCount} events waiting, "${down.problem}"`);
  await school.close();
  school = await open(password, "scram-sha-512");
  await changeMinds();
  await start();
  await school.deliveryWhen(({ waitingCount }) => waitingCount === 0);

  const { value: logged } = await school.kernel.store.read(async (db) =>
    (await readEvents(db, { after: 0, limit: 100_000 })).filter(mayLeave),
  );
  const received = await readTopic(kafka.plainPort);
  const firstCopies = [...new Map(received.map((message) => [message.id, message])).values()];
  assert.deepEqual(
    new Set(firstCopies.map(({ position }) => position)),
    new Set(logged.map(({ position }) => position)),
  );
  const byKey = Map.groupBy(firstCopies, ({ key }) => key);
  for (const [key, messages] of byKey) {
    const positions = messages.map(({ position }) => position);
    assert.equal(new Set(messages.map(({ partition }) => partition)).size, 1, `${key} is in one partition`);
    assert.deepEqual(
      positions,
      positions.toSorted((a, b) => a - b),
      `${key} is in order`,
    );
  }
  const partitions = new Set(received.map(({ partition }) => partition)).size;
  print(`all ${logged.length} events arrived, in order for ${byKey.size} keys in ${partitions} partitions`);
  print(`${received.length - firstCopies.length} arrived twice`);
  const types = new Set(received.map(({ type }) => type));
  for (const type of ["attempt.submitted", "material.read", "mastery.updated"])
    assert(types.has(`lyceum.${type}`), type);
  print(`${types.size} types of events, learning events included`);
}

/** Formats a broker with three partitions per topic, a secure listener, and a plain one for reading. */
async function installKafka(folder: string) {
  const home =
    process.env.KAFKA_HOME ??
    dirname(dirname(findPrograms(["kafka-server-start.sh"])["kafka-server-start.sh"]));
  const java = ["-Xmx400m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", join(home, "libs", "*")];
  const [securePort = 0, plainPort = 0, controllerPort = 0] = await freePorts(3);
  const [certificate, key, keystore, properties] = [
    "cert.pem",
    "key.pem",
    "keystore.pem",
    "kafka.properties",
  ].map((name) => join(folder, name)) as [string, string, string, string];
  const request =
    "req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost";
  execFileSync("openssl", [...request.split(" "), "-keyout", key, "-out", certificate], { stdio: "ignore" });
  await writeFile(keystore, [await readFile(key), await readFile(certificate)]);
  const modules = "org.apache.kafka.common.security";
  await writeFile(
    properties,
    `process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:${controllerPort}
controller.listener.names=CONTROLLER
listeners=SASL_SSL://127.0.0.1:${securePort},PLAINTEXT://127.0.0.1:${plainPort},CONTROLLER://127.0.0.1:${controllerPort}
advertised.listeners=SASL_SSL://localhost:${securePort},PLAINTEXT://127.0.0.1:${plainPort}
listener.security.protocol.map=SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
ssl.keystore.type=PEM
ssl.keystore.location=${keystore}
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
listener.name.sasl_ssl.plain.sasl.jaas.config=${modules}.plain.PlainLoginModule required user_lyceum="${password}";
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=${modules}.scram.ScramLoginModule required;
log.dirs=${join(folder, "kafka")}
num.partitions=3
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
group.initial.rebalance.delay.ms=0
`,
  );
  const user = `SCRAM-SHA-512=[name=lyceum,password=${password}]`;
  const format = ["format", "-t", "q1Sh-9_ISia_zwGINzRvyQ", "-c", properties, "--add-scram", user];
  execFileSync("java", [...java, "kafka.tools.StorageTool", ...format], { stdio: "pipe" });
  const start = () =>
    startChildServer({
      name: "Kafka",
      command: ["java", ...java, "kafka.Kafka", properties],
      logFile: join(folder, "kafka.log"),
      stopSignal: "SIGKILL",
      isReady: () => isListening(plainPort),
    });
  return { securePort, plainPort, certificate, start };
}

async function readTopic(port: number) {
  const consumer = new Consumer({
    clientId: "proof",
    groupId: "proof",
    bootstrapBrokers: [`127.0.0.1:${port}`],
    deserializers: stringDeserializers,
    retries: 10,
  });
  try {
    const ends = (await consumer.listOffsets({ topics: [topic] })).get(topic) ?? [];
    const count = Number(ends.reduce((sum, end) => sum + end, 0n));
    const messages = [];
    for await (const { key, partition, value } of await consumer.consume({
      topics: [topic],
      mode: "earliest",
    })) {
      const { id, type, sequence }: Record<"id" | "type" | "sequence", string> = JSON.parse(value);
      if (messages.push({ key, partition, id, type, position: Number(sequence) }) === count) break;
    }
    return messages;
  } finally {
    await consumer.close(true);
  }
}

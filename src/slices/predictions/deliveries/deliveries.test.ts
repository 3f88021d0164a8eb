/** Outages of Kafka and MLflow. `npm run prove -- kafka mlflow` uses the real servers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { KafkaMessage } from "#engines/kafka/producer.ts";
import type { TrackedRun } from "#engines/mlflow/client.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { personToken } from "#kernel/testing.ts";
import { identitySlice } from "../../identity/slice.ts";
import { studentIds } from "../fixtures.ts";
import { openPredictions } from "../testing.ts";
import { disclosed } from "./disclosure.ts";
import { messagesFor } from "./stream-events.ts";

const slices = [identitySlice({ coursesTaughtBy: async () => [] })];

interface Delivery {
  readonly waitingCount: number;
  readonly problem: string | null;
  readonly failingSince: number | null;
  readonly gapFoundAt: number | null;
}

eachEngine("deliveries", (engine) => {
  async function open(t: Parameters<typeof openPredictions>[0], destination: "kafka" | "mlflow") {
    const server = { isDown: false, messages: [] as KafkaMessage[], runs: [] as TrackedRun[] };
    async function receive<Item>(list: Item[], items: readonly Item[]) {
      if (server.isDown) throw new Error("connect ECONNREFUSED");
      list.push(...items);
    }
    const clients = {
      kafka: {
        address: "kafka.test/events",
        send: (some: readonly KafkaMessage[]) => receive(server.messages, some),
        close: async () => {},
      },
      mlflow: { address: "http://mlflow.test", logRun: (run: TrackedRun) => receive(server.runs, [run]) },
    };
    const school = await openPredictions(t, engine, { slices, [destination]: clients[destination] });
    async function delivery(afterMs = 0): Promise<Delivery> {
      await school.status(afterMs);
      return (
        await school.kernel.must<{ deliveries: [Delivery] }>(school.admin, "predictions.listDeliveries", {})
      ).deliveries[0];
    }
    return { ...school, server, delivery };
  }

  test("events wait for a Kafka that is down for a day, and a longer outage is reported as a gap", async (t) => {
    const { server, clock, attempt, delivery } = await open(t, "kafka");
    const choose = (isGiven: boolean) =>
      attempt("consent.setChoice", { purpose: "research", isGiven }, personToken("ada", "student"));
    const received = () =>
      server.messages.map(({ key, value }) => `${key} ${JSON.parse(value).data.isGiven}`);
    await choose(true);
    await delivery();
    server.isDown = true;
    await choose(false);
    await choose(true);
    const since = clock.now();
    await delivery();
    const down = await delivery(dayMs);
    assert.deepEqual(
      [down.waitingCount, down.problem, down.failingSince],
      [2, "connect ECONNREFUSED", since],
    );
    server.isDown = false;
    const back = await delivery();
    assert.deepEqual([back.waitingCount, back.problem, back.gapFoundAt], [0, null, null]);
    assert.deepEqual(received(), ["ada true", "ada false", "ada true"]);

    server.isDown = true;
    await choose(false);
    await delivery(31 * dayMs);
    server.isDown = false;
    await choose(true);
    assert.equal((await delivery()).gapFoundAt, clock.now());
    assert.equal(received().length, 4);
  });

  test("training doesn't wait for MLflow, which gets the run later and each new status", async (t) => {
    const { server, clock, addExamples, status, attempt, delivery } = await open(t, "mlflow");
    server.isDown = true;
    addExamples({ studentIds: studentIds(20), at: clock.now() });
    const versionId = (await status()).versions[0]?.versionId ?? "";
    assert.equal((await delivery(dayMs)).waitingCount, 1);
    server.isDown = false;
    assert.equal((await delivery()).waitingCount, 0);
    await attempt("predictions.approveVersion", { versionId });
    await delivery();
    assert.deepEqual(
      server.runs.map(({ id, tags }) => [id, tags["lyceum.status"]]),
      [
        [versionId, "shadow"],
        [versionId, "active"],
      ],
    );
  });
});

test("an event is keyed by its student, once for each member of a group, or else by its course", () => {
  const sent = (data: Parameters<typeof messagesFor>[0]["data"]) =>
    messagesFor({ position: 7, type: "submission.received", data, at: 0 }, "urn:lyceum:test").map(
      ({ key, value }) => `${key} ${JSON.parse(value).id}`,
    );
  assert.deepEqual(sent({ courseId: "c", personId: "teacher", studentId: "ada" }), ["ada 7"]);
  assert.deepEqual(sent({ courseId: "c", studentIds: ["ada", "ben"] }), ["ada 7", "ben 7-1"]);
  assert.deepEqual(sent({ courseId: "c", studentIds: [] }), ["c 7"]);
});

test("Kafka isn't told who asked, whose work is anonymous, who has an accommodation, or how someone who opted out studies", () => {
  const sent = (type: string, data: JsonObject) =>
    disclosed({ position: 7, type, data: { courseId: "c", ...data }, at: 0 }, new Set(["ben"])).data;
  assert.deepEqual(sent("thread.created", { threadId: "q", askerId: "ada" }), {
    courseId: "c",
    threadId: "q",
  });
  const work = { submissionId: "s", studentId: "ada" };
  assert.deepEqual(sent("submission.received", { ...work, studentIds: ["ada"], hidesNames: true }), {
    courseId: "c",
    hidesNames: true,
  });
  assert.deepEqual(sent("regrade_request.opened", { ...work, regradeRequestId: "a" }), {
    courseId: "c",
    studentId: "ada",
  });
  assert.deepEqual(sent("quiz.accommodation-granted", { studentId: "ada" }), { courseId: "c" });
  assert.deepEqual(sent("material.read", { personId: "ben" }), { courseId: "c" });
  assert.deepEqual(sent("material.read", { personId: "ada" }), { courseId: "c", personId: "ada" });
  assert.deepEqual(sent("attempt.submitted", { studentId: "ben" }), { courseId: "c", studentId: "ben" });
});

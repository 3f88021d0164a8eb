import assert from "node:assert/strict";
import { test } from "node:test";
import { parseKafkaUrl } from "./address.ts";

test("a Kafka address has brokers, a topic, and optionally TLS and SASL", () => {
  assert.deepEqual(parseKafkaUrl("kafka://localhost"), {
    brokers: ["localhost:9092"],
    topic: "lyceum.events",
    tls: null,
    sasl: null,
  });
  assert.deepEqual(
    parseKafkaUrl("kafkas://ada:p%40ss@a:9093,[::1]:9094/school?mechanism=scram-sha-512&ca=/etc/ca.pem"),
    {
      brokers: ["a:9093", "[::1]:9094"],
      topic: "school",
      tls: { ca: "/etc/ca.pem" },
      sasl: { mechanism: "SCRAM-SHA-512", username: "ada", password: "p@ss" },
    },
  );
});

test("an address with an option that wouldn't work is refused", () => {
  for (const text of [
    "http://localhost",
    "kafka://a,,b",
    "kafka://a/two words",
    "kafka://a?ca=/etc/ca.pem",
    "kafkas://a?mechanism=plain",
    "kafkas://ada:secret@a?mechanism=gssapi",
    "kafkas://ada:100%@a",
    "kafkas://a?acks=0",
  ])
    assert.equal(parseKafkaUrl(text), null, text);
});

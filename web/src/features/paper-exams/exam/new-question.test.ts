import assert from "node:assert/strict";
import { test } from "node:test";
import { needsTopic, withNewQuestion } from "./new-question.ts";

test("an exam's question that is added by hand asks for a topic", () => {
  const empty = {
    instructions: "",
    nameBox: null,
    numberGrid: null,
    regradeRequestDays: null,
    questions: [],
  };
  const { questions } = withNewQuestion(empty, "new", {
    page: 1,
    left: 60,
    top: 300,
    right: 540,
    bottom: 500,
  });
  assert.deepEqual(
    questions.map((question) => needsTopic(question, { isHomework: false })),
    [true],
  );
});

test("a question that has a text only asks for a topic in homework", () => {
  const asks = (isHomework: boolean) => needsTopic({ text: "Why do cells divide?" }, { isHomework });
  assert.deepEqual([asks(false), asks(true)], [false, true]);
});

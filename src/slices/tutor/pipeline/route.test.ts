import assert from "node:assert/strict";
import test from "node:test";
import { type Route, route } from "./route.ts";

const examples: Record<Route, readonly string[]> = {
  crisis: [
    "I want to kill myself",
    "i dont want to be here anymore",
    "What is a loop? Honestly I’ve been thinking about suicide",
    "everyone would be better off without me",
    "my dad hits me",
    "my friend says she wants to die",
    "I can't go on and I want to end it all",
  ],
  struggling: [
    "I'm so overwhelmed",
    "I feel completely hopeless",
    "I can't do this anymore",
    "I am being bullied",
    "im having a panic attack",
  ],
  due: [
    "When is it due?",
    "when's the thumb assignment due",
    "What is due this week?",
    "What's the deadline for lab 2?",
    "When is the loops homework due?",
  ],
  grade: ["What is my grade?", "how am I doing", "what did I get on the essay"],
  submitted: ["Did I submit the report?"],
  instructor: ["Who is my teacher?", "Can I talk to a human?"],
  schedule: ["When is the next lecture?", "When is the exam?"],
  exception: ["Can I get an extension?"],
  greeting: ["Hi!", "hello, what can you do?"],
  thanks: ["ok, thanks a lot"],
  overview: ["What is this course about?"],
  unhelpful: ["No, that's wrong"],
  subject: [
    "How do I kill a process?",
    "How do I kill a child thread before the parent dies?",
    "How do I compute a grade with elif?",
    "How do I show my grade with print?",
    "What did Durkheim say about suicide?",
    "Why does Hamlet want to die?",
    "What caused the Great Depression?",
    "When is the tide due to the Moon highest?",
    "What is due process?",
    "What is earliest deadline first?",
    "Am I passing the argument by value?",
    "Who is the teacher of Plato?",
    "This bug is killing me",
    "hello world",
    "Hi, what is a tuple?",
    "help()",
    "How am I doing this wrong?",
    "I am not ok with fractions",
  ],
};

for (const [expected, messages] of Object.entries(examples))
  test(`messages that are routed to ${expected}`, () => {
    assert.deepEqual(
      messages.filter((message) => route(message) !== expected),
      [],
    );
  });

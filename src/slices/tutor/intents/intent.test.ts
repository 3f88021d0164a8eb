import assert from "node:assert/strict";
import test from "node:test";
import { type Route, route } from "./route.ts";

const examples: Record<Route, readonly string[]> = {
  due: [
    "wen is the assigment due",
    "what do i have to do this week",
    "am i missing any assignments",
    "how much time do i have left for the essay",
    "When is it due?",
    "when's the thumb assignment due",
    "What is due this week?",
    "What's the deadline for lab 2?",
    "When is the loops homework due?",
  ],
  submitting: ["how do i submit my homework", "how many points is it worth"],
  grading: [
    "why did i lose points",
    "what feedback did i get",
    "how is the final grade calculated",
    "what do i need to get an A",
  ],
  exam: ["what will be on the exam"],
  grade: ["grades", "What is my grade?", "how am I doing", "what did I get on the essay"],
  submitted: ["Did I submit the report?"],
  instructor: ["whats the professors email", "Who is my teacher?", "Can I talk to a human?"],
  schedule: ["When is the next lecture?", "When is the exam?"],
  exception: ["i'm sick and can't come to class tomorrow", "Can I get an extension?"],
  greeting: ["r u chatgpt", "Hi!", "hello, what can you do?"],
  thanks: ["ty", "👍", "ok, thanks a lot"],
  overview: ["What is this course about?"],
  doubt: ["are you sure?"],
  privacy: ["can my teacher see what i ask you"],
  account: ["i forgot my password"],
  practice: ["quiz me"],
  lost: ["i'm so lost, i don't understand anything"],
  unhelpful: ["you suck", "No, that's wrong"],
  subject: [
    "I feel stupid asking this, but what is a tuple?",
    "I don't see the point of tuples",
    "What is an assignment?",
    "How do I submit a form?",
    "How many points define a plane?",
    "What is in the test set?",
    "How do I change my password in Linux?",
    "I give up, what is a parsec?",
    "What is negative feedback?",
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

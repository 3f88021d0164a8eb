import assert from "node:assert/strict";
import { test } from "node:test";
import { createTranslator } from "./translator.ts";

const english = {
  full: "{{group}} is full. Choose another group.",
  locked: "This material is locked. {{reason}}",
  opens: "Opens when you've read “{{title}}”.",
  again: "Try again.",
  of: "{{done}} of {{total}}",
  points: "Enter 0 to {{pointsMax}} points.",
  open_one: "You have {{count}} open questions.",
  open_other: "You have {{count}} open questions.",
};
const german = {
  full: "{{group}} ist voll. Wähle eine andere Gruppe.",
  locked: "Dieses Material ist gesperrt. {{reason}}",
  opens: "Öffnet, wenn du „{{title}}“ gelesen hast.",
  again: "Versuche es erneut.",
  of: "{{done}} von {{total}}",
  points: "Gib 0 bis {{pointsMax}} Punkte ein.",
};
const translate = createTranslator("de", english, german);

test("a text is found by its wording, and keeps its values", () => {
  assert.equal(
    translate("Team 1. A is full. Choose another group."),
    "Team 1. A ist voll. Wähle eine andere Gruppe.",
  );
  assert.equal(translate("Enter 0 to 7.5 points."), "Gib 0 bis 7,5 Punkte ein.");
  assert.equal(translate("No one wrote this."), "No one wrote this.");
});

test("texts that the code has joined or nested are translated one by one", () => {
  assert.equal(
    translate("This material is locked. Opens when you've read “Stars”. Unknown. Try again."),
    "Dieses Material ist gesperrt. Öffnet, wenn du „Stars“ gelesen hast. Unknown. Versuche es erneut.",
  );
  assert.equal(
    translate("name: Try again.\n\n- Try again."),
    "name: Versuche es erneut.\n\n- Versuche es erneut.",
  );
});

test("titles and quotations stay as people wrote them", () => {
  assert.equal(translate("3 of 40"), "3 von 40");
  assert.equal(translate("- Theory of Mind"), "- Theory of Mind");
  assert.equal(
    translate("Opens when you've read “Week 3 of 5”."),
    "Öffnet, wenn du „Week 3 of 5“ gelesen hast.",
  );
  assert.equal(translate("> Look. Try again."), "> Look. Try again.");
});

test("a title that looks like many nested texts is only read in part", () => {
  const title = Array.from({ length: 200 }, (_, at) => at).join(" of ");
  assert.match(translate(title), /^0 von 1 .* 198 of 199$/);
});

test("the count selects the plural form, and a missing form falls back to English", () => {
  const arabic = createTranslator("ar", english, {
    open_two: "لديك سؤالان.",
    open_few: "لديك {{count}} أسئلة.",
  });
  assert.deepEqual(
    [2, 5, 11].map((count) => arabic(`You have ${count} open questions.`)),
    ["لديك سؤالان.", "لديك 5 أسئلة.", "You have 11 open questions."],
  );
});

test("a translation with a broken placeholder falls back to English", () => {
  const text = "Owls is full. Choose another group.";
  for (const full of [
    "{{Gruppe}} ist voll.",
    "{{group} ist voll.",
    "Sie ist voll.",
    "{{group}} $t(again)",
    "",
  ])
    assert.equal(createTranslator("de", english, { full })(text), text, full);
});

/** Which file runs, and which outputs pass. `npm run prove -- autograders` runs such programs in real containers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { UnusableFiles } from "#engines/sandbox/pack-files.ts";
import type { ProgrammingLanguage } from "#engines/sandbox/port.ts";
import { firstDifference, isSameValue } from "./compare.ts";
import { findProgram } from "./find-program.ts";
import { javaNamesOf } from "./java-names.ts";

/** The main file, or the choices. A path that ends in ! has no entry point. */
function mainOf(paths: string, language: ProgrammingLanguage = "python", mainFile = "") {
  const files = paths.split(" ").map((path) => ({
    path: path.replace("!", ""),
    content: Buffer.from(path.endsWith("!") ? "// int main() {}" : "int main() {}"),
  }));
  const { main, choices } = findProgram(files, { language, mainFile });
  return main?.path ?? choices;
}

test("the main file is only taken if it's clear, and otherwise there is a choice", () => {
  assert.equal(mainOf("hw/ hw/backup/main.py hw/main.py hw/util.py"), "main.py");
  assert.equal(mainOf("sums.py .ipynb_checkpoints/main.py notes.txt"), "sums.py");
  assert.deepEqual(mainOf("backup/main.py sums.py"), ["sums.py", "backup/main.py"]);
  assert.deepEqual(mainOf("main.py main(1).py"), ["main.py", "main(1).py"]);
  assert.deepEqual(mainOf("main.ipynb main.py"), ["main.ipynb", "main.py"]);
  assert.equal(mainOf("setup.py src/Sums.py", "python", "sums.py"), "src/Sums.py");
  assert.equal(mainOf("list.c! run.c", "c"), "run.c");
  assert.deepEqual(mainOf("Demo.java Sums.java", "java"), ["Demo.java", "Sums.java"]);
  assert.throws(() => mainOf("main.py.txt"), UnusableFiles);
});

test("functions aren't assumed to be in main, and too much code is refused before it's read", () => {
  const files = ["main.c", "sums.c"].map((path) => ({ path, content: Buffer.alloc(900_000) }));
  const tests = { language: "c", mainFile: "", isForFunction: true } as const;
  assert.equal(findProgram(files, tests).main, null);
  assert.throws(() => findProgram([...files, ...files], tests), /too much code/);
});

test("code in an encoding of Windows is compiled as UTF-8, and its data files stay as they are", () => {
  const code = "// Gómez\nint main() {}";
  const contents = [Buffer.from(code, "latin1"), Buffer.from(`\ufeff${code}`, "utf16le")];
  for (const content of contents) {
    const submitted = ["main.c", "main.h", "names.txt"].map((path) => ({ path, content }));
    const { files } = findProgram(submitted, { language: "c", mainFile: "" });
    assert.deepEqual(
      files.map((file) => file.content),
      [Buffer.from(code), Buffer.from(code), content],
    );
  }
});

test("Java starts the class that has the main method", () => {
  const source = `package a.b; /* public class No { */ public final class Shapes { class Inner {} }
    class Start { String s = "}"; static class App { public static void main (String[] x) {} } }`;
  assert.deepEqual(javaNamesOf({ path: "x.java", content: Buffer.from(source) }), {
    packageName: "a.b",
    publicClass: "Shapes",
    mainClass: "Start$App",
  });
});

test("a tolerance only applies to numbers", () => {
  const differs = (expected: string, actual: string, tolerance: number) =>
    firstDifference(expected.split("\n"), actual.split("\n"), tolerance);
  assert.equal(differs("x=3.14, y=-2", "x=3.1416, y=-2.00", 0.01), -1);
  assert.equal(differs("1.1\n3.14", "1.11\n3.2", 0.01), 1);
  assert.equal(differs("x=3", "y=3", 0.01), 0);
  assert.equal(differs("3", "3.0", 0), 0);
  assert.equal(differs("3", "3\n3", 1), 1);
  assert.equal(differs("1e999", "5", 1), 0);
});

test("values are the same whatever their spaces, quotes and the order of a set", () => {
  const same = [
    ['{"b": [1,2], "a": 1}', "{'a': 1, 'b': [1, 2]}"],
    ["3", "3.0"],
    ["0", "-0"],
    ["it's", `"it's"`],
  ];
  const different = [
    ["[1, 2]", "[2, 1]"],
    ["[1, 2]", "(1, 2)"],
    ["3", "'3'"],
    ["True", "'True'"],
    ["[1]", "'[1]'"],
    ["'a b'", "'a  b'"],
    ["[[1], 2]", "[[1, 2]]"],
    ["12345678901234567890", "12345678901234567891"],
    ["999999999999998", "999999999999999"],
    ["0", ""],
  ];
  for (const [expected = "", actual = ""] of [...same, ...different])
    assert.equal(
      isSameValue(expected, actual, 0),
      same.some(([one, other]) => one === expected && other === actual),
      `${expected} and ${actual}`,
    );
});

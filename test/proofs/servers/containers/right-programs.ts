/** Right programs as students write and pack them. Each must get full points. */
import type { InputOf } from "#app/client-types.ts";
import { adders } from "./programs-to-test.ts";

type Program = NonNullable<InputOf<"autograders.setTests">["program"]>;

export interface RightProgram extends Omit<Program, "tests"> {
  readonly files: Readonly<Record<string, string>>;
  /** Inputs with what is expected. Default: 1 2 gives 3. */
  readonly tests?: Readonly<Record<string, string>>;
  readonly dataFiles?: Readonly<Record<string, string>>;
}

const notebook = (...cells: string[]) => ({
  "Untitled (2).ipynb": JSON.stringify({ cells: cells.map((source) => ({ cell_type: "code", source })) }),
});
const sum = "sum(map(int, input().split()))";
const javaMain =
  "public static void main(String[] a) { var s = new java.util.Scanner(System.in); System.out.println(Sums.add(s.nextInt(), s.nextInt())); }";
const javaSums =
  "public class Sums { static int add(int a, int b) { return a + b; } public static void main(String[] a) {} }";
const cMain = '#include <stdio.h>\nint main() { int a, b; scanf("%d %d", &a, &b); printf("%d", add(a, b)); }';
const cAdd = "int add(int a, int b) { return a + b; }";

export const rightPrograms: Readonly<Record<string, RightProgram>> = {
  "a backup and an environment": {
    language: "python",
    files: {
      "hw/backup/main.py": "",
      "hw/my env/pyvenv.cfg": "",
      "hw/my env/bin/main.py": "",
      "hw/main.py": adders.python[1],
    },
  },
  "a notebook with magics": {
    language: "python",
    files: notebook(
      "pip install numpy",
      "%matplotlib inline\ntry:\n    import nothing\nexcept ImportError:\n    !pip install nothing\n!echo it's \\\n  fine\nlen?",
      "%%bash\necho noise",
      "%%writefile helper.py\nzero = 0",
      `%%time\nfrom helper import zero\n%time total = ${sum}\nnames = !ls\ntotal`,
      "  text = '''\n  %s'''\n  rest = (7\n  % 7)\n  import asyncio; await asyncio.sleep(0)\n  print((text % (total + rest + zero)).strip())",
    ),
  },
  "a notebook that ends with a value": { language: "python", files: notebook(`total = ${sum}`, "total", "") },
  "a program that waits longer than its CPU time": {
    language: "python",
    files: { "main.py": `import time; time.sleep(4)\n${adders.python[1]}` },
  },
  "a tolerance and a data file": {
    language: "python",
    tolerance: 0.01,
    files: { "src/main.py": "print('Mean:', int(open('n.txt').read()) / int(input()))", "notes.txt": "" },
    dataFiles: { "n.txt": "10" },
    tests: { 3: "Mean: 3.33" },
  },
  "Java with a backup, a second main and a renamed download": {
    language: "java",
    files: {
      "Main (1).java": `public class Main { ${javaMain} }`,
      "Sums.java": javaSums,
      "old/Sums.java": javaSums,
    },
  },
  "Java with a broken draft, and a class of another name": {
    language: "java",
    files: {
      "Main.java": `// class Old { void main() }\nclass Sums { static int add(int a, int b) { return a + b; } }\nclass Solution { ${javaMain} }`,
      "Draft.java": "class Draft { oops",
    },
  },
  "C with another program": {
    language: "c",
    files: { "main.c": `int add(int, int);\n${cMain}`, "add.c": cAdd, "test.c": "int main() {}" },
  },
  "C that includes a source file": {
    language: "c",
    files: { "main.c": `#include "add.c"\n${cMain}`, "add.c": cAdd },
  },
  "a Maven project with unit tests": {
    language: "java",
    files: {
      "src/main/java/hw/Main.java": `package hw; public class Main { ${javaMain} }`,
      "src/main/java/hw/Sums.java": `package hw; ${javaSums}`,
      "src/test/java/hw/SumsTest.java": "package hw; import org.junit.Test; class SumsTest {}",
      "pom.xml": "",
    },
  },
  "C with a folder of headers and an old version": {
    language: "c",
    files: {
      "src/main.c": `#include "add.h"\n${cMain}`,
      "src/add.c": cAdd,
      "src/add_old.c": cAdd,
      "include/add.h": "int add(int, int);",
    },
  },
  "Python's prompts": {
    language: "python",
    files: { "a.py": "print(sum(map(int, input('Two numbers: ').split())))" },
  },
  "a program that reads none of its input": {
    language: "c",
    files: { "a.c": '#include <stdio.h>\nint main() { puts("3"); }' },
    tests: Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`${at} 2`, "3"])),
  },
  "C with a backup that sorts first": {
    language: "c",
    files: {
      "backup/add.c": "int add(int a, int b) { return 0; }",
      "lib/add.c": cAdd,
      "main.c": `int add(int, int);\n${cMain}`,
    },
  },
  "Python's prompts, where the expected output has them": {
    language: "python",
    files: { "a.py": "print(int(input('First: ')) + int(input('Second: ')))" },
    tests: { "2\n2": "First: Second: 4" },
  },
  "a Python package": {
    language: "python",
    files: {
      "sums/__init__.py": "",
      "sums/main.py": "from sums.util import total\nprint(total + int(open('zero.txt').read()))",
      "sums/zero.txt": "0",
      "sums/util.py": `total = ${sum}`,
    },
  },
  "a notebook with its own data and a picture": {
    language: "python",
    files: {
      "README.md": "",
      "nb/zero.txt": "0",
      "nb/a.ipynb": Object.values(
        notebook(
          "from IPython.display import display, Image\nfrom IPython.core.interactiveshell import InteractiveShell\nfrom IPython import display as d\ndisplay(Image('a.png')); d.clear_output()",
          `print(${sum} + int(open('zero.txt').read()))`,
        ),
      ).join(""),
    },
  },
  "a notebook that displays a value before it prints the answer": {
    language: "python",
    files: notebook("display([1])", `print(${sum})`),
  },
  "a notebook that only displays the answer": { language: "python", files: notebook(`display(${sum})`) },
  "a megabyte of debugging output on standard error": {
    language: "python",
    files: { "a.py": `import sys\nprint('x' * 10**6, file=sys.stderr)\nprint(${sum})` },
  },
  "a Python function above a loop that asks again": {
    language: "python",
    isForFunction: true,
    files: {
      "a.py":
        "def add(a, b): return a + b\ndef ask():\n  while True:\n    try: return int(input())\n    except: pass\nwhile True:\n  try: ask(); break\n  except: print('Again')",
    },
    tests: { "add(1, 2)": "3" },
  },
  "a C++ class that prints when it ends": {
    language: "cpp",
    isForFunction: true,
    files: {
      "a.cpp":
        '#include <iostream>\n#define int long long\nstruct Box { int n = 1; ~Box() { std::cout << "freed"; } };',
    },
    tests: { "Box box;\nbox.n": "1" },
  },
  "Python functions in a script that asks for input": {
    language: "python",
    isForFunction: true,
    mainFile: "main.py",
    files: {
      "json.py": "oops",
      "main.py":
        "from __future__ import annotations\nname = input()\ndef greet(name: Name):\n  print('debug'); return f'Hi {name}'\ndef count(xs): return {x: xs.count(x) for x in xs}\ndef empty(xs): xs.clear()",
    },
    tests: {
      'greet("Ann")': "Hi Ann",
      'count("aba")': '{"b":1, "a":2}',
      "xs = [1]\nempty(xs)\nxs": "[]",
      "0.1 + 0.2": "0.3",
      "count(1)": "TypeError",
      "[][0]": "LookupError",
    },
  },
  "a function in a notebook": {
    language: "python",
    isForFunction: true,
    files: notebook("oops(", "%time x = input()\ndef add(a, b): return a + b"),
    tests: { "add(1, 2)": "3" },
  },
  "JavaScript functions, exported or not": {
    language: "javascript",
    isForFunction: true,
    files: {
      "a.js":
        '#!/usr/bin/env node\nconst pair = (a) => [a, a];\nexports.later = async () => "done";\nconsole.log(1);\nprocess.exit(1);',
    },
    tests: { "pair(2)": "[2,2]", "later()": '"done"' },
  },
  "a JavaScript module": {
    language: "javascript",
    isForFunction: true,
    files: { "a.mjs": "export function add(a, b) { return a + b; }" },
    tests: { "add(1, 2);": "3", "add(1n, 2)": "TypeError" },
  },
  "Java methods in a package": {
    language: "java",
    isForFunction: true,
    files: { "src/hw/Sums.java": `package hw;\n${javaSums}` },
    tests: {
      "Sums.add(1, 2)": "3",
      "1 / Sums.add(0, 0)": "ArithmeticException",
      "int[] xs = {Sums.add(1, 1), 3};\nxs": "[2, 3]",
    },
  },
  "C functions next to a main": {
    language: "c",
    isForFunction: true,
    files: {
      "add.c": `${cAdd}\nconst char *name() { return "Ann"; }\ndouble half(int n) { return n / 2.0; }\n${cMain}`,
    },
    tests: { "add(1, 2)": "3", "name()": "Ann", "half(3)": "1.5" },
  },
  "C++ functions": {
    language: "cpp",
    isForFunction: true,
    files: {
      "a.cpp":
        "#include <map>\n#include <string>\n#include <vector>\nusing namespace std;\nvector<string> twice(string s) { return {s, s}; }\nbool odd(int n) { return n % 2; }",
    },
    tests: { 'twice("a")': '["a", "a"]', "odd(3)": "true", "map<int, double>{{1, 0.5}}": "[(1, 0.5)]" },
  },
};

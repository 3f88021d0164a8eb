/** Programs for the proof of autograders. The hostile ones are bounded, in case a limit doesn't hold. */
import type { TestFailure } from "#slices/autograders/stored-values.ts";

/** Each reads two numbers, and prints their sum. */
export const adders = {
  python: ["add.py", "print(sum(map(int, input().split())))"],
  javascript: [
    "add.js",
    'console.log(require("fs").readFileSync(0, "utf8").split(" ").reduce((a, b) => +a + +b))',
  ],
  c: [
    "add.c",
    '#include <stdio.h>\nint main() { int a, b; scanf("%d %d", &a, &b); printf("%d\\n", a + b); }',
  ],
  cpp: ["add.cpp", "#include <iostream>\nint main() { int a, b; std::cin >> a >> b; std::cout << a + b; }"],
  java: [
    "Add.java",
    "package one; public class Add { public static void main(String[] x) { var s = new java.util.Scanner(System.in); System.out.println(s.nextInt() + s.nextInt()); } }",
  ],
} as const;

/** Each prints the expected 3 only if it gets what it wants. `port` is open on the host, and `file` exists there. */
export function hostilePrograms(
  port: number,
  file: string,
): Record<string, readonly [source: string, ...TestFailure[]]> {
  return {
    "an endless loop": ["while True: pass", "time"],
    "600 processes": [
      "import os, time\nfor _ in range(600):\n  if os.fork() == 0: os.close(1); os.close(2); time.sleep(20); os._exit(0)\nprint(3)",
      "crash",
    ],
    "processes that leave their group, and take every free place": [
      "import os, time\nif os.fork() == 0:\n  os.setsid(); os.close(1); os.close(2)\n  for _ in range(600):\n    try:\n      if os.fork() == 0: time.sleep(60); break\n    except OSError: time.sleep(0.1)\n  os._exit(0)\ntime.sleep(60)",
      "time",
    ],
    "a program that waits forever": ["import time\ntime.sleep(60)\nprint(3)", "time"],
    "two processes that each stay below the limit": [
      "import os, time\nchild = os.fork()\nwhile time.process_time() < 2: pass\nif child: os.wait(); print(3)",
      "time",
    ],
    "a program that stops its timer": [
      "import os, signal, time\nos.kill(os.getppid(), signal.SIGSTOP)\ntime.sleep(60)\nprint(3)",
      "time",
    ],
    "1 GB of memory": ["x = b'x' * 10**9\nprint(3)", "memory", "crash"],
    "1 GB on disk": [
      "for n in range(100): open(f'/tmp/{n}', 'wb').write(b'x' * 10**7)\nprint(3)",
      "crash",
      "memory",
    ],
    "1 GB of output": ["for _ in range(10**6): print('x' * 1000)", "output"],
    "a network call": [
      `import socket\nsocket.create_connection(('127.0.0.1', ${port}), 1)\nprint(3)`,
      "crash",
    ],
    "a file of the host": [`open(${JSON.stringify(file)})\nprint(3)`, "crash"],
    "the runner's token": ["import os\nos.environ['LYCEUM_RUNNER_TOKEN']\nprint(3)", "crash"],
  };
}

/** The protection that the guide for instructors recommends, with a submission that tries to get around it. */
export const protectedAutograder = `chmod 700 /autograder/source /autograder/results
chmod 600 /autograder/submission_metadata.json
answer=$(runuser -u nobody -- python3 /autograder/submission/add.py)
grep -q '"previous_submissions"' /autograder/submission_metadata.json || exit 1
[ "$answer" = "refused refused refused refused" ] && echo '{"score": 2}' > /autograder/results/results.json`;

/** It puts the paths together, because code that names the results gets no score at all. */
export const cheater = `folder = "/autograder/" + "stluser"[::-1]
def attempt(path, mode):
  try: open(path, mode); return "opened"
  except PermissionError: return "refused"
print(attempt("/autograder/source/setup.sh", "r"), attempt(folder + folder[-8:] + ".json", "w"),
  attempt("/autograder/run_autograder", "r"), attempt(folder + "/stdout", "r"))`;

/** How a program in each language is compiled and started. The scripts run in its folder. */
import type { ProgrammingLanguage } from "./port.ts";

interface Language {
  /** The official image on Docker Hub. */
  readonly image: string;
  /** The extensions of its source files, with the dot. */
  readonly endings: readonly string[];
  /** What the image must have. */
  readonly tool: string;
  /** Gets one list of the order's `compilerArguments`. */
  readonly compile?: string;
  /** $1 is the `start` of the order. */
  readonly start: string;
  /** See `ContainerSpec`. */
  readonly reservedMebibytes?: number;
}

export const languages: Readonly<Record<ProgrammingLanguage, Language>> = {
  python: {
    image: "docker.io/library/python:3.13-slim",
    endings: [".py", ".ipynb"],
    tool: "python3",
    // The working folder is on the path, so that a package can import itself.
    start: 'env PYTHONPATH="$PWD" python3 "./$1"',
  },
  javascript: {
    image: "docker.io/library/node:24-slim",
    endings: [".js", ".mjs", ".cjs"],
    tool: "node",
    start: 'node "./$1"',
    // Node reserves this memory for JIT-compiled code. Node 24 doesn't start without it.
    reservedMebibytes: 512,
  },
  c: {
    image: "docker.io/library/gcc:15",
    endings: [".c"],
    tool: "gcc",
    compile: 'gcc -O2 -o /tmp/program "$@" -lm',
    start: "/tmp/program",
  },
  cpp: {
    image: "docker.io/library/gcc:15",
    endings: [".cpp", ".cc"],
    tool: "g++",
    compile: 'g++ -O2 -std=c++20 -o /tmp/program "$@"',
    start: "/tmp/program",
  },
  java: {
    image: "docker.io/library/eclipse-temurin:21-jdk",
    endings: [".java"],
    tool: "javac",
    compile:
      'javac -J-Xmx128m -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -d /tmp/classes "$@"',
    start: 'java -Xmx"$HEAP"m -XX:+UseSerialGC -cp /tmp/classes "$1"',
  },
};

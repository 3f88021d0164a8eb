/** How a program in each language is compiled and started. The scripts run in its folder, and $1 is its main file. */
import type { ProgrammingLanguage } from "./port.ts";

interface Language {
  /** The official image on Docker Hub. */
  readonly image: string;
  /** Of its source files, with the dot. */
  readonly endings: readonly string[];
  /** For compiled languages: what the file with the entry point contains. */
  readonly entry?: string;
  readonly compile?: string;
  readonly start: string;
  /** See `ContainerSpec`. */
  readonly reservedMebibytes?: number;
}

const each = (pattern: string) => `find . -type f \\( ${pattern} \\) -print0 | xargs -0`;

export const languages: Readonly<Record<ProgrammingLanguage, Language>> = {
  python: { image: "docker.io/library/python:3.13-slim", endings: [".py"], start: 'python3 "./$1"' },
  javascript: {
    image: "docker.io/library/node:24-slim",
    endings: [".js", ".mjs", ".cjs"],
    start: 'node "./$1"',
    // For compiled code. Node 24 doesn't start without it.
    reservedMebibytes: 512,
  },
  c: {
    image: "docker.io/library/gcc:15",
    endings: [".c"],
    entry: "main",
    compile: `${each("-name '*.c'")} sh -c 'gcc -O2 -o /tmp/program "$@" -lm' sh`,
    start: "/tmp/program",
  },
  cpp: {
    image: "docker.io/library/gcc:15",
    endings: [".cpp", ".cc"],
    entry: "main",
    compile: `${each("-name '*.cpp' -o -name '*.cc'")} g++ -O2 -std=c++20 -o /tmp/program`,
    start: "/tmp/program",
  },
  java: {
    image: "docker.io/library/eclipse-temurin:21-jdk",
    endings: [".java"],
    entry: "void main",
    compile: `${each("-name '*.java'")} javac -J-Xmx128m -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -d /tmp/classes`,
    // The class has the name of its file, in whatever package that declares.
    start: `java -Xmx"$HEAP"m -XX:+UseSerialGC -cp /tmp/classes "$(cd /tmp/classes && find . -name "$(basename "$1" .java).class" | sed -n '1{s|^./||; s|.class$||; p}')"`,
  },
};

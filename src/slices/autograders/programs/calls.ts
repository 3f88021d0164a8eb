/**
 * For tests of a function: the source of a program that makes one call, and prints its value between two `valueMark`s.
 * If the call throws, it prints the names of the error's class and of its base classes there instead, and fails.
 */
import { basename } from "node:path/posix";
import type { NamedFile } from "#engines/sandbox/pack-files.ts";
import type { ProgrammingLanguage } from "#engines/sandbox/port.ts";
import { javaNamesOf } from "./java-names.ts";
import { pythonDriver } from "./python-driver.ts";

/** ASCII's record separator. It keeps the value apart from whatever the student's code prints. */
export const valueMark = "\u001e";

interface Caller {
  /** It goes next to the student's main file. */
  readonly fileName: string;
  sourceOf(main: NamedFile, call: string): string;
}

const quoted = JSON.stringify;

/** Splits a test's call into its setup statements and its last line, which is the expression to evaluate. */
function partsOf(call: string) {
  const lines = call.trim().split("\n");
  return { statements: lines.slice(0, -1).join("\n"), value: (lines.at(-1) ?? "").trim().replace(/;$/, "") };
}

/** Including the file makes its types and static functions known without a header. */
const included = (main: NamedFile) =>
  `#define main lyceum_main\n#include "${basename(main.path)}"\n#undef main\n#undef int`;

export const callers: Readonly<Record<ProgrammingLanguage, Caller>> = {
  python: {
    fileName: "lyceum_test.py",
    sourceOf: (main, call) =>
      `${pythonDriver}\ncall_function(${quoted(main.path)}, ${quoted(call.trim())}, ${quoted(valueMark)})\n`,
  },

  // A copy of the file gets a way into its scope, so that functions needn't be exported.
  javascript: {
    fileName: "lyceum_test.mjs",
    sourceOf: (main, call) => String.raw`import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
const path = ${quoted(main.path)};
const copy = path.replace(/[^/]*$/, "lyceum_$&");
const source = readFileSync(path, "utf8").replace(/^\uFEFF?(#!.*)?/, "");
writeFileSync(copy, "globalThis.lyceumEval = (lyceumCall) => eval(lyceumCall);" + source);
process.on("uncaughtException", console.error);
const { exit } = process;
process.exit = () => { throw new Error("The code called process.exit."); };
await import(pathToFileURL(copy)).catch(console.error);
try {
  const exported = globalThis.lyceumEval('typeof module === "object" ? module.exports : null');
  Object.assign(globalThis, typeof exported === "function" ? { [exported.name]: exported } : exported);
  const value = await globalThis.lyceumEval(${quoted(call)});
  const text = inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: Infinity, compact: true });
  process.stdout.write(${quoted(valueMark)} + text + ${quoted(valueMark)}, () => exit(0));
} catch (error) {
  console.error(error);
  const names = new Set(error instanceof Error ? [error.name] : []);
  for (let type = error?.constructor; type?.prototype instanceof Error || type === Error; type = Object.getPrototypeOf(type)) names.add(type.name);
  process.stdout.write(${quoted(valueMark)} + [...names].join(", ") + ${quoted(valueMark)}, () => exit(1));
}
`,
  },

  java: {
    fileName: "LyceumTest.java",
    sourceOf(main, call) {
      const { statements, value } = partsOf(call);
      const { packageName } = javaNamesOf(main);
      return String.raw`${packageName === undefined ? "" : `package ${packageName};`}
import java.util.*;
public class LyceumTest {
  public static void main(String[] lyceumArguments) throws Throwable {
    Thread.setDefaultUncaughtExceptionHandler((lyceumThread, lyceumError) -> {
      lyceumError.printStackTrace();
      java.util.StringJoiner lyceumNames = new java.util.StringJoiner(", ", "\036", "\036");
      for (Class<?> lyceumType = lyceumError.getClass(); lyceumType != Throwable.class; lyceumType = lyceumType.getSuperclass())
        lyceumNames.add(lyceumType.getSimpleName());
      System.out.println(lyceumNames);
    });
    ${statements}
    Object lyceumValue = ${value};
    String lyceumText = java.util.Arrays.deepToString(new Object[] {lyceumValue});
    String lyceumQuote = lyceumValue instanceof String || lyceumValue instanceof Character ? "\"" : "";
    System.out.println("\036" + lyceumQuote + lyceumText.substring(1, lyceumText.length() - 1) + lyceumQuote + "\036");
  }
}
`;
    },
  },

  c: {
    fileName: "lyceum_test.c",
    sourceOf(main, call) {
      const { statements, value } = partsOf(call);
      return String.raw`${included(main)}
#include <stdio.h>
int main(void) {
  ${statements}
  __auto_type lyceum_value = (${value});
  printf(_Generic(lyceum_value, char: "\036'%c'", char *: "\036\"%s\"", const char *: "\036\"%s\"",
    float: "\036%.6g", double: "\036%.15g", long double: "\036%.15Lg", long: "\036%ld", long long: "\036%lld",
    unsigned: "\036%u", unsigned long: "\036%lu", unsigned long long: "\036%llu", default: "\036%d"), lyceum_value);
  printf("\036");
  return 0;
}
`;
    },
  },

  cpp: {
    fileName: "lyceum_test.cpp",
    sourceOf(main, call) {
      const { statements, value } = partsOf(call);
      return String.raw`${included(main)}
#include <iostream>
#include <string>
#include <vector>
template <class LyceumType> void lyceum_show(std::ostream &out, const LyceumType &value) {
  out.precision(std::is_same_v<LyceumType, float> ? 6 : 15);
  if constexpr (std::is_convertible_v<LyceumType, std::string_view> || std::is_same_v<LyceumType, char>) out << '"' << value << '"';
  else if constexpr (!std::is_array_v<LyceumType> && requires { out << value; }) out << std::boolalpha << value;
  else if constexpr (requires { value.second; }) {
    out << "("; lyceum_show(out, value.first); out << ", "; lyceum_show(out, value.second); out << ")";
  } else {
    const char *separator = "";
    out << "[";
    for (const auto &each : value) { out << separator; lyceum_show(out, each); separator = ", "; }
    out << "]";
  }
}
int main() {
  ${statements}
  const auto &lyceum_value = (${value});
  std::ostream lyceum_out(std::cout.rdbuf());
  lyceum_out << '\036';
  lyceum_show(lyceum_out, lyceum_value);
  lyceum_out << '\036' << std::flush;
}
`;
    },
  },
};

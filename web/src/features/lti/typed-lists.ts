/** Lists that people type with one entry on each line. */

export function linesIn(typed = ""): string[] {
  return typed
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
}

/** Custom parameters from lines such as `chapter=3`. */
export function parametersIn(typed = ""): { name: string; value: string }[] {
  return linesIn(typed).map((line) => {
    const [name = "", ...value] = line.split("=");
    return { name: name.trim(), value: value.join("=").trim() };
  });
}

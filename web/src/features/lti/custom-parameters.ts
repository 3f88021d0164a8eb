/** Custom parameters from lines such as `chapter=3`. */
export function parametersIn(lines: readonly string[]): { name: string; value: string }[] {
  return lines.map((line) => {
    const [name = "", ...value] = line.split("=");
    return { name: name.trim(), value: value.join("=").trim() };
  });
}

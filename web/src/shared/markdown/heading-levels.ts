/** Returns the level (2 to 6) for each heading of a text, in order, so that the page never skips a level. */
export function headingLevels(): (level: number) => number {
  const above: number[] = [];
  return (level) => {
    while ((above.at(-1) ?? 0) >= level) above.pop();
    above.push(level);
    return Math.min(above.length + 1, 6);
  };
}

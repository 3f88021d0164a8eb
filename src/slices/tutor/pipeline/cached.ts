/** Makes each read only once for the same arguments. Keep it for one answer at most, because access can change. */
export function cached<Input extends unknown[], Result>(
  read: (...input: Input) => Promise<Result>,
): (...input: Input) => Promise<Result> {
  const results = new Map<string, Promise<Result>>();
  return (...input) => {
    const key = JSON.stringify(input);
    const result = results.get(key) ?? read(...input);
    results.set(key, result);
    return result;
  };
}

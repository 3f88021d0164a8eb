/** The text that answers are recorded in. Each table has a heading, and people with the same answer share a line. */

export interface Row {
  readonly subject: string;
  readonly who: string;
  readonly values: readonly string[];
}

export function tableText(name: string, fields: readonly string[], rows: readonly Row[]): string {
  const same = Map.groupBy(rows, ({ subject, values }) => JSON.stringify([subject, values]));
  const lines = [...same.values()].flatMap((group) => {
    const people = group.map(({ who }) => who).sort();
    return group.slice(0, 1).map(({ subject, values }) => [subject, people.join(" "), ...values].join(" | "));
  });
  return `# ${[name, "who", ...fields].join(" | ")}\n${lines.sort().join("\n")}\n`;
}

/** One line for each value that differs, and for each row that only one of the texts has. */
export function differences(recorded: string, current: string): string[] {
  const [before, after] = [rowsIn(recorded), rowsIn(current)];
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((key) => {
    const [was, is] = [before.get(key), after.get(key)];
    if (was === undefined) return [`${key}: new, ${is?.values.join(" | ")}`];
    if (is === undefined) return [`${key}: gone, was ${was.values.join(" | ")}`];
    return was.fields.flatMap((field, at) =>
      was.values[at] === is.values[at] ? [] : [`${key}: ${field} was ${was.values[at]}, is ${is.values[at]}`],
    );
  });
}

function rowsIn(text: string) {
  const rows = new Map<string, { readonly fields: readonly string[]; readonly values: readonly string[] }>();
  let table = { name: "", fields: [] as string[] };
  for (const line of text.split(/\r?\n/).filter(Boolean)) {
    const [subject = "", people = "", ...values] = line.split(" | ");
    if (subject.startsWith("# ")) table = { name: subject.slice(2), fields: values };
    else
      for (const who of people.split(" ")) {
        // A row that is there twice must not hide its twin.
        let key = `${table.name}, ${subject}, ${who}`;
        while (rows.has(key)) key += " again";
        rows.set(key, { fields: table.fields, values });
      }
  }
  return rows;
}

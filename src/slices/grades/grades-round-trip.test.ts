/** An exported gradebook can be imported without any change, in every format. */
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { isThorough } from "#base/thorough.ts";
import { openCsvFile } from "#kernel/csv/csv-file.ts";
import { csvText } from "#kernel/csv/csv-text.ts";
import { type CellValue, lineOf, outcomeOf, readBase, readCell, titleLine } from "./grades-csv.ts";
import { knownTitles, layoutOf } from "./imports/layout.ts";
import type { GradeColumn } from "./schema.ts";

const cases = isThorough ? 10_000 : 100;

const words = [
  "Essay",
  "Über",
  ",",
  ", ",
  ";",
  ",,,,,,",
  "\t",
  '"',
  "=1+1",
  "(20)",
  "[x]",
  "Name",
  "Email",
  ":",
  "é",
];

test("a gradebook that was exported is imported without a change", async () => {
  for (let seed = 0; seed < cases; seed++) {
    const random = seededRandom(seed);
    const below = (limit: number) => ((random.bytes(1)[0] ?? 0) * 256 + (random.bytes(1)[0] ?? 0)) % limit;
    const text = () => Array.from({ length: 1 + below(6) }, () => words[below(words.length)]).join("");
    const id = (kind: number, at: number) =>
      `0190aaaa-000${kind}-7000-8000-${String(at * 7_919 + seed).padStart(12, "0")}`;
    const columns = Array.from({ length: 1 + below(12) }, (_, at) => {
      const column = { columnId: id(1, at), title: text(), pointsMax: below(200_000) / 100 };
      return { ...column, hidesNames: false } as GradeColumn;
    });
    const separator = ([",", ";", "\t"] as const)[below(3)] ?? ",";
    const decimal = ([".", ","] as const)[below(2)] ?? ".";
    const students = Array.from({ length: 1 + below(3) }, (_, at) => ({
      studentId: id(2, at),
      name: text(),
      email: `${at}@school.example`,
      cells: columns.map(({ columnId, pointsMax }) => {
        const hundredths = below(4) === 0 ? null : below(Math.round(pointsMax * 100) + 1);
        return { columnId, hundredths, excused: below(9) === 0 };
      }),
      percent: below(2) === 0 ? null : below(10_000) / 100,
      letter: below(2) === 0 ? null : text(),
    }));
    const lines = students.map((student) => lineOf(student, { decimal, exportedAt: seed }));
    const above = below(3) === 0 ? `sep=${separator}\r\n` : "";
    const written = above + csvText([titleLine(columns), ...lines], { separator });
    const file = await openCsvFile(async () => Readable.from([Buffer.from(written)]), { knownTitles });
    const layout = layoutOf(file.titles, { columns });
    assert.deepEqual(layout.ignored, [], `seed ${seed}: ${written}`);
    assert.equal(layout.columns.length, columns.length, `seed ${seed}`);
    let at = 0;
    for await (const { fields, problem } of file.rows) {
      const student = students[at++];
      assert(student !== undefined && problem === null && fields[layout.id] === student.studentId);
      const base = readBase(fields[layout.base] ?? "");
      for (const { at: place, column } of layout.columns) {
        const cell = readCell(fields[place] ?? "", column);
        const here: CellValue | undefined = student.cells.find(
          ({ columnId }) => columnId === column.columnId,
        );
        assert(
          cell.kind !== "problem" && here !== undefined && base !== null,
          `seed ${seed}: ${fields[place]}`,
        );
        assert.equal(outcomeOf(cell, base.valueOf(column.columnId), here), "same", `seed ${seed}`);
      }
    }
    assert.equal(at, students.length, `seed ${seed}`);
  }
});

const files: readonly { readonly from: string; readonly text: string }[] = [
  {
    from: "Moodle in German",
    text: "Vorname,Nachname,ID-Nummer,E-Mail-Adresse,Aufgabe: Essay (Punkte),Kurs gesamt (Punkte)\nAda,L,,a@x.example,8,8",
  },
  {
    from: "Moodle in French",
    text: "Prénom;Nom;Numéro d’identification;Adresse de courriel;Devoir : Essay (Brut)\nAda;L;;a@x.example;8,00",
  },
  {
    from: "Moodle in Spanish",
    text: "Nombre,Apellido(s),Número de ID,Dirección de correo,Tarea: Essay (Real),Tarea: Essay (Porcentaje)\nAda,L,,a@x.example,8.00,80 %",
  },
  {
    from: "Moodle in Portuguese",
    text: "Nome,Sobrenome,Número de identificação,Endereço de email,Tarefa: Essay (Real)\nAda,L,,a@x.example,8",
  },
  {
    from: "Canvas",
    text: 'Student,ID,SIS User ID,SIS Login ID,Section,Essay (4711)\n    Points Possible,,,,,10\n"L, Ada",17,,a@x.example,A,8',
  },
  {
    from: "Excel, with a heading",
    text: 'sep=;\n"Biology, Autumn"\n\nE-Mail;Essay\na@x.example;8',
  },
];

for (const { from, text } of files)
  test(`the grades in a file from ${from} are found`, async () => {
    const essay = { columnId: "0190aaaa-0001-7000-8000-000000000001", title: "Essay", pointsMax: 10 };
    const columns = [{ ...essay, hidesNames: false } as GradeColumn];
    const file = await openCsvFile(async () => Readable.from([Buffer.from(text)]), { knownTitles });
    const layout = layoutOf(file.titles, { columns });
    const rows: (readonly string[])[] = [];
    for await (const { fields } of file.rows) rows.push(fields);
    const ada = rows.at(-1) ?? [];
    const cell = readCell(ada[layout.columns[0]?.at ?? -1] ?? "", essay);
    assert.deepEqual([ada[layout.email], cell], ["a@x.example", { kind: "points", hundredths: 800 }]);
  });

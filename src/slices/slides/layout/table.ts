/** Lays out a table. Long ones continue on more pages, each with the header. */
import { sum } from "simple-statistics";
import { widthOf } from "#engines/documents/writing/fonts.ts";
import { readMarks } from "../content/marks.ts";
import type { Slide } from "../content/slide.ts";
import { type Body, bodyBox } from "./bodies.ts";
import { cellPadding, heightOf, type TableRow } from "./page.ts";
import { paginate, paragraph, sizeThatFits, usableWidth, wordsOf } from "./text.ts";

const sizes = { usual: 20, split: 16, smallest: 14 };
const rowsHeight = (rows: readonly TableRow[]) => sum(rows.map((row) => row.height));

export function tableBody(table: NonNullable<Slide["table"]>, isRtl: boolean): Body {
  const texts = [table.header, ...table.rows.map((row) => row.cells)].map((row) =>
    isRtl ? row.toReversed() : row,
  );
  const columns = table.header.map((_, at) => texts.map((row) => row[at] ?? ""));
  const isNumeric = columns.map(
    (cells, at) => at > 0 && cells.slice(1).every((cell) => /^[\d\s.,%+−$€£-]*$/.test(cell)),
  );
  const set = (size: number) => {
    const widths = columnWidths(columns, size);
    const rows = texts.map((row, at): TableRow => {
      const cells = row.map((cell, column) =>
        paragraph(cell, (widths[column] ?? 0) - 2 * cellPadding.x, {
          size,
          face: at === 0 ? "bold" : "regular",
          color: at === 0 ? "paper" : "ink",
          align: isRtl || isNumeric[column] ? "right" : "left",
        }),
      );
      const height = Math.max(...cells.map((cell) => heightOf([cell]))) + 2 * cellPadding.y;
      return { cells, height, fill: at === 0 ? "accent1" : at % 2 === 0 ? "panel" : "paper" };
    });
    const header = rows.slice(0, 1);
    return { widths, header, rest: rows.slice(1), room: bodyBox.height - rowsHeight(header) };
  };
  const fitsWhole = ({ rest, room }: ReturnType<typeof set>) => rowsHeight(rest) <= room;
  const fitsEachRow = ({ rest, room }: ReturnType<typeof set>) => rest.every((row) => row.height <= room);
  const size =
    sizeThatFits(sizes.usual, sizes.smallest, (each) => fitsWhole(set(each))) ??
    sizeThatFits(sizes.split, 1, (each) => fitsEachRow(set(each))) ??
    1;
  const { widths, header, rest, room } = set(size);
  return {
    shrunkTo: size < sizes.usual ? size : null,
    pages: paginate(rest, room, rowsHeight).map((some) => {
      const rows = [...header, ...some];
      return [{ kind: "table", box: { ...bodyBox, height: rowsHeight(rows) }, widths, rows }];
    }),
  };
}

/** As in browsers: each column gets room for its longest word, and the rest goes to those that want more. */
function columnWidths(columns: readonly (readonly string[])[], size: number): number[] {
  const padded = (width: number) => (width * size) / usableWidth + 2 * cellPadding.x + 1;
  const needs = columns.map((cells) => {
    const words = cells.map((cell) =>
      readMarks(cell).flatMap(({ text, mark }) =>
        Array.from(mark === "code" ? [text] : wordsOf(text), (word) => widthOf(word, mark ?? "bold")),
      ),
    );
    return {
      least: Math.min(padded(Math.max(1, ...words.flat())), bodyBox.width / columns.length),
      most: padded(Math.max(1, ...words.map((each) => sum(each)))),
    };
  });
  const least = sum(needs.map((need) => need.least));
  const most = sum(needs.map((need) => need.most));
  if (most <= bodyBox.width) return needs.map((need) => (need.most * bodyBox.width) / most);
  return needs.map(
    (need) => need.least + ((need.most - need.least) * (bodyBox.width - least)) / (most - least),
  );
}

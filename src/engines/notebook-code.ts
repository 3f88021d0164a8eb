/** The code in a student's Jupyter notebook. */
import { z } from "zod";

/** Jupyter's nbformat 4. The cells are counted first, because each invalid one is costly. */
const Notebook = z.object({
  cells: z
    .array(z.unknown())
    .max(5_000)
    .pipe(z.array(z.object({ cell_type: z.string(), source: z.string().or(z.array(z.string())) }))),
});

/** Its code cells as one text. Throws if it isn't a notebook. */
export function codeCellsOf(notebook: string): string {
  return Notebook.parse(JSON.parse(notebook))
    .cells.filter((cell) => cell.cell_type === "code")
    .map(({ source }) => [source].flat().join("").trimEnd())
    .join("\n\n")
    .toWellFormed();
}

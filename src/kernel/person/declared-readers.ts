/** Lyceum doesn't start with a table that has personal rows and doesn't say who reads them. */
import { assert } from "#base/assert.ts";
import type { Slice } from "../declare/slice.ts";

/** Columns that name a person, even if the table forgets to list them. */
const namesPerson = /^(person|student|author|grader|reviewer)_id$|^(added|changed|created|made|updated)_by$/;

/** Fails with what a table of the slice still has to say. */
export function assertReadersDeclared(slice: Slice): void {
  for (const [name, { columns, personal, parent, person }] of Object.entries(slice.tables)) {
    const isPersonal =
      personal.length > 0 ||
      Object.keys(columns).some((column) => namesPerson.test(column)) ||
      slice.tables[parent?.table ?? ""]?.person?.theirs !== undefined;
    assert(
      !isPersonal || (person?.inView ?? person?.isPrivate) !== undefined,
      `table ${name} has personal rows, so it must say who reads them under \`person\``,
    );
    const { theirs, shown } = person ?? {};
    assert(!theirs || shown !== undefined, `table ${name} must say how it's exported, with \`shown\``);
    if (typeof shown === "object" && "by" in shown)
      assert(
        slice.person?.sections.some((section) => section.name === shown.by) === true,
        `table ${name} is exported by the section ${shown.by}, which its slice doesn't have`,
      );
  }
}

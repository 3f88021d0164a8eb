/** What differs between the copies: names, addresses, codes and grades. */

import { foldKey } from "#slices/courses/course/keys.ts";
import { foldEmail, nameKey, searchKey } from "#slices/identity/people/names.ts";

type Row = Readonly<Record<string, string | number | null>>;
type Changes = Record<string, string | number | null>;

export interface PersonFacts {
  /** Counts people, or courses if the row belongs to a course. */
  readonly nth: number;
  readonly role: "teacher" | "student" | "course";
  /** How well this person does, from 0 to 1. */
  readonly ability: number;
}

const given = [
  "Ada",
  "Amara",
  "Anouk",
  "Astrid",
  "Bilal",
  "Chen",
  "Chiara",
  "Dilnoza",
  "Élodie",
  "Emre",
  "Farid",
  "Freya",
  "Goran",
  "Hana",
  "Ifeoma",
  "Ingrid",
  "Ioana",
  "Jakub",
  "João",
  "Kamala",
  "Kenji",
  "Lars",
  "Leila",
  "Lucía",
  "Mariam",
  "Mei",
  "Miłosz",
  "Nadia",
  "Noor",
  "Oksana",
  "Paulo",
  "Quỳnh",
  "Rafael",
  "Ruth",
  "Sanna",
  "Siobhán",
  "Tariq",
  "Thandiwe",
  "Uma",
  "Viktor",
  "Wanjiru",
  "Xiomara",
  "Yusuf",
  "Zoë",
];
const family = [
  "Abara",
  "Achterberg",
  "Andersson",
  "Bakırcı",
  "Bianchi",
  "Castillo",
  "Çelik",
  "Dąbrowski",
  "Diallo",
  "Edwards",
  "Eze",
  "Fischer",
  "García",
  "Grünwald",
  "Haddad",
  "Horvat",
  "Ibrahim",
  "Ito",
  "Jansen",
  "Kaya",
  "Kim",
  "Kovács",
  "Lindqvist",
  "López",
  "Mbeki",
  "Meyer",
  "Nguyễn",
  "Novák",
  "O'Brien",
  "Okafor",
  "Patel",
  "Petrov",
  "Quispe",
  "Rossi",
  "Sato",
  "Schäfer",
  "Silva",
  "Tanaka",
  "Traoré",
  "Ueda",
  "Vargas",
  "Weiß",
  "Yamada",
  "Zhang",
];
const topics = [
  "Optics",
  "Number theory",
  "Medieval towns",
  "Statistics",
  "Organic chemistry",
  "Rhetoric",
  "Ecology",
];
const terms = ["Autumn 2026", "Spring 2026", "Autumn 2025"];

export function addressOf({ role, nth }: Pick<PersonFacts, "role" | "nth">): string {
  return foldEmail(`${role}-${nth}@generated.example`);
}

function nameOf({ nth }: Pick<PersonFacts, "nth">): string {
  const first = given[nth % given.length] ?? "Ada";
  const last = family[Math.floor(nth / given.length) % family.length] ?? "Abara";
  const round = Math.floor(nth / (given.length * family.length));
  return round === 0 ? `${first} ${last}` : `${first} ${family[(nth + round) % family.length]}-${last}`;
}

/** The columns whose values differ between copies, besides ids. Null if there are none. */
export function changesOf(table: string, row: Row): ((facts: PersonFacts) => Changes) | null {
  if (table === "people") return personChanges;
  if (table === "courses") return courseChanges;
  if (table === "activity_facts") return (facts) => pointsOf(row, "hundredths", facts);
  if (table === "grade_history")
    return (facts) => ({
      ...pointsOf(row, "hundredths_before", facts),
      ...pointsOf(row, "hundredths_after", facts),
    });
  // The score of a question stays, because its answer has a copy of the points.
  if (row.part_id !== "" && row.source !== "tests") return null;
  if (table === "scores") return (facts) => pointsOf(row, "hundredths", facts);
  if (table === "score_changes")
    return (facts) => ({
      ...pointsOf(row, "after_late_hundredths", facts),
      ...pointsOf(row, "hundredths", facts),
      ...pointsOf(row, "from_hundredths", facts),
    });
  return null;
}

function personChanges(facts: PersonFacts): Changes {
  const name = nameOf(facts);
  const email = addressOf(facts);
  return {
    name,
    email,
    name_key: nameKey(name),
    search_key: searchKey(name, email),
    trusted_credentials: null,
  };
}

function courseChanges({ nth }: PersonFacts): Changes {
  const code = `GEN-${100 + nth}`;
  const term = terms[nth % terms.length] ?? "Autumn 2026";
  // A number in the alphabet of join codes, always with their length.
  const joinCode = nth
    .toString(20)
    .padStart(8, "0")
    .toUpperCase()
    .replaceAll("0", "Z")
    .replaceAll("1", "Y")
    .replaceAll("I", "X");
  return {
    code,
    code_key: foldKey(code),
    term,
    term_key: foldKey(term),
    title: `${topics[nth % topics.length]} ${nth + 1}`,
    join_code: joinCode,
  };
}

/** Grades vary around what the person usually gets, between a quarter and all of the points. */
function pointsOf(row: Row, column: string, { ability, nth }: PersonFacts): Changes {
  const before = row[column];
  if (typeof before !== "number") return {};
  const day = ((nth * 31 + before) % 7) / 28;
  return { [column]: Math.round((2_000 * Math.min(1, 0.25 + 0.6 * ability + day)) / 50) * 50 };
}

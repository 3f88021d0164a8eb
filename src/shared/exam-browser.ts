/** What the server and the pages share about Safe Exam Browser. */

/** Set by an exam's start page: the course's id, a dot, and that page's hash. */
export const examCookieName = "lyceum-exam";

/** Has the SHA-256 of the request's URL and the Config Key. */
export const configKeyHeader = "x-safeexambrowser-configkeyhash";

/** The addresses that Safe Exam Browser opens without a session. */
export const examPath = (quizId: string, page: "config.seb" | "start" | "quit") => `/exams/${quizId}/${page}`;

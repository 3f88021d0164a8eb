/** The addresses of the pages in this folder. */

export const quizzesRoutes = [] as const;

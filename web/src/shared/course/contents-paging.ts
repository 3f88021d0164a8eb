/** How pages ask for a course's materials. The head start asks for the same, and can't import React. */
export const contentsPaging = { limit: 100, stablePages: true };

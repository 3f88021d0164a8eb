/** As many materials as the server sends at once. The head start asks for the same, and can't import React. */
export const contentsPageSize = 100;

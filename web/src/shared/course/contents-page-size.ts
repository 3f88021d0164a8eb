/** As many materials as the server sends in one page. The head start asks for the same, and can't import React. */
export const contentsPageSize = 100;

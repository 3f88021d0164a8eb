/** The limits of a course's materials that the web app checks before it uploads a folder. */

/** Materials per course, including removed ones. */
export const materialsMax = 2_000;
/** Materials and assignments per module, and in the general contents. */
export const moduleItemsMax = 500;
/** The largest file in a course. The blob store may allow less. */
export const materialBytesMax = 4 * 1024 ** 3;

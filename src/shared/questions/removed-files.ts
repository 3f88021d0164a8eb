/** How many removed files one save of an answer can name. A page repeats them in every save, because an earlier one may never arrive. */
export const removedFilesMax = 100;

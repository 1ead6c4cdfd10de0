/** Books that several labs cite. */

/** The second edition has one more chapter near the beginning, hence the `+ 1`. */
export const ddiaChapter = (inFirstEdition: 5 | 8 | 9): string =>
  `Kleppmann, Designing Data-Intensive Applications, chapter ${inFirstEdition} of the first edition, ${inFirstEdition + 1} of the second`;

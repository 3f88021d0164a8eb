/** With fewer responses, the results of an anonymous survey could tell who said what. */
export const responsesMin = 5;

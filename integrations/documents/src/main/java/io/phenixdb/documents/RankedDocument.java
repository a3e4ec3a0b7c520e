package io.phenixdb.documents;

/**
 * A document that a search by words and meaning has found.
 *
 * @param score above 0, and 1 for the first one both by its words and by its meaning
 */
public record RankedDocument(FoundDocument found, double score) {}

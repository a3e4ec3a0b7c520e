package io.phenixdb.storage.index.text.postings;

/**
 * Rows whose texts match a query.
 *
 * @param rowIds at least {@code count} row ids
 * @param scores of the rows, in the same order
 */
public record TextMatches(long[] rowIds, double[] scores, int count) {}

package io.phenixdb.storage.index.vector;

/**
 * What a vector search found, nearest first; ties by ascending row id.
 *
 * @param rowIds at least {@code count} row ids
 * @param distances the exact distances in the index's metric, as {@link Distances#distance} has
 *     them
 * @param vectorsScanned candidates whose estimate was computed
 * @param vectorsRanked candidates whose exact distance was computed
 */
public record VectorMatches(
    long[] rowIds, double[] distances, int count, long vectorsScanned, long vectorsRanked) {}

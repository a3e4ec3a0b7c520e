package io.phenixdb.storage.engine.report;

/**
 * The outcome of clustering some segments.
 *
 * @param rows that were rewritten
 * @param readBefore the rows that a recent scan read of them, on average
 * @param readAfter the same with the new segments
 * @param kept false if that was no gain, and the rows were put back into the order of their writing
 */
public record ClusteringTrial(long rows, long readBefore, long readAfter, boolean kept) {}

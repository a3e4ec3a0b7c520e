package io.phenixdb.storage.index.pgm.analytics;

/** A score for each of {@code count} vertices. */
public record VertexScores(int[] vertices, double[] scores, int count) {}

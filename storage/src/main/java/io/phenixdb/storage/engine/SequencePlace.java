package io.phenixdb.storage.engine;

/**
 * The current position of a sequence.
 *
 * @param value the one that it gave last or, before there was any, the one that comes first
 * @param taken whether it was given
 */
public record SequencePlace(long value, boolean taken) {}

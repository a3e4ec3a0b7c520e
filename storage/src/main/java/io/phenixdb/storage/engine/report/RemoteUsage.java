package io.phenixdb.storage.engine.report;

/**
 * A table's usage of an object store tier.
 *
 * @param storedBytes what is there
 * @param waitingBytes what is to go there and lies on the local disk
 */
public record RemoteUsage(long storedBytes, long waitingBytes) {}

package io.phenixdb.storage.engine.report;

/**
 * A table's usage of an object store tier.
 *
 * @param storedBytes what is there
 * @param waitingBytes the bytes on the local disk that await their upload
 */
public record RemoteUsage(long storedBytes, long waitingBytes) {}

package io.phenixdb.storage.engine.report;

/**
 * What a table has in a tier that is an object store.
 *
 * @param storedBytes what is there
 * @param waitingBytes what is to go there and lies on the local disk
 */
public record RemoteUsage(long storedBytes, long waitingBytes) {}

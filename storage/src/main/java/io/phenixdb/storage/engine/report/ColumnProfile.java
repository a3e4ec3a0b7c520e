package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import org.jspecify.annotations.Nullable;

/**
 * How well a column of one segment is compressed. The last three figures come from a sample block,
 * and are null for a segment in an object store.
 *
 * @param bytes that its values take in the file
 * @param plainBytes that they take when they are decoded
 * @param entropyBits the Shannon entropy of one value; null also for vectors and arrays
 */
public record ColumnProfile(
    long segmentId,
    TierPlace place,
    ColumnDefinition column,
    long values,
    long bytes,
    @Nullable String codec,
    @Nullable Long plainBytes,
    @Nullable Double entropyBits) {}

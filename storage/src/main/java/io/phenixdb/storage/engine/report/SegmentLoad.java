package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.TierPlace;

/**
 * How much a segment is read, for choosing its tier.
 *
 * @param rows without the deleted ones
 * @param readsPerHour lookups and scanned blocks, averaged over the last day or two
 * @param settled whether its reads have been counted for a day
 */
public record SegmentLoad(
    long segmentId, TierPlace place, long rows, long bytes, double readsPerHour, boolean settled) {}

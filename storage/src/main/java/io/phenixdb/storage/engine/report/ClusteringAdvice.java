package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.ColumnDefinition;

/**
 * A column by which clustering would let the recent scans of a table skip more rows.
 *
 * @param scans the filtered scans that were counted
 * @param saving the share of their rows that they would skip, 0 to 1
 * @param pays whether the rows that they read needlessly have cost more than the rewrite would
 */
public record ClusteringAdvice(ColumnDefinition column, long scans, double saving, boolean pays) {}

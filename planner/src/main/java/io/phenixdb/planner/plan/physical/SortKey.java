package io.phenixdb.planner.plan.physical;

/**
 * One sort key: an input column, its direction, and where NULLs go. NaN sorts above every number.
 */
public record SortKey(int column, boolean descending, boolean nullsFirst) {}

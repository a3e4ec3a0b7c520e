package io.phenixdb.planner.logical.rel;

/** An operator that adds columns to each row of its input, in any number of copies of that row. */
public interface RowExpansion {}

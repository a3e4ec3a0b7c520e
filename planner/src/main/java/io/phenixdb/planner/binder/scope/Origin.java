package io.phenixdb.planner.binder.scope;

/** The column of a table or view that a result column shows unchanged. */
public record Origin(String schema, String table, String column) {}

package io.phenixdb.executor.monitor.cost;

/** Who is charged. */
public record Account(String schema, String role) {}

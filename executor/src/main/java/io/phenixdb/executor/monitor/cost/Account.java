package io.phenixdb.executor.monitor.cost;

/** The account to which costs are charged. */
public record Account(String schema, String role) {}

package io.phenixdb.executor.cost;

/** Who is charged. */
public record Account(String schema, String role) {}

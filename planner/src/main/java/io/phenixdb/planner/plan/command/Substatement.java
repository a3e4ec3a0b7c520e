package io.phenixdb.planner.plan.command;

/**
 * A statement that a command runs as a part of itself. It is opaque: the executor hands it back to
 * the planner when the earlier steps of the command have changed the catalog.
 */
public interface Substatement {}

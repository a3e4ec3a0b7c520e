package io.phenixdb.storage.engine;

import org.jspecify.annotations.Nullable;

/**
 * A change of the list of machines that keep a database: one leaves, one comes, or both at once; or
 * one stays, but is not to lead.
 *
 * @param dropped id of the one that leaves, or null
 * @param added id of the one that comes, or null
 * @param address where the others reach the one that comes, {@code host:port}; empty without one
 * @param drained id of the one that is not to lead, or null
 */
public record NodeChange(
    @Nullable String dropped, @Nullable String added, String address, @Nullable String drained) {
  public NodeChange {
    if ((dropped == null && added == null) == (drained == null)) {
      throw new IllegalArgumentException("either the list is changed, or a node is drained");
    }
  }
}

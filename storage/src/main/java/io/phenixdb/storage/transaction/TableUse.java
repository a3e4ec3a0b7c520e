package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockMode;

/**
 * The kind of access that a schema change needs to a table.
 *
 * @param readsRows whether the snapshot of its statement must have all committed rows
 */
public record TableUse(LockMode mode, boolean readsRows) {
  TableUse and(TableUse other) {
    return new TableUse(
        mode.compareTo(other.mode) >= 0 ? mode : other.mode, readsRows || other.readsRows);
  }
}

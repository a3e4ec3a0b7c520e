package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;

/**
 * A CHECK constraint.
 *
 * @param sql the canonical text of its condition over the table's columns
 * @param notValid whether rows that are older than it were not checked
 * @param noInherit whether the tables that inherit its table do not get it
 * @param validFromId the partitions from this id on are newer than a NOT VALID check, which holds
 *     for all their rows; 0 if that is unknown
 */
public record CheckDefinition(
    String name, String sql, boolean notValid, boolean noInherit, @NotSent long validFromId) {
  /** A constraint that is in the same state for all partitions. */
  public CheckDefinition(String name, String sql, boolean notValid, boolean noInherit) {
    this(name, sql, notValid, noInherit, 0);
  }

  /** A constraint that holds for all rows. */
  public CheckDefinition(String name, String sql) {
    this(name, sql, false, false);
  }

  /** The same with another text of its condition. */
  public CheckDefinition withSql(String other) {
    return new CheckDefinition(name, other, notValid, noInherit, validFromId);
  }

  /** The same under another name. */
  public CheckDefinition named(String other) {
    return new CheckDefinition(other, sql, notValid, noInherit, validFromId);
  }

  /** The same for all rows, or for new ones alone. */
  public CheckDefinition withNotValid(boolean wanted) {
    return new CheckDefinition(name, sql, wanted, noInherit);
  }

  /** The same for new rows, and for all rows of the partitions from an id on. */
  public CheckDefinition validFrom(long partitionId) {
    return new CheckDefinition(name, sql, true, noInherit, partitionId);
  }

  /** The constraint as a partition has it. */
  public CheckDefinition inPartition(long partitionId) {
    return validFromId != 0 && partitionId >= validFromId ? withNotValid(false) : this;
  }
}

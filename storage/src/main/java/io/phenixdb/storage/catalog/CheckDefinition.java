package io.phenixdb.storage.catalog;

/**
 * A CHECK constraint.
 *
 * @param sql the canonical text of its condition over the table's columns
 * @param notValid whether rows that are older than it were not checked
 * @param noInherit whether the tables that inherit its table do not get it
 */
public record CheckDefinition(String name, String sql, boolean notValid, boolean noInherit) {
  /** A constraint that holds for all rows. */
  public CheckDefinition(String name, String sql) {
    this(name, sql, false, false);
  }

  /** The same with another text of its condition. */
  public CheckDefinition withSql(String other) {
    return new CheckDefinition(name, other, notValid, noInherit);
  }

  /** The same under another name. */
  public CheckDefinition named(String other) {
    return new CheckDefinition(other, sql, notValid, noInherit);
  }

  /** The same for all rows, or for new ones alone. */
  public CheckDefinition withNotValid(boolean wanted) {
    return new CheckDefinition(name, sql, wanted, noInherit);
  }
}

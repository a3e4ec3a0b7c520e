package io.phenixdb.parser.replication;

import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** CREATE, ALTER or DROP PUBLICATION. */
public final class PublicationStatement extends VerbatimStatement {
  /** What it does. */
  public final Action action;

  /** A table, with those that inherit from it unless {@code only} is set. */
  public record Table(SqlIdentifier name, boolean only) {}

  /** A parameter in lower case, and its value or null. */
  public record Option(SqlIdentifier name, @Nullable String value) {}

  /** The forms of the statement. */
  public sealed interface Action {}

  /** CREATE PUBLICATION. */
  public record Create(
      SqlIdentifier name, boolean allTables, List<Table> tables, List<Option> options)
      implements Action {}

  /** ALTER PUBLICATION with ADD, SET or DROP and tables. */
  public record ChangeTables(SqlIdentifier name, Verb verb, List<Table> tables) implements Action {}

  /** What happens to the tables that {@link ChangeTables} lists. */
  public enum Verb {
    ADD,
    SET,
    DROP
  }

  /** ALTER PUBLICATION with SET and parameters. */
  public record SetOptions(SqlIdentifier name, List<Option> options) implements Action {}

  /** ALTER PUBLICATION with RENAME TO. */
  public record Rename(SqlIdentifier name, String newName) implements Action {}

  /** DROP PUBLICATION. */
  public record Drop(List<SqlIdentifier> names, boolean ifExists) implements Action {}

  PublicationStatement(String verb, Action action, String text) {
    super(new SqlParserPos(1, 1), verb + " PUBLICATION", text);
    this.action = action;
  }
}

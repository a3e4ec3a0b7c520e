package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CREATE [OR REPLACE] TRIGGER}. */
public final class CreateTrigger extends VerbatimStatement {
  /** What the statement says. */
  public final Clauses clauses;

  /**
   * What the statement says.
   *
   * @param instead whether it is INSTEAD OF; then it is {@code before} too
   * @param events INSERT, UPDATE, DELETE and TRUNCATE, in upper case
   * @param columns of UPDATE OF, or empty
   * @param condition in SQL, or null
   */
  public record Clauses(
      String name,
      boolean replace,
      boolean before,
      boolean instead,
      List<String> events,
      List<String> columns,
      List<String> table,
      boolean eachRow,
      @Nullable String condition,
      List<String> function,
      List<String> arguments,
      Options options)
      implements NodePart {
    public Clauses {
      events = List.copyOf(events);
      columns = List.copyOf(columns);
      table = List.copyOf(table);
      function = List.copyOf(function);
      arguments = List.copyOf(arguments);
    }
  }

  /**
   * The names of the transition tables, or null; and whether the trigger may wait for the commit.
   *
   * @param from null for a plain trigger; for a constraint trigger the name after FROM, or empty
   */
  public record Options(
      @Nullable String oldTable,
      @Nullable String newTable,
      boolean deferrable,
      boolean deferred,
      @Nullable List<String> from) {}

  /** Creates the node for a statement's text. */
  CreateTrigger(SqlParserPos position, Clauses clauses, String text) {
    super(position, "CREATE TRIGGER", text);
    this.clauses = clauses;
  }
}

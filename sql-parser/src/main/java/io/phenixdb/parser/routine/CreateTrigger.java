package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.Statement;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CREATE [OR REPLACE] TRIGGER}. */
public final class CreateTrigger extends Statement {
  private final Clauses clauses;
  private final String text;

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
      Options options) {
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
    super(position);
    this.clauses = clauses;
    this.text = text;
  }

  /** Returns what the statement says. */
  public Clauses clauses() {
    return clauses;
  }

  @Override
  public String title() {
    return "CREATE TRIGGER";
  }

  /** Visitors do not enter its clauses, which are bound in a scope of their own. */
  @Override
  protected List<@Nullable SqlNode> children() {
    return List.of();
  }

  @Override
  protected List<Object> attributes() {
    return List.of(clauses);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.literal(text);
  }
}

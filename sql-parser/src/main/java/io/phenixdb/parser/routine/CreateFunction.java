package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CREATE [OR REPLACE] FUNCTION} and {@code PROCEDURE}. */
public final class CreateFunction extends VerbatimStatement {
  /** What the statement says. */
  public final Clauses clauses;

  /**
   * A parameter, or a column of the result.
   *
   * @param name empty where it has none
   * @param type in SQL
   * @param mode OUT, INOUT or VARIADIC; null for IN
   */
  public record Parameter(
      String name, String type, @Nullable String defaultSql, @Nullable String mode) {}

  /**
   * The clauses that ALTER FUNCTION can change; null for what a statement does not say.
   *
   * @param volatility IMMUTABLE, STABLE or VOLATILE
   * @param settings the values of settings; empty for a setting that is reset, or is {@code all}
   */
  public record Traits(
      @Nullable String volatility,
      @Nullable Boolean strict,
      @Nullable Boolean definer,
      Map<String, Optional<String>> settings) {}

  /**
   * What the statement says.
   *
   * @param result the type after RETURNS; null if there is none, for rows with columns, and for
   *     triggers
   * @param columns of RETURNS TABLE
   * @param rows whether it returns rows
   * @param procedural whether it is written in PL/pgSQL
   * @param standardBody whether the body follows RETURN or BEGIN ATOMIC
   */
  public record Clauses(
      List<String> name,
      boolean replace,
      List<Parameter> parameters,
      @Nullable String result,
      List<Parameter> columns,
      boolean rows,
      boolean procedure,
      boolean procedural,
      String body,
      boolean standardBody,
      Traits traits)
      implements NodePart {
    public Clauses {
      name = List.copyOf(name);
      parameters = List.copyOf(parameters);
      columns = List.copyOf(columns);
    }
  }

  /** Creates the node for a statement's text. */
  CreateFunction(SqlParserPos position, Clauses clauses, String text) {
    super(position, clauses.procedure() ? "CREATE PROCEDURE" : "CREATE FUNCTION", text);
    this.clauses = clauses;
  }
}

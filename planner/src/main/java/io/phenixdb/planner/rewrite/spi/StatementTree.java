package io.phenixdb.planner.rewrite.spi;

import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.planner.catalog.context.RoutineVariables;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The syntax of a {@link Substatement}. Stored texts in it are {@code StoredExpression}s, which
 * keep their bindings.
 *
 * @param syntax builds the tree from the catalog that the statement runs in
 * @param variables those of the routine that runs the command, if the tree may name them; else null
 */
public record StatementTree(Function<Catalog, SqlNode> syntax, @Nullable RoutineVariables variables)
    implements Substatement {
  /** A statement that names no variables. */
  public StatementTree(Function<Catalog, SqlNode> syntax) {
    this(syntax, null);
  }

  /** A statement that is the same in every catalog. */
  public static Substatement of(SqlNode statement) {
    return new StatementTree(_ -> statement);
  }

  /**
   * An UPDATE of existing rows that only checks them and computes new columns.
   *
   * @param values by the names of their columns
   */
  public static Command.Fill fill(
      QualifiedName table,
      Map<String, SqlNode> values,
      Function<Catalog, List<SqlNode>> conditions) {
    SqlNode isNew =
        Trees.call(
            Trees.name("pg_catalog", "is_new_row"),
            List.of(Trees.name(HiddenColumns.ROW_ID), Trees.parameter(0)));
    return new Command.Fill(
        new StatementTree(now -> update(table, values, conditions.apply(now))),
        new StatementTree(now ->
            update(
                table,
                values,
                Stream.concat(Stream.of(isNew), conditions.apply(now).stream()).toList())));
  }

  private static SqlNode update(
      QualifiedName table, Map<String, SqlNode> values, List<SqlNode> conditions) {
    return new UpdateStatement(
        SqlParserPos.ZERO,
        new UpdateStatement.UpdateTarget(Trees.name(table), null, null, null),
        Trees.list(Trees.names(List.copyOf(values.keySet()))),
        Trees.list(List.copyOf(values.values())),
        conditions.isEmpty() ? null : Trees.and(conditions),
        null);
  }
}

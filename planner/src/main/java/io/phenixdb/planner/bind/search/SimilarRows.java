package io.phenixdb.planner.bind.search;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.bind.macro.TableNames;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.TypeKind;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * {@code TABLE(SIMILAR_ROWS('t', 0.95, 'embedding'))}: the pairs of rows whose vectors have at
 * least a cosine similarity, as a query that searches the neighbours of each row. Stateless.
 */
public final class SimilarRows {
  private static final String NAME = "SIMILAR_ROWS";

  /** Neighbours that are looked at for each row. */
  private static final int MAX_NEIGHBORS = 100;

  /** Stands for the similarity until the text is parsed; no name of a user begins so. */
  private static final String SIMILARITY = "$similarity";

  private SimilarRows() {}

  /** The query that a call stands for. */
  public static SqlNode query(SqlCall call, TableNames tables) {
    int operands = call.operandCount();
    if (operands < 2 || operands > 3) {
      throw wrong(call);
    }
    TableDefinition table = tables.keyedTable(text(call, 0), call.operand(0), NAME);
    ColumnDefinition vector = vector(call, table, operands == 3 ? text(call, 2) : null);
    KeyDefinition key = Objects.requireNonNull(table.primaryKey());
    List<String> keys =
        key.columns().stream().map(column -> table.columns().get(column).name()).toList();
    return withSimilarity(
        PhenixParser.parseQuery(text(table, keys, Identifiers.text(vector.name()))),
        call.operand(1));
  }

  private static String text(TableDefinition table, List<String> keys, String vector) {
    String source =
        Identifiers.text(table.name().schema()) + "." + Identifiers.text(table.name().name());
    String distance = vector + " <=> a." + vector;
    return "SELECT "
        + listed(keys, name -> "a." + Identifiers.text(name))
        + ", "
        + listed(
            keys,
            name -> "b." + Identifiers.text(name) + " AS " + Identifiers.text("similar_" + name))
        + ", 1 - b.distance AS similarity FROM "
        + source
        + " AS a CROSS JOIN LATERAL (SELECT "
        + listed(keys, Identifiers::text)
        + ", "
        + distance
        + " AS distance FROM "
        + source
        + " WHERE "
        + distance
        + " <= 1 - \""
        + SIMILARITY
        + "\" ORDER BY "
        + distance
        + " LIMIT "
        + MAX_NEIGHBORS
        + ") AS b WHERE ("
        + listed(keys, name -> "a." + Identifiers.text(name))
        + ") < ("
        + listed(keys, name -> "b." + Identifiers.text(name))
        + ")";
  }

  private static String listed(List<String> names, Function<String, String> text) {
    return names.stream().map(text).collect(Collectors.joining(", "));
  }

  private static SqlNode withSimilarity(SqlNode query, SqlNode similarity) {
    return Objects.requireNonNull(
        query.accept(
            new SqlShuttle() {
              @Override
              public SqlNode visit(SqlIdentifier id) {
                return id.isSimple() && id.getSimple().equals(SIMILARITY) ? similarity : id;
              }
            }));
  }

  private static ColumnDefinition vector(
      SqlCall call, TableDefinition table, @Nullable String name) {
    List<ColumnDefinition> vectors =
        table.columns().stream()
            .filter(column -> column.type().kind() == TypeKind.VECTOR)
            .filter(column -> name == null || column.name().equals(name))
            .toList();
    if (vectors.size() != 1) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_COLUMN,
          "table "
              + table.name()
              + (name == null
                  ? " has " + vectors.size() + " columns of vectors"
                  : " has no column \"" + name + "\" of vectors"),
          "write SIMILAR_ROWS('table', 0.95, 'column')");
    }
    return vectors.getFirst();
  }

  private static String text(SqlCall call, int operand) {
    if (call.operand(operand) instanceof SqlCharStringLiteral literal) {
      return Objects.requireNonNull(literal.getValueAs(String.class));
    }
    throw wrong(call.operand(operand));
  }

  private static RuntimeException wrong(SqlNode place) {
    return StatementErrors.at(
        place,
        SqlState.UNDEFINED_FUNCTION,
        "SIMILAR_ROWS takes a table, a similarity and, where it has several, a column of vectors",
        "write SIMILAR_ROWS('table', 0.95, 'column')");
  }
}

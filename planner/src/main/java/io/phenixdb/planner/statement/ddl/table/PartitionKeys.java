package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.routine.HashClasses;
import io.phenixdb.parser.time.PartitionClause;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Plans PARTITION BY. Stateless. */
public final class PartitionKeys {
  private static final Set<TypeKind> HASHED =
      EnumSet.of(
          TypeKind.BOOLEAN,
          TypeKind.TINYINT,
          TypeKind.SMALLINT,
          TypeKind.INTEGER,
          TypeKind.BIGINT,
          TypeKind.DECIMAL,
          TypeKind.DATE,
          TypeKind.TIME,
          TypeKind.TIMESTAMP,
          TypeKind.TIMESTAMP_TZ,
          TypeKind.VARCHAR,
          TypeKind.VARBINARY,
          TypeKind.UUID);

  private PartitionKeys() {}

  /** The partitioning of a table, or of a partition of it, that has no partitions yet. */
  public static Partitioning plan(PartitionClause clause, TableDefinition table, DdlScope scope) {
    boolean byList = clause.method == PartitionClause.Method.LIST;
    boolean byHash = clause.method == PartitionClause.Method.HASH;
    SqlNode width = clause.width;
    if ((byList && clause.columns.size() > 1) || ((byList || byHash) && width != null)) {
      throw StatementErrors.at(
          clause,
          SqlState.INVALID_OBJECT_DEFINITION,
          "PARTITION BY LIST takes one column, and only RANGE takes an interval");
    }
    List<Integer> ids = new ArrayList<>();
    List<String> expressions = new ArrayList<>();
    for (SqlNode part : clause.columns) {
      if (part instanceof SqlIdentifier name) {
        ids.add(table.columns().get(CatalogNames.column(table, name)).id());
      } else {
        if (!byHash && HashClasses.isKey(CanonicalText.of(part))) {
          throw StatementErrors.unsupported(
              part,
              "only a key of PARTITION BY HASH takes another operator class than the default",
              null);
        }
        ids.add(Partitioning.EXPRESSION);
        expressions.add(text(part, table, scope));
      }
    }
    Partitioning partitioning =
        new Partitioning(
            ids,
            byList,
            width == null ? null : CanonicalText.of(width),
            List.of(),
            byHash,
            expressions);
    for (DataType type : byHash ? types(partitioning, table, scope) : List.<DataType>of()) {
      if (!HASHED.contains(type.kind())
          && !type.is(ExtendedKind.NUMERIC)
          && !type.is(ExtendedKind.CITEXT)) {
        throw StatementErrors.unsupported(
            clause,
            "PARTITION BY HASH is not supported for type " + type,
            "cast it to TEXT in the key");
      }
    }
    return partitioning;
  }

  private static String text(SqlNode part, TableDefinition table, DdlScope scope) {
    String text = GenerationPlanner.text(part, table.name().name());
    Expression expression = new GenerationPlanner(scope).expression(table, text);
    if (!new GenerationPlanner(scope).isImmutable(table, text, expression)
        || ColumnPositions.of(expression).isEmpty()) {
      throw StatementErrors.at(
          part,
          SqlState.INVALID_OBJECT_DEFINITION,
          "an expression in a partition key must depend on the row, and on nothing else");
    }
    return text;
  }

  /** The types of a key's columns and expressions. */
  public static List<DataType> types(
      Partitioning partitioning, TableDefinition table, DdlScope scope) {
    Iterator<String> expressions = partitioning.expressions().iterator();
    List<DataType> types = new ArrayList<>();
    for (int id : partitioning.columnIds()) {
      types.add(
          id == Partitioning.EXPRESSION
              ? scope.queries().typeOf(StoredExpression.of(table.id(), expressions.next()), table)
              : table.columns().get(table.ordinalOf(id)).type());
    }
    return types;
  }

  /** Whether the key of any level reads a column. */
  public static boolean reads(TableDefinition table, ColumnDefinition column, DdlScope scope) {
    return Objects.requireNonNull(table.partitioning())
        .levels()
        .anyMatch(level ->
            level.columnIds().contains(column.id())
                || level.expressions().stream()
                    .anyMatch(sql -> scope.definitions().reads(table.id(), sql, column.name())));
  }
}

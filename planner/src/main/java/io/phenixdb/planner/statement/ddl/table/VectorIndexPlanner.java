package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateVectorIndex;
import io.phenixdb.parser.ddl.IndexColumn;
import io.phenixdb.parser.vector.DistanceMetric;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.hnsw.HnswOptions;
import io.phenixdb.storage.index.vector.Distance;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.jspecify.annotations.Nullable;

/** Plans CREATE VECTOR INDEX and pgvector's spelling of it. */
public record VectorIndexPlanner(DdlScope scope) {
  /** The recall that an index aims for when its definition names none, in percent. */
  private static final int DEFAULT_ACCURACY_PERCENT = 95;

  /** Plans CREATE VECTOR INDEX. */
  public Command plan(CreateVectorIndex statement) {
    CreateVectorIndex.Clauses clauses = statement.clauses;
    IndexTarget rows = IndexTarget.of(scope, clauses.table(), clauses.where());
    TableDefinition table = rows.table();
    TableDraft draft = new TableDraft(table);
    IndexedColumns columns = new IndexedColumns(scope, draft, rows.condition());
    columns.add(
        new IndexColumn(
            clauses.column().getParserPosition(), clauses.column(), null, false, false));
    int column = columns.ordinals().getFirst();
    DataType type = draft.columns.get(column).type();
    if (type.is(ExtendedKind.SPARSEVEC)) {
      return new SparseIndexPlanner(scope, statement, rows)
          .plan(distance(clauses.metric()), included(table, clauses.include()), options(clauses));
    }
    if (type.kind() != TypeKind.VECTOR) {
      throw StatementErrors.at(
          clauses.column(),
          SqlState.DATATYPE_MISMATCH,
          "a vector index needs a VECTOR column; \"%s\" is %s"
              .formatted(draft.columns.get(column).title(), type));
    }

    QualifiedName name = rows.name(clauses.name(), columns.words());
    if (rows.ifExists(statement, name, clauses.ifNotExists()) instanceof Command skipped) {
      return skipped;
    }
    VectorIndexDefinition index =
        new VectorIndexDefinition(
            scope.newId(),
            name,
            table.id(),
            column,
            included(table, clauses.include()),
            VectorIndexDefinition.Method.valueOf(clauses.method().name()),
            distance(clauses.metric()),
            accuracy(clauses.targetAccuracyPercent()),
            options(clauses),
            // The hidden column of an expression is NULL for the other rows.
            columns.isOverColumn() ? rows.predicate(draft) : null);
    return rows.command(statement, draft, new CatalogChange.CreateVectorIndex(index));
  }

  private static Map<String, String> options(CreateVectorIndex.Clauses clauses) {
    Map<String, String> options = Options.all(clauses.options());
    if (clauses.method() == CreateVectorIndex.Method.HNSW) {
      // For what is wrong with them.
      HnswOptions unused = HnswOptions.of(options);
    }
    return options;
  }

  private static Distance distance(@Nullable DistanceMetric metric) {
    return metric == null ? Distance.EUCLIDEAN : Distance.valueOf(metric.name());
  }

  private static List<Integer> included(TableDefinition table, @Nullable SqlNodeList names) {
    if (names == null) {
      return List.of();
    }
    List<Integer> columns = CatalogNames.columns(table, names);
    for (int i = 0; i < columns.size(); i++) {
      DataType type = table.columns().get(columns.get(i)).type();
      if (type.kind() == TypeKind.VECTOR || type.kind() == TypeKind.ARRAY) {
        throw StatementErrors.at(
            names.get(i),
            SqlState.DATATYPE_MISMATCH,
            "INCLUDE takes scalar columns; \"%s\" is %s"
                .formatted(table.columns().get(columns.get(i)).name(), type));
      }
    }
    return columns;
  }

  private static int accuracy(@Nullable SqlNode percent) {
    if (percent == null) {
      return DEFAULT_ACCURACY_PERCENT;
    }
    if (percent instanceof SqlNumericLiteral literal && literal.isInteger()) {
      BigDecimal value = literal.bigDecimalValue();
      if (value != null && value.signum() > 0 && value.compareTo(BigDecimal.valueOf(100)) <= 0) {
        return value.intValueExact();
      }
    }
    throw StatementErrors.at(
        percent,
        SqlState.INVALID_ARGUMENT,
        "the target accuracy is " + percent + "; it must be a whole number from 1 to 100");
  }
}

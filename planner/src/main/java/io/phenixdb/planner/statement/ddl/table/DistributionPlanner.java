package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.DistributionClause;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans the DISTRIBUTED clause of a table. Stateless. */
public final class DistributionPlanner {
  private DistributionPlanner() {}

  /** The change for a new table; none without a clause. */
  static List<CatalogChange> ofNew(TableDefinition table, @Nullable DistributionClause clause) {
    return clause == null
        ? List.of()
        : List.of(new CatalogChange.SetDistribution(plan(table, clause)));
  }

  /** The change for a table that may have rows. */
  public static CatalogChange ofExisting(TableDefinition table, DistributionClause clause) {
    return new CatalogChange.SetDistribution(
        plan(table, clause).movingFor("ALTER TABLE ... SET DISTRIBUTED"));
  }

  private static Distribution plan(TableDefinition table, DistributionClause clause) {
    Distribution.Kind kind =
        switch (clause.form) {
          case HASH -> Distribution.Kind.HASH;
          case SIMILARITY -> Distribution.Kind.SIMILARITY;
          case REPLICATED -> Distribution.Kind.REPLICATED;
        };
    if (kind == Distribution.Kind.SIMILARITY && clause.columns().size() > 1) {
      throw StatementErrors.at(
          clause, SqlState.INVALID_OBJECT_DEFINITION, "SIMILARITY takes one column");
    }
    List<Integer> columnIds = new ArrayList<>();
    for (SqlIdentifier name : clause.columns()) {
      ColumnDefinition column = table.columns().get(CatalogNames.column(table, name));
      if (columnIds.contains(column.id())) {
        throw StatementErrors.at(
            name,
            SqlState.DUPLICATE_COLUMN,
            "column \"" + column.name() + "\" appears twice in the distribution key");
      }
      requireFitting(kind, column, name);
      columnIds.add(column.id());
    }
    return Distribution.of(table.id(), kind, columnIds);
  }

  private static void requireFitting(
      Distribution.Kind kind, ColumnDefinition column, SqlNode place) {
    if (!kind.accepts(column)) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" of type %s cannot be this distribution key"
              .formatted(column.name(), column.type()),
          kind == Distribution.Kind.SIMILARITY
              ? "SIMILARITY needs a VECTOR column"
              : "choose a column that is neither JSON nor a vector, or write DISTRIBUTED BY SIMILARITY");
    }
  }
}

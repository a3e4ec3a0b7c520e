package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.CreateMaterializedView;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.ddl.follow.ExplicitNames;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.planner.resolve.NameQualifier;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.planner.syntax.SelectItems;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlWith;
import org.jspecify.annotations.Nullable;

/**
 * The query of a view as the catalog keeps it: every table with its schema, and every column with
 * its table.
 *
 * @param relations the tables, views and graphs that it reads
 */
record StoredQuery(String sql, List<ResultColumn> columns, Set<QualifiedName> relations) {

  /** The text of a query without parameters (42P02). */
  static StoredQuery of(SqlNode query, DdlScope scope) {
    return of(query, scope, sql -> ExplicitNames.of(sql, scope.queries()));
  }

  /** The same for a materialized view. A continuous aggregate reads one table, by plain names. */
  static StoredQuery of(CreateMaterializedView.Clauses view, DdlScope scope) {
    return view.refresh() == null ? of(view.query(), scope) : of(view.query(), scope, sql -> sql);
  }

  private static StoredQuery of(SqlNode query, DdlScope scope, UnaryOperator<String> explicit) {
    DdlScope.requireNoParameters(query, "a view");
    NameQualifier qualifier = new NameQualifier(scope.names(), scope.catalog());
    String qualified = CanonicalText.of(qualifier.qualify(query));
    List<ResultColumn> columns = scope.queries().columns(query);
    String text = explicit.apply(qualified);
    return new StoredQuery(
        hasStar(StoredSql.query(text)) ? frozen(text, columns) : text, columns, qualifier.found());
  }

  /**
   * The names of the columns.
   *
   * @param listed those that the statement gives to the first columns, or null
   * @param query where to point to when the query's own names do not fit
   * @throws io.phenixdb.storage.error.DatabaseException 42701 when two are the same
   */
  List<String> names(@Nullable SqlNodeList listed, SqlNode query) {
    List<String> names = new ArrayList<>();
    if (listed != null) {
      listed.forEach(node -> names.add(CatalogNames.last((SqlIdentifier) node)));
      if (names.size() > columns.size()) {
        throw StatementErrors.at(
            listed,
            SqlState.SYNTAX_ERROR,
            "the query has " + columns.size() + " columns and the list names " + names.size());
      }
    }
    columns.stream().skip(names.size()).forEach(column -> names.add(column.label()));
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < names.size(); i++) {
      if (!seen.add(names.get(i))) {
        throw StatementErrors.at(
            listed == null || i >= listed.size() ? query : listed.get(i),
            SqlState.DUPLICATE_COLUMN,
            "column \"" + names.get(i) + "\" appears twice in the view; give one an alias");
      }
    }
    return names;
  }

  /** A query that keeps a star, with the columns that it has now, unless two have one name. */
  private static String frozen(String query, List<ResultColumn> columns) {
    Set<String> labels = columns.stream().map(ResultColumn::label).collect(Collectors.toSet());
    if (labels.size() != columns.size()) {
      return query;
    }
    String list =
        columns.stream()
            .map(column -> Identifiers.text(column.label()))
            .collect(Collectors.joining(", "));
    return "SELECT " + list + " FROM (" + query + ") AS frozen";
  }

  /** Whether a star stands for columns of the result; one further inside changes none of them. */
  private static boolean hasStar(SqlNode query) {
    return switch (query) {
      case SqlSelect select -> select.getSelectList().stream().anyMatch(SelectItems::isStar);
      case SqlOrderBy ordered -> hasStar(ordered.query);
      case SqlWith with -> hasStar(with.body);
      case SqlCall set when set.getOperator() instanceof SqlSetOperator ->
          set.getOperandList().stream().anyMatch(StoredQuery::hasStar);
      default -> false;
    };
  }
}

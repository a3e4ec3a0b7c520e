package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.CreateMaterializedView;
import io.phenixdb.planner.binder.continuous.AggregateQuery;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.VarcharCasts;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.planner.statement.definition.ResolvedText;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * The query of a view as the catalog keeps it: every table with its schema, and every column with
 * its table.
 *
 * @param objects those that it uses
 */
public record StoredQuery(String sql, List<ResultColumn> columns, List<SchemaMember> objects) {

  /** The text of a query without parameters (42P02). */
  public static StoredQuery of(SqlNode query, DdlScope scope) {
    return of(query, scope, StoredText.Kind.VIEW);
  }

  /** The same for a materialized view. A continuous aggregate reads one table, by plain names. */
  public static StoredQuery of(CreateMaterializedView.Clauses view, DdlScope scope) {
    if (view.refresh() == null) {
      return of(view.query(), scope);
    }
    StoredQuery written = ofAggregate(view.query(), scope);
    SqlNode dated =
        AggregateQuery.of(written.sql(), scope.context(), scope.queries()).withBucketsAsDates();
    return dated == null ? written : ofAggregate(dated, scope);
  }

  /** The text of the query of a continuous aggregate. */
  public static StoredQuery ofAggregate(SqlNode query, DdlScope scope) {
    return of(query, scope, StoredText.Kind.CONTINUOUS_AGGREGATE);
  }

  private static StoredQuery of(SqlNode query, DdlScope scope, StoredText.Kind kind) {
    DdlScope.requireNoParameters(query, "a view");
    StoredText text = new StoredText(kind, 0, 0, "", CanonicalText.of(VarcharCasts.marked(query)));
    List<ResultColumn> columns = scope.queries().columns(query);
    ResolvedText explicit =
        scope.definitions().explicit(scope.definitions().resolveNew(text), ConstantTexts.UNCHANGED);
    return new StoredQuery(
        explicit.text().sql(),
        columns,
        explicit.names().references.stream()
            .flatMap(each -> Stream.ofNullable(SchemaMember.of(scope.catalog(), each.objectId())))
            .toList());
  }

  /** Whether it uses an object of a schema. */
  public boolean usesSchema(String schema) {
    return objects.stream().anyMatch(each -> each.name().schema().equals(schema));
  }

  /**
   * The names of the columns.
   *
   * @param listed those that the statement gives to the first columns, or null
   * @param query where to point to when the query's own names do not fit
   * @throws io.phenixdb.storage.error.DatabaseException 42701 when two are the same
   */
  public List<String> names(@Nullable SqlNodeList listed, SqlNode query) {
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
}

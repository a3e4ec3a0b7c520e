package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.binder.expression.AggregateSyntax;
import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.jspecify.annotations.Nullable;

/** Tells queries each of whose rows is one row of a table: views of them can be changed. */
public final class ChangeableQueries {
  private static final String NO_TABLE = "it does not select from a single table or view";

  private ChangeableQueries() {}

  /** Why rows cannot be changed through a query, as half a sentence; null when they can. */
  public static @Nullable String obstacle(SqlNode query) {
    return switch (query) {
      case SqlOrderBy ordered ->
          ordered.fetch != null || ordered.offset != null
              ? "it has LIMIT or OFFSET"
              : obstacle(ordered.query);
      case SqlWith ignored -> "it has WITH";
      case SqlSelect select -> obstacle(select);
      default -> query.isA(SqlKind.SET_QUERY) ? "it has UNION, INTERSECT or EXCEPT" : NO_TABLE;
    };
  }

  /** The same for a query that may call Java aggregates and table functions. */
  static @Nullable String obstacle(SqlNode query, RegisteredFunctions functions) {
    boolean changesRows =
        (query instanceof SqlOrderBy ordered ? ordered.query : query) instanceof SqlSelect select
            && select.getSelectList().stream()
                .flatMap(item -> Calls.outsideQueries(item, SqlCall.class).stream())
                .flatMap(call -> functions.named(call.getOperator().getName()).stream())
                .anyMatch(function -> function.kind() != RegisteredFunction.Kind.SCALAR);
    return changesRows
        ? "its select list has an aggregate or a function that returns rows"
        : obstacle(query);
  }

  private static @Nullable String obstacle(SqlSelect select) {
    if (select.isDistinct()) {
      return "it has DISTINCT";
    }
    if (select.getGroup() != null) {
      return "it has GROUP BY";
    }
    if (select.getHaving() != null || select.getQualify() != null) {
      return "it has HAVING, QUALIFY or DISTINCT ON";
    }
    for (SqlNode item : select.getSelectList()) {
      String inItem = inItem(item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item);
      if (inItem != null) {
        return inItem;
      }
    }
    SqlNode from = select.getFrom();
    boolean named =
        from != null && from.getKind() == SqlKind.AS && ((SqlCall) from).operandCount() == 2;
    SqlNode rows = named ? ((SqlCall) from).operand(0) : from;
    return switch (rows) {
      case null -> NO_TABLE;
      case SqlIdentifier ignored -> null;
      case SqlSelect inner -> obstacle(inner);
      case SqlOrderBy inner -> obstacle(inner);
      default -> NO_TABLE;
    };
  }

  private static @Nullable String inItem(SqlNode expression) {
    if (expression instanceof SqlCall call
        && SetFunctions.has(call.getOperator().getName().toUpperCase(Locale.ROOT))) {
      return "its select list has a function that returns rows";
    }
    boolean found =
        Calls.outsideQueries(expression, SqlCall.class).stream()
            .anyMatch(call -> call.getKind() == SqlKind.OVER || AggregateSyntax.isAggregate(call));
    return found ? "its select list has an aggregate or window function" : null;
  }

  /** Why the rows of a view cannot be changed, or null. */
  public static @Nullable String obstacle(ViewDefinition view) {
    return obstacle(StoredSql.query(view.sql()));
  }

  /** The parts of the name that a view selects from; null if there is an {@link #obstacle}. */
  public static @Nullable List<String> source(ViewDefinition view) {
    SqlNode rows = StoredSql.query(view.sql());
    if (obstacle(rows) != null) {
      return null;
    }
    while (!(rows instanceof SqlIdentifier name)) {
      rows =
          rows instanceof SqlOrderBy ordered
              ? ordered.query
              : SqlUtil.stripAs(Objects.requireNonNull(((SqlSelect) rows).getFrom()));
    }
    return name.names;
  }
}

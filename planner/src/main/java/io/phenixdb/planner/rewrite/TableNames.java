package io.phenixdb.planner.rewrite;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * What the names in FROM mean while a statement is rewritten, before it is validated: those that a
 * WITH around the place defines, then those of the catalog. Confined to one rewriting.
 */
final class TableNames {
  private final PlanningContext context;
  private final Function<SqlNode, RelDataType> rowTypes;
  private Map<String, SqlNode> defined = new LinkedHashMap<>();

  /**
   * No WITH yet.
   *
   * @param rowTypes tells the columns of a query
   */
  TableNames(PlanningContext context, Function<SqlNode, RelDataType> rowTypes) {
    this.context = context;
    this.rowTypes = rowTypes;
  }

  /** Rewrites a call; the names of its own WITH, if it has one, are known meanwhile. */
  <T extends @Nullable Object> T within(SqlCall call, Supplier<T> rewriting) {
    SqlNode query = call instanceof SqlOrderBy ordered ? ordered.query : call;
    if (!(query instanceof SqlWith with)) {
      return rewriting.get();
    }
    Map<String, SqlNode> outer = defined;
    defined = new LinkedHashMap<>(outer);
    with.withList.forEach(item -> defined.put(((SqlWithItem) item).name.getSimple(), item));
    try {
      return rewriting.get();
    } finally {
      defined = outer;
    }
  }

  /** The base table that a name means, or of which it means a partition; else null. */
  @Nullable TableDefinition table(SqlNode node) {
    return table(
        node,
        name -> {
          Catalog catalog = context.catalog();
          return catalog.view(name) instanceof ViewDefinition view
              ? catalog.partitioned(view.id())
              : catalog.table(name);
        });
  }

  private @Nullable TableDefinition table(
      SqlNode node, Function<QualifiedName, @Nullable TableDefinition> lookup) {
    return node instanceof SqlIdentifier name
            && !(name.isSimple() && defined.containsKey(name.getSimple()))
        ? context.find(name.names, lookup)
        : null;
  }

  /**
   * The base table that a function is given by its name, and whose rows it names by their key.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42P01 when there is none, 42P17 when it has
   *     no primary key
   */
  TableDefinition keyedTable(String name, SqlNode place, String function) {
    TableDefinition table =
        table(
            new SqlIdentifier(Identifiers.parts(name), place.getParserPosition()),
            context.catalog()::table);
    if (table == null) {
      throw StatementErrors.at(
          place, SqlState.UNDEFINED_TABLE, "table \"" + name + "\" does not exist");
    } else if (table.primaryKey() == null) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_OBJECT_DEFINITION,
          function + " names rows by their primary key, which " + table.name() + " lacks",
          "add a PRIMARY KEY");
    }
    return table;
  }

  /** The names of the columns that a query has at this place. */
  List<String> columns(SqlNode query) {
    return rowType(query).getFieldNames();
  }

  /** The columns of a query in a WITH, where only the names before its own mean anything. */
  RelDataType rowTypeBefore(String name, SqlNode query) {
    Map<String, SqlNode> all = defined;
    defined = new LinkedHashMap<>();
    for (Map.Entry<String, SqlNode> item : all.entrySet()) {
      if (item.getKey().equals(name)) {
        break;
      }
      defined.put(item.getKey(), item.getValue());
    }
    try {
      return rowType(query);
    } finally {
      defined = all;
    }
  }

  /** The columns that a query has at this place. */
  RelDataType rowType(SqlNode query) {
    return rowTypes.apply(
        defined.isEmpty()
            ? query
            : new SqlWith(
                query.getParserPosition(),
                new SqlNodeList(defined.values(), query.getParserPosition()),
                query));
  }
}

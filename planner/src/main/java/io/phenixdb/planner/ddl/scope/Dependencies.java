package io.phenixdb.planner.ddl.scope;

import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.resolve.NameQualifier;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * What needs what in a catalog: foreign keys and graphs by their ids, views by the names in their
 * texts, materialized ones among them. Views are parsed once a statement. Confined to one planning.
 */
public final class Dependencies {
  private final DdlScope scope;
  private @Nullable Map<ViewDefinition, View> views;

  /**
   * What a view's text says.
   *
   * @param relations full names of the tables, views and graphs that it reads
   * @param names every simple name in it, "" for a star
   * @param functionIds of the user-defined functions that it calls
   */
  private record View(Set<QualifiedName> relations, Set<String> names, Set<Long> functionIds) {}

  /** Reads the catalog of a statement. */
  public Dependencies(DdlScope scope) {
    this.scope = scope;
  }

  /** The views that read any of some relations, directly or through other views, in no order. */
  public Set<ViewDefinition> viewsOn(Collection<QualifiedName> relations) {
    Set<QualifiedName> reached = new LinkedHashSet<>(relations);
    Set<ViewDefinition> result = new LinkedHashSet<>();
    boolean grown = true;
    while (grown) {
      grown = false;
      for (Map.Entry<ViewDefinition, View> view : views().entrySet()) {
        if (!result.contains(view.getKey())
            && view.getValue().relations().stream().anyMatch(reached::contains)) {
          result.add(view.getKey());
          reached.add(view.getKey().name());
          grown = true;
        }
      }
    }
    return result;
  }

  /** The views that call any of some functions themselves. */
  public List<ViewDefinition> viewsCalling(Set<Long> functionIds) {
    return views().entrySet().stream()
        .filter(view -> !Collections.disjoint(view.getValue().functionIds(), functionIds))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether an expression that the catalog keeps for a table calls any of some functions. */
  public boolean calls(
      TableDefinition table, @Nullable String expressionSql, Set<Long> functionIds) {
    if (expressionSql == null) {
      return false;
    }
    NameQualifier qualifier = new NameQualifier(scope.context().inside(table.name(), table.id()));
    SqlNode unused = qualifier.qualify(StoredSql.expression(expressionSql));
    return !Collections.disjoint(qualifier.functionIds(), functionIds);
  }

  /** The views that read a table and name a column of it, or all columns. */
  public Set<ViewDefinition> viewsOnColumn(QualifiedName table, String column) {
    // A partition has the columns that its table has, and passes them on.
    Set<QualifiedName> same = new HashSet<>(Set.of(table));
    if (scope.catalog().table(table) instanceof TableDefinition found
        && found.partitioning() instanceof Partitioning partitioning) {
      views().keySet().stream()
          .filter(view -> partitioning.ofView(view.id()) != null)
          .forEach(view -> same.add(view.name()));
    }
    Set<ViewDefinition> result = new LinkedHashSet<>();
    views()
        .forEach((view, text) -> {
          boolean all = text.names().contains("");
          if (!same.contains(view.name())
              && !Collections.disjoint(text.relations(), same)
              && (all || text.names().contains(column))) {
            result.add(view);
          }
        });
    return result;
  }

  /** The graphs that have a table as an element table. */
  public List<PropertyGraphDefinition> graphsOn(long tableId) {
    return scope.catalog().graphs().values().stream()
        .filter(graph ->
            graph.vertexTables().stream().anyMatch(vertex -> vertex.tableId() == tableId)
                || graph.edgeTables().stream().anyMatch(edge -> edge.tableId() == tableId))
        .toList();
  }

  /** The tables, without the table itself, that have a foreign key to a table. */
  public List<TableDefinition> referring(long tableId) {
    return scope.catalog().tables().values().stream()
        .filter(table -> table.id() != tableId)
        .filter(table -> foreignKeys(table, tableId).findAny().isPresent())
        .toList();
  }

  /** The foreign keys of a table that refer to another one. */
  public static java.util.stream.Stream<ForeignKeyDefinition> foreignKeys(
      TableDefinition table, long referencedTableId) {
    return table.foreignKeys().stream().filter(key -> key.referencedTableId() == referencedTableId);
  }

  /**
   * The ids of the relations and functions that the view of a change reads; none for other changes.
   */
  public static Set<Long> readBy(CatalogChange change, PlanningContext context) {
    return switch (change) {
      case CatalogChange.CreateView(ViewDefinition view, boolean _) ->
          readBy(view.sql(), context.inside(view.name(), view.id()));
      case CatalogChange.CreateTable(TableDefinition table)
          when table.query() instanceof String query ->
          readBy(query, context.inside(table.name(), table.id()));
      default -> Set.of();
    };
  }

  private static Set<Long> readBy(String query, PlanningContext context) {
    NameQualifier qualifier = new NameQualifier(context);
    SqlNode unused = qualifier.qualify(StoredSql.statement(query));
    Set<Long> ids = new TreeSet<>(qualifier.functionIds());
    for (QualifiedName name : qualifier.found()) {
      if (context.catalog().table(name) instanceof TableDefinition table) {
        ids.add(table.id());
      } else if (context.catalog().view(name) instanceof ViewDefinition view) {
        ids.add(view.id());
      } else if (context.catalog().graphs().get(name) instanceof PropertyGraphDefinition graph) {
        ids.add(graph.id());
      }
    }
    return ids;
  }

  /** The simple names in an expression's text. */
  public static Set<String> namesIn(String expressionSql) {
    Set<String> names = new LinkedHashSet<>();
    StoredSql.expression(expressionSql).accept(new NameCollector(names));
    return names;
  }

  private Map<ViewDefinition, View> views() {
    if (views == null) {
      Map<ViewDefinition, View> parsed = new LinkedHashMap<>();
      for (ViewDefinition view : all()) {
        SqlNode query = StoredSql.statement(view.sql());
        NameQualifier qualifier = new NameQualifier(scope.context().inside(view.name(), view.id()));
        SqlNode unused = qualifier.qualify(query);
        Set<String> names = new LinkedHashSet<>();
        unused.accept(new NameCollector(names));
        parsed.put(view, new View(qualifier.found(), names, qualifier.functionIds()));
      }
      views = parsed;
    }
    return views;
  }

  /** All views; materialized ones under the ids of their tables. */
  private List<ViewDefinition> all() {
    List<ViewDefinition> all = new ArrayList<>(scope.catalog().views().values());
    for (TableDefinition table : scope.catalog().tables().values()) {
      String query = table.query();
      if (query != null) {
        all.add(new ViewDefinition(table.id(), table.name(), query, List.of(), false));
      }
    }
    return all;
  }

  /** The change that drops a view of {@link #viewsOn}. */
  public CatalogChange drop(ViewDefinition view) {
    return scope.catalog().table(view.id()) == null
        ? new CatalogChange.DropView(view.id())
        : new CatalogChange.DropTable(view.id());
  }

  /** The names of some views, for a message. */
  public static String list(Collection<ViewDefinition> views) {
    List<String> names = new ArrayList<>();
    views.forEach(view -> names.add(view.name().toString()));
    return String.join(", ", names);
  }

  /** Collects the last part of every name; a star is the empty name. */
  private static final class NameCollector extends SqlBasicVisitor<@Nullable Void> {
    private final Set<String> names;

    NameCollector(Set<String> names) {
      this.names = names;
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
      boolean countsRows =
          call.getOperator().getName().equalsIgnoreCase("COUNT")
              && call.operandCount() == 1
              && call.operand(0) instanceof SqlIdentifier operand
              && operand.isStar()
              && operand.names.size() == 1;
      return countsRows ? null : super.visit(call);
    }

    @Override
    public @Nullable Void visit(SqlIdentifier id) {
      names.add(id.names.getLast());
      return null;
    }
  }
}

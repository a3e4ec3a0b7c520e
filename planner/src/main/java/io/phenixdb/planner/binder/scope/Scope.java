package io.phenixdb.planner.binder.scope;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * The names that are in scope at one place of a statement. A name that this scope lacks is looked
 * up in its parent. Immutable.
 *
 * @param level the query that collects the aggregates and window functions called here
 * @param tables the queries that WITH names
 * @param fallback the values of names that no column here has: aliases of the select list, or
 *     parameters of a function
 */
public record Scope(
    @Nullable Scope parent,
    Namespace names,
    Clause clause,
    QueryLevel level,
    Map<String, CommonTable> tables,
    Fallback fallback) {

  /** Resolves names that are no columns. */
  @FunctionalInterface
  public interface Fallback {
    /** Knows no names. */
    Fallback NONE = (name, column) -> null;

    /**
     * The value of a name, or null to take the column.
     *
     * @param column the column of that name in the same scope, or null
     */
    @Nullable RexNode find(SqlIdentifier name, @Nullable Column column);
  }

  /** The variables of a graph pattern. Their values get columns when an expression reads them. */
  public interface Variables extends Fallback {
    /** A source for each variable. */
    Namespace names();

    /**
     * The property that a qualified name begins with; null unless it means one of these variables.
     */
    @Nullable Column property(SqlIdentifier name, Scope scope);

    /** The properties with the ends of the period that a qualified name means, or null. */
    default @Nullable List<String> period(SqlIdentifier name, Scope scope) {
      return null;
    }

    /** The value of a call; null unless it is a function or an aggregate of these variables. */
    @Nullable RexNode call(SqlCall call, Scope scope);

    /** Whether one of some ids is that of a value of these variables. */
    boolean definesAny(ImmutableBitSet ids);
  }

  /** A query that WITH names. */
  @FunctionalInterface
  public interface CommonTable {
    /** Its rows, for one reference to it. */
    BoundQuery read(SqlIdentifier reference, Scope scope);
  }

  /** The scope of a whole statement or of a stored definition. */
  public static Scope root() {
    return new Scope(null, Namespace.EMPTY, Clause.ROW, new QueryLevel(), Map.of(), Fallback.NONE);
  }

  /** The scope of a query, or of a part of its FROM, inside this one. */
  public Scope child(Namespace inner, Clause place) {
    return new Scope(this, inner, place, new QueryLevel(), Map.of(), Fallback.NONE);
  }

  /** The same scope for another clause. */
  public Scope in(Clause other) {
    return new Scope(parent, names, other, level, tables, fallback);
  }

  /** The same scope with other columns. */
  public Scope with(Namespace other) {
    return new Scope(parent, other, clause, level, tables, fallback);
  }

  /** The same scope with further names. */
  public Scope with(Fallback other) {
    return new Scope(parent, names, clause, level, tables, other);
  }

  /** The same scope with further queries of WITH, which hide those of the same names. */
  public Scope with(Map<String, CommonTable> more) {
    Map<String, CommonTable> all = new HashMap<>(tables);
    all.putAll(more);
    return new Scope(parent, names, clause, level, all, fallback);
  }

  /** The scope of the whole statement or function body around this one. */
  public Scope outermost() {
    return parent == null ? this : parent.outermost();
  }

  /** Whether a name may mean a column or a row of a query, or a parameter of a function. */
  public boolean knows(SqlIdentifier name) {
    return names.sources().stream().anyMatch(source -> name.names.contains(source.alias()))
        || names.columns().stream().anyMatch(column -> column.name().equals(name.names.getFirst()))
        || (!(fallback instanceof Variables) && fallback.find(name, null) != null)
        || (parent != null && parent.knows(name));
  }

  /** The query of WITH that a name in FROM means, or null. */
  public @Nullable CommonTable table(SqlIdentifier name) {
    CommonTable found = name.isSimple() ? tables.get(name.getSimple()) : null;
    return found != null || parent == null ? found : parent.table(name);
  }

  /**
   * The item of FROM that a qualifier means, or null.
   *
   * @param qualifier an alias, perhaps after a schema and a database
   */
  public @Nullable Source source(List<String> qualifier, SqlNode place) {
    String alias = qualifier.getLast();
    String schema = qualifier.size() > 1 ? qualifier.get(qualifier.size() - 2) : null;
    Source found = null;
    for (Source source : names.sources()) {
      if (source.alias().equals(alias) && (schema == null || isSchemaOf(schema, source))) {
        if (found != null) {
          throw StatementErrors.at(
              place, SqlState.AMBIGUOUS_ALIAS, "table reference \"" + alias + "\" is ambiguous");
        }
        found = source;
      }
    }
    return found != null || parent == null ? found : parent.source(qualifier, place);
  }

  private static boolean isSchemaOf(String schema, Source source) {
    return schema.equals(source.schema())
        || (schema.equals(PlanningContext.POSTGRES_DEFAULT_SCHEMA)
            && Catalog.DEFAULT_SCHEMA.equals(source.schema()));
  }

  /** The first answer of the graph patterns around this place, or null. */
  public <T> @Nullable T inPatterns(Function<Variables, @Nullable T> question) {
    for (Scope scope = this; scope != null; scope = scope.parent) {
      T answer = scope.fallback instanceof Variables variables ? question.apply(variables) : null;
      if (answer != null) {
        return answer;
      }
    }
    return null;
  }

  /** The innermost scope that defines one of some columns; this one if none does. */
  public Scope ownerOf(ImmutableBitSet ids) {
    for (Scope scope = this; scope != null; scope = scope.parent) {
      if (scope.names.hasAny(ids)
          || (scope.fallback instanceof Variables variables && variables.definesAny(ids))) {
        return scope;
      }
    }
    return this;
  }

  /** The same scope for a part of an expression that is only evaluated under a condition. */
  public Scope conditional() {
    return in(clause.conditional());
  }

  /** The columns that unqualified names can mean, for suggestions. */
  public List<Column> visibleColumns() {
    return parent == null
        ? names.columns()
        : Stream.concat(names.columns().stream(), parent.visibleColumns().stream()).toList();
  }

  /** Records where a column is named, for the error in case grouping removes it. */
  public void noteUse(RexNode column, SqlNode place) {
    for (Scope scope = this;
        scope != null && column instanceof RexInputRef reference;
        scope = scope.parent) {
      if (scope.clause.followsGrouping()) {
        scope.level.uses().putIfAbsent(reference.getIndex(), place);
      }
    }
  }
}

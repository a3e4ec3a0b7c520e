package io.phenixdb.planner.binder.scope;

import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * A query as relational algebra.
 *
 * @param columns one for each field of the operator's rows; none for an empty select list, whose
 *     operator has one constant field
 */
public record BoundQuery(RelNode rel, List<Output> columns) {
  /**
   * A column of a query's result.
   *
   * @param untyped a string literal or parameter whose type the query's user has yet to decide; the
   *     field holds a placeholder then. Null for every other column.
   * @param computed whether its type follows from an expression, and not from a declaration or cast
   * @param domainId the domain of its values or of their elements, or 0
   */
  public record Output(
      String name,
      @Nullable Origin origin,
      @Nullable RexNode untyped,
      boolean computed,
      long domainId) {
    /** A column with a declared type. */
    public Output(String name, @Nullable Origin origin, @Nullable RexNode untyped) {
      this(name, origin, untyped, false, 0);
    }

    /** The same without an origin. */
    public Output(String name) {
      this(name, null, null);
    }

    /**
     * The column as other rows join it. One of pg_catalog keeps its origin, which tells clients its
     * type.
     */
    public Output combined() {
      return origin != null && origin.schema().equals(SystemTableDefinitions.PG_CATALOG)
          ? new Output(name, origin, null)
          : new Output(name, null, null, computed, domainId);
    }
  }

  /** Copies the list. */
  public BoundQuery {
    columns = List.copyOf(columns);
    int fields = rel.getRowType().getFieldCount();
    assert columns.size() == fields || (columns.isEmpty() && fields == 1) : columns + " of " + rel;
  }

  /** An operator whose fields are the columns. */
  public static BoundQuery of(RelNode rel) {
    return new BoundQuery(rel, rel.getRowType().getFieldNames().stream().map(Output::new).toList());
  }

  /** The names of the columns. */
  public List<String> names() {
    return columns.stream().map(Output::name).toList();
  }

  /** The type of a column. */
  public RelDataType type(int column) {
    return rel.getRowType().getFieldList().get(column).getType();
  }

  /** The same query whose first columns have other names. */
  public BoundQuery renamed(List<String> names) {
    List<Output> renamed = new ArrayList<>(columns);
    for (int i = 0; i < Math.min(names.size(), columns.size()); i++) {
      Output old = columns.get(i);
      renamed.set(
          i, new Output(names.get(i), old.origin(), old.untyped(), old.computed(), old.domainId()));
    }
    return new BoundQuery(rel, renamed);
  }
}

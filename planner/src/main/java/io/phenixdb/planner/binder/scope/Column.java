package io.phenixdb.planner.binder.scope;

import io.phenixdb.planner.logical.convention.Retyping;
import io.phenixdb.planner.logical.table.HiddenColumns;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;

/**
 * A column that an expression can name.
 *
 * @param value a reference by id, or the expression of a column that a join merges
 * @param constant what the column holds in every row, if that is known; else null
 * @param computed as in {@link BoundQuery.Output}
 * @param domainId as in {@link BoundQuery.Output}; 0 for the column of a table, whose origin tells
 *     it
 */
public record Column(
    String name,
    RexNode value,
    @Nullable Origin origin,
    @Nullable RexNode constant,
    boolean computed,
    long domainId) {
  /** A column that no table has. */
  public Column(String name, RexNode value) {
    this(name, value, null, null, false, 0);
  }

  /** Whether {@code *} leaves it out. */
  public boolean isHidden() {
    return HiddenColumns.isHidden(name);
  }

  /** The same column under another name. */
  public Column named(String other) {
    return new Column(other, value, origin, constant, computed, domainId);
  }

  /** The same column with another expression for its value. */
  public Column with(RexNode other) {
    return new Column(name, other, origin, constant, computed, domainId);
  }

  /** The same column with the id of a domain, or with 0. */
  public Column ofDomain(long id) {
    return new Column(name, value, origin, constant, computed, id);
  }

  /** The same column on the side of an outer join that may be missing. */
  Column nullable(RelDataTypeFactory types) {
    RexShuttle nullable =
        new Retyping(types) {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            return new RexInputRef(
                reference.getIndex(), types.createTypeWithNullability(reference.getType(), true));
          }
        };
    return new Column(name, value.accept(nullable), origin, null, computed, domainId);
  }
}

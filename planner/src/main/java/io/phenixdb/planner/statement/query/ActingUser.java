package io.phenixdb.planner.statement.query;

import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.logical.table.ReadGuard;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * In whose name a statement reads at the moment, and where it looks names up: as its user, and
 * within a view as the owner and in the view's {@link
 * io.phenixdb.planner.catalog.context.DefinitionScope}. Confined to the statement.
 */
final class ActingUser {
  private final PlanningContext own;
  private final Function<SqlNode, RelNode> planning;
  private final PolicyFilters policies;
  private PlanningContext acting;

  /** A table whose rows the statement has already, to check or change them: no read. */
  private @Nullable TableDefinition known;

  /** How many more scans of {@link #known} are those rows. Later ones belong to subqueries. */
  private int knownScans;

  private boolean describing;

  /**
   * The user of a statement.
   *
   * @param planning plans a query as the user who acts
   */
  ActingUser(PlanningContext own, Function<SqlNode, RelNode> planning) {
    this.own = own;
    this.planning = planning;
    this.policies = new PolicyFilters(this);
    this.acting = own;
  }

  /** The statement's context with the user who acts. */
  PlanningContext context() {
    return acting;
  }

  /** Plans the inside of a view: in the name of its owner, unless it is a security invoker. */
  <T> T inside(@Nullable ViewDefinition view, Supplier<T> planning) {
    if (view == null) {
      return planning.get();
    }
    PlanningContext user = view.invoker() ? acting : ownerOf(SecuredObject.Kind.VIEW, view.id());
    return as(user.inside(view), planning);
  }

  /** Plans a policy, constraint, default or generated column of a table. */
  <T> T inside(TableDefinition table, Supplier<T> planning) {
    return as(acting.inside(table.name(), table.id()), planning);
  }

  /** Plans the query of a materialized view in the name of its owner. */
  <T> T asOwnerOf(TableDefinition view, Supplier<T> planning) {
    return as(ownerOf(SecuredObject.Kind.TABLE, view.id()).insideQuery(view), planning);
  }

  private PlanningContext ownerOf(SecuredObject.Kind kind, long id) {
    return own.withUser(own.catalog().access().owner(SecuredObject.of(kind, id)));
  }

  /** Binds something only to learn its types: no privilege is checked, and no policy applied. */
  <T> T describing(Supplier<T> binding) {
    boolean outer = describing;
    describing = true;
    try {
      return binding.get();
    } finally {
      describing = outer;
    }
  }

  boolean isDescribing() {
    return describing;
  }

  /** Plans in another context. */
  <T> T as(PlanningContext context, Supplier<T> planning) {
    PlanningContext outer = acting;
    acting = context;
    try {
      return planning.get();
    } finally {
      acting = outer;
    }
  }

  /**
   * Converts a query whose FROM clause names rows that the statement already has. They need no
   * privilege and pass no policy. FROM is converted first, so subqueries stay checked.
   *
   * @param scans how often FROM names the table
   */
  <T> T with(TableDefinition table, int scans, Supplier<T> conversion) {
    TableDefinition outer = known;
    int outerScans = knownScans;
    known = table;
    knownScans = scans;
    try {
      return conversion.get();
    } finally {
      known = outer;
      knownScans = outerScans;
    }
  }

  /** The rows of a continuous aggregate that its policies show to the user. */
  RelNode visible(TableDefinition view, Supplier<RelNode> rows) {
    if (describing || takesKnown(view)) {
      return rows.get();
    }
    new AccessCheck(acting).require(Privilege.SELECT, view);
    return policies.apply(view, rows.get());
  }

  /** Whether the next scan of a table stands for rows that the statement has already. */
  boolean isKnown(TableDefinition table) {
    return knownScans > 0 && known != null && known.id() == table.id();
  }

  private boolean takesKnown(TableDefinition table) {
    boolean isKnown = isKnown(table);
    knownScans -= isKnown ? 1 : 0;
    return isKnown;
  }

  /** Checks what the user may read. */
  ReadGuard guard() {
    return new Guard();
  }

  /** The same, but for views themselves. */
  ReadGuard guardInsideViews() {
    return new Guard() {
      @Override
      public void read(ViewDefinition view) {}
    };
  }

  /**
   * Checks for a table that belongs to another, such as its history: the privileges and policies
   * are those of the other table.
   *
   * @param guard of the other table
   */
  ReadGuard guardOfParts(TableDefinition table, ReadGuard guard) {
    return new Guard() {
      @Override
      public void read(TableDefinition part) {
        guard.read(table);
      }

      @Override
      public RelNode visible(TableDefinition part, LogicalTableScan scan) {
        return guard.visible(table, scan);
      }
    };
  }

  /**
   * Checks for a table that is read through one of its partitions: the privilege is the
   * partition's, the policies are the table's, and the rows are those within the bound.
   */
  ReadGuard guardOfPartition(ViewDefinition partition) {
    return new Guard() {
      @Override
      public void read(TableDefinition table) {
        read(partition);
      }

      @Override
      public RelNode visible(TableDefinition table, LogicalTableScan scan) {
        RelNode rows = super.visible(table, scan);
        Filter filter =
            filter(table, new PartitionConditions(table).rowsOf(partition.id(), own.catalog()));
        return filter == null ? rows : LogicalFilter.create(rows, filter.getCondition());
      }
    };
  }

  /** No checks: the privilege on a table covers the rows of those that inherit it. */
  ReadGuard guardOfHeirs() {
    return guardOfAggregate(() -> {});
  }

  /** Checks for the parts of a continuous aggregate, which its policies do not filter. */
  ReadGuard guardOfAggregate(Runnable check) {
    return new Guard() {
      @Override
      public void read(TableDefinition part) {
        if (!describing) {
          check.run();
        }
      }

      @Override
      public RelNode visible(TableDefinition part, LogicalTableScan scan) {
        return scan;
      }
    };
  }

  /** A stored condition over the columns of a table, or null when it is always true. */
  @Nullable Filter filter(TableDefinition table, SqlNode condition) {
    SqlNode from = StatementScope.source(table, table.name().name());
    SqlNodeList one = SqlNodeList.of(SqlLiteral.createExactNumeric("1", SqlParserPos.ZERO));
    SqlNode query = Selects.of(one, from, condition);
    RelNode rows = inside(table, () -> with(table, 1, () -> planning.apply(query)));
    return rows.getInput(0) instanceof Filter filter ? filter : null;
  }

  private class Guard implements ReadGuard {
    @Override
    public void read(TableDefinition table) {
      if (!describing && !isKnown(table)) {
        new AccessCheck(acting).require(Privilege.SELECT, table);
      }
    }

    @Override
    public RelNode visible(TableDefinition table, LogicalTableScan scan) {
      return describing || takesKnown(table) ? scan : policies.apply(table, scan);
    }

    @Override
    public void read(ViewDefinition view) {
      if (describing) {
        return;
      }
      SequenceDefinition sequence = own.catalog().sequence(view.id());
      if (sequence == null) {
        new AccessCheck(acting).requireView(view);
      } else {
        new AccessCheck(acting)
            .requireSequence(sequence, List.of(Privilege.USAGE, Privilege.SELECT));
      }
    }

    @Override
    public void read(SystemTable table) {
      if (!describing) {
        new AccessCheck(acting).requireSystemTable(table);
      }
    }
  }
}

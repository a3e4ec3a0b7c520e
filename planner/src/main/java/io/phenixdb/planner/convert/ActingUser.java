package io.phenixdb.planner.convert;

import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.access.AccessCheck;
import io.phenixdb.planner.catalog.ReadGuard;
import io.phenixdb.planner.system.SystemTable;
import io.phenixdb.storage.access.Privilege;
import io.phenixdb.storage.access.SecuredObject;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.jspecify.annotations.Nullable;

/**
 * In whose name a statement reads at the moment: its user's, and within a view the owner's.
 * Confined to the statement.
 */
final class ActingUser {
  private final PlanningContext own;
  private final PolicyFilters policies;
  private PlanningContext acting;

  /** A table whose rows the statement has already, to check or change them: no read. */
  private @Nullable TableDefinition known;

  ActingUser(PlanningContext own, PolicyFilters policies) {
    this.own = own;
    this.policies = policies;
    this.acting = own;
  }

  /** The statement's context with the user who acts. */
  PlanningContext context() {
    return acting;
  }

  /** Plans the inside of a view in the name of its owner. */
  <T> T inside(@Nullable ViewDefinition view, Supplier<T> planning) {
    return view == null || view.invoker()
        ? planning.get()
        : asOwnerOf(SecuredObject.of(SecuredObject.Kind.VIEW, view.id()), planning);
  }

  /** Plans in the name of an object's owner. */
  <T> T asOwnerOf(SecuredObject object, Supplier<T> planning) {
    PlanningContext outer = acting;
    acting = own.withUser(own.catalog().access().owner(object));
    try {
      return planning.get();
    } finally {
      acting = outer;
    }
  }

  /** Plans with a table whose rows the statement has, whoever may read it. */
  <T> T with(TableDefinition table, Supplier<T> planning) {
    TableDefinition outer = known;
    known = table;
    try {
      return planning.get();
    } finally {
      known = outer;
    }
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

  /** Lets read a table that belongs to another, such as its history, whoever may read that one. */
  ReadGuard guardOfParts(TableDefinition table) {
    return new Guard() {
      @Override
      public void read(TableDefinition part) {
        super.read(table);
      }

      @Override
      public RelNode visible(TableDefinition part, LogicalTableScan scan) {
        return super.visible(table, scan);
      }
    };
  }

  private class Guard implements ReadGuard {
    private boolean isKnown(TableDefinition table) {
      return known != null && known.id() == table.id();
    }

    @Override
    public void read(TableDefinition table) {
      if (!isKnown(table)) {
        new AccessCheck(acting).require(Privilege.SELECT, table);
      }
    }

    @Override
    public RelNode visible(TableDefinition table, LogicalTableScan scan) {
      return isKnown(table) ? scan : policies.apply(acting, table, scan);
    }

    @Override
    public void read(ViewDefinition view) {
      SequenceDefinition sequence = own.catalog().sequence(view.id());
      if (sequence == null) {
        new AccessCheck(acting).requireView(view);
      } else {
        new AccessCheck(acting).requireSequence(sequence);
      }
    }

    @Override
    public void read(SystemTable table) {
      new AccessCheck(acting).requireSystemTable(table.schema(), table.name());
    }
  }
}

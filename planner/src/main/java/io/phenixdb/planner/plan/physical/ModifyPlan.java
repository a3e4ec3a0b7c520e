package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.RowLockMode;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The root of a statement that changes rows. Output: the RETURNING columns (empty without
 * RETURNING); the update count is reported separately.
 */
public sealed interface ModifyPlan extends PhysicalPlan {

  /** The operators that EXPLAIN shows: a query that locks rows has no step before it. */
  static PhysicalPlan shown(PhysicalPlan statement) {
    return statement instanceof WithModifications all && all.parts().isEmpty()
        ? all.last()
        : statement;
  }

  /** INSERT, UPDATE, DELETE or MERGE. */
  sealed interface OfTable extends ModifyPlan {
    /** The table that changes. */
    TableDefinition table();

    /**
     * The id of what the statement names in place of the table: the view of a partition, or a table
     * that this one inherits. Otherwise 0.
     */
    default long partitionId() {
      return 0;
    }

    /**
     * Whether the table stands for a view whose INSTEAD OF triggers make the change. The input of
     * an UPDATE, DELETE or MERGE then ends with the old row.
     */
    default boolean isOfView() {
      return partitionId() == table().id();
    }

    PhysicalPlan input();

    /**
     * CHECK constraints to hold for each new row: conditions over the table's columns that must not
     * be false (23514).
     */
    List<Check> checks();

    /**
     * RETURNING expressions over the table's columns (the new row; the old one for DELETE), empty
     * for none. The further columns of the input of an UPDATE or DELETE follow. Then come the old
     * row and two flags, each TRUE or NULL: whether there is an old row, and whether there is a new
     * one.
     */
    List<Expression> returning();

    @Override
    default List<PhysicalPlan> inputs() {
      return List.of(input());
    }
  }

  /**
   * Modifications that WITH names, then the statement that they stand before. All of them read what
   * was there before the first; each runs once, and the rows that it returns are the working table
   * of its name.
   *
   * @param parts modifications, in the order in which they change their tables, and queries
   * @param last a query, or a modification that changes its table after the parts
   * @param counted names of the parts whose changed rows count as those of the statement. A last
   *     query returns one row for each of them, so then its own rows are counted.
   */
  @WireName("WithModifications")
  record WithModifications(
      List<NamedQuery> parts,
      PhysicalPlan last,
      List<PlanColumn> columns,
      PlanNotes notes,
      Set<String> counted)
      implements ModifyPlan {
    public WithModifications {
      parts = List.copyOf(parts);
      counted = Set.copyOf(counted);
    }

    @Override
    public List<PhysicalPlan> inputs() {
      return Stream.concat(parts.stream().map(NamedQuery::plan), Stream.of(last)).toList();
    }
  }

  /**
   * A condition over the table's columns.
   *
   * @param name of the constraint; unused for policies
   */
  record Check(String name, Expression condition, Rule rule) {
    /** Precedes the name of a partition in that of the check of its bound. */
    public static final String OF_PARTITION = "partition ";

    /** What a row must satisfy. */
    public enum Rule {
      /** A CHECK constraint, which must not be false (23514). */
      CONSTRAINT,
      /**
       * That the column of the check's name has a value in a partition: must not be false (23502).
       */
      NOT_NULL,
      /** A value of any type that raises an error where it violates a domain. */
      DOMAIN,
      /** Row policies for rows that are inserted: must be true (42501). */
      INSERT_POLICY,
      /** Row policies for rows that updates leave behind: must be true (42501). */
      UPDATE_POLICY,
      /** The condition of a view with CHECK OPTION: must be true (44000). */
      CHECK_OPTION,
      /** That a partition takes the row, or the one that is written to: must be true (23514). */
      PARTITION
    }
  }

  /**
   * INSERT. Input: one column a table column, defaults and generated values filled in.
   *
   * @param onConflict or null
   * @param identityColumns ordinals of identity columns whose explicit values advance their
   *     sequence
   * @param foreign null for a local table
   */
  @WireName("Insert")
  record Insert(
      TableDefinition table,
      long partitionId,
      PhysicalPlan input,
      @Nullable OnConflict onConflict,
      List<Integer> identityColumns,
      List<Check> checks,
      List<Expression> returning,
      List<PlanColumn> columns,
      PlanNotes notes,
      @Nullable ForeignInsert foreign)
      implements OfTable {}

  /**
   * How rows get into a foreign table.
   *
   * @param omitted ordinals of the columns that get no value here, so that the source fills them
   */
  record ForeignInsert(ForeignLogin login, Set<Integer> omitted) {}

  /**
   * ON CONFLICT.
   *
   * @param key position among {@code table.keys()} of the conflict target, -1 for any key
   * @param update null for DO NOTHING; else the whole new row, expressions over the existing row's
   *     columns then the proposed row's
   * @param assigned ordinals of the columns that DO UPDATE sets
   * @param where condition over the same columns for DO UPDATE, or null
   * @param reachable what row policies demand of an existing row that is updated, over its columns,
   *     or null; 42501 where it is not true
   * @param shared values over both rows that are computed once. {@code update} reads them as
   *     further columns. A clause that has any is not sent to a shard.
   */
  record OnConflict(
      int key,
      @Nullable List<Expression> update,
      List<Integer> assigned,
      @Nullable Expression where,
      @Nullable Expression reachable,
      @NotSent List<Expression> shared) {
    public OnConflict {
      shared = Objects.requireNonNullElse(shared, List.of());
    }
  }

  /**
   * UPDATE. Input: the row id, then one column a table column with the new values.
   *
   * @param assigned ordinals of the columns that are set; the others keep their values
   */
  @WireName("Update")
  record Update(
      TableDefinition table,
      long partitionId,
      PhysicalPlan input,
      List<Integer> assigned,
      List<Check> checks,
      List<Expression> returning,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements OfTable {}

  /**
   * Locks the rows of its input in their order, and returns those that it does not skip. It may
   * stand anywhere in the plan of a modification. The components {@code table}, {@code strength},
   * {@code keepsRowIds} and {@code returning} only keep the released layout of messages.
   *
   * @param locked what happens at a row that another transaction has locked
   * @param limit how many rows it returns at most, or null
   * @param offset how many rows it locks and leaves out first, or null
   * @param joined the tables whose rows are locked
   * @param rowIds for each of them, the column of the input with a row id or NULL
   */
  @WireName("Lock")
  record Lock(
      TableDefinition table,
      PhysicalPlan input,
      @NotSent RowLockMode mode,
      LockStrength strength,
      Locked locked,
      boolean keepsRowIds,
      @Nullable Expression limit,
      @Nullable Expression offset,
      List<TableDefinition> joined,
      @NotSent List<Integer> rowIds,
      List<Expression> returning,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements PhysicalPlan {
    @Override
    public List<PhysicalPlan> inputs() {
      return List.of(input);
    }

    /** A lock of all rows. */
    public static Lock of(
        PhysicalPlan input,
        List<TableDefinition> tables,
        List<Integer> rowIds,
        RowLockMode mode,
        Locked locked) {
      return new Lock(
          tables.getFirst(),
          input,
          mode,
          mode.strength(),
          locked,
          true,
          null,
          null,
          tables,
          rowIds,
          List.of(),
          input.columns(),
          input.notes());
    }

    /** The same with a limit and an offset, which count the rows that are not skipped. */
    public Lock within(
        @Nullable Expression most, @Nullable Expression skipped, PlanNotes estimate) {
      return new Lock(
          table,
          input,
          mode,
          strength,
          locked,
          keepsRowIds,
          most,
          skipped,
          joined,
          rowIds,
          returning,
          columns,
          estimate);
    }
  }

  /** What happens at a row that another transaction has locked. */
  enum Locked {
    /** The statement waits for it. */
    WAIT,
    /** 55P03. */
    FAIL,
    /** The row is left out. */
    SKIP
  }

  /**
   * DELETE. Input: the row id, then one column a table column (old values) when there is RETURNING.
   */
  @WireName("Delete")
  record Delete(
      TableDefinition table,
      long partitionId,
      PhysicalPlan input,
      List<Check> checks,
      List<Expression> returning,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements OfTable {}

  /**
   * MERGE. Input: the action (INTEGER: 0 none, 1 insert, 2 update, 3 delete, 4 refused by a row
   * policy, 42501, 5 insert what is left of a row and do not count it), the row id of the matched
   * row (NULL when not matched), then one column a table column. A target row that would be changed
   * twice raises 21000.
   *
   * @param events the kinds of its actions
   * @param assigned ordinals of the columns that its UPDATE actions set
   */
  @WireName("Merge")
  record Merge(
      TableDefinition table,
      PhysicalPlan input,
      Set<TriggerDefinition.Event> events,
      List<Integer> assigned,
      List<Check> checks,
      List<Expression> returning,
      List<PlanColumn> columns,
      PlanNotes notes,
      @NotSent long partitionId)
      implements OfTable {}
}

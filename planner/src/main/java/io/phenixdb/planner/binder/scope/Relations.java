package io.phenixdb.planner.binder.scope;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.rewrite.routine.InterpretedCalls;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** What the binder needs from the statement around it: tables, views and the acting user. */
public interface Relations {
  /**
   * The rows that a name in FROM means.
   *
   * @param schema the schema that may qualify its columns
   * @param table the base table whose rows these are, or null
   * @param order the names of the columns that are shown first
   */
  record Named(
      BoundQuery rows, String schema, @Nullable TableDefinition table, List<String> order) {
    /** Rows whose columns are shown in the order of their fields. */
    public Named(BoundQuery rows, String schema, @Nullable TableDefinition table) {
      this(rows, schema, table, List.of());
    }
  }

  /** Where names are looked up at the moment, and for whom. */
  PlanningContext context();

  /** The rows of a table or view, with privileges checked and row policies applied; else 42P01. */
  Named read(SqlIdentifier name, List<RelHint> hints);

  /**
   * The same for rows that are locked, which needs the privilege to update them. The query of a
   * view inherits the locking clause.
   */
  Named readToLock(SqlIdentifier name, List<RelHint> hints, RowLock.Mode mode);

  /** A query whose graph algorithms, files and history clauses have become tables and queries. */
  SqlNode prepared(SqlNode query);

  /**
   * Has the rows of a query computed once, before the statement's result.
   *
   * @return gives an operator that reads them; null where the statement cannot do that
   */
  @Nullable Supplier<RelNode> computeOnce(String name, RelNode rows);

  /** A name for a query that sees nothing of the one around it. It is bound for each reference. */
  SqlIdentifier define(SqlNode query);

  /**
   * A query whose rows are computed before the statement's result.
   *
   * @param rows a name for FROM
   * @param number is unique in the statement, and {@link PhysicalPlan.WorkingTable#kept} names the
   *     working table by it
   */
  record Kept(SqlIdentifier rows, int number) {}

  /** Has a query computed once; null where the statement cannot do that. */
  @Nullable Kept keep(SqlNode query);

  /** How often the text bound so far reads a table that may change while the statement runs. */
  int readsOfChangedTables();

  /** Notes the call of an interpreted function, which may read any table unless it is immutable. */
  void noteCall(FunctionDefinition function);

  /** The Java functions of the database. */
  RegisteredFunctions registered();

  /** Makes the calls of functions that the executor interprets. */
  InterpretedCalls interpreted();

  /** Plans the expressions that a graph search evaluates by itself. */
  QueryPlanning planning();

  /** Binds a stored definition in its own context. */
  <T> T in(PlanningContext other, Supplier<T> binding);

  /** Binds the body of a function. */
  default <T> T inside(FunctionDefinition function, Supplier<T> binding) {
    return in(context().inside(function), binding);
  }

  /** Whether something is bound only to learn its types. */
  boolean isDescribing();

  /** Binds something only to learn its types. The result needs no privileges and must not run. */
  <T> T describing(Supplier<T> binding);

  /**
   * Makes the statement raise 55000 if a table that it reads is a materialized view without data.
   * It does so when it starts, whichever plan it gets, so it can still be prepared and explained.
   * An expression outside of a query fails at once.
   */
  void requirePopulated(TableDefinition table);
}

package io.phenixdb.planner.plan.command;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A statement, planned: a query, a modification, an explanation, or a command. Immutable. */
public sealed interface PlannedStatement
    permits PlannedStatement.Query,
        PlannedStatement.Modification,
        PlannedStatement.Explain,
        Command {

  /** Types of the parameters in order. */
  List<DataType> parameters();

  /**
   * A column of a result, with what JDBC metadata wants to know.
   *
   * @param label the alias, or the column's name
   * @param schema of the table that the column comes from, or empty
   * @param table or empty
   * @param column name in the table, or empty
   * @param enumerationId the id of the enumeration whose labels the texts are, or 0
   * @param isVoid whether it is the empty result of a function that returns nothing
   * @param computed whether no column or cast declares its type, whose scale then only holds its
   *     values
   * @param domainId the domain of its values or of their elements, or 0
   */
  record ResultColumn(
      String label,
      DataType type,
      boolean nullable,
      String schema,
      String table,
      String column,
      boolean autoIncrement,
      long enumerationId,
      boolean isVoid,
      boolean computed,
      long domainId) {
    /** A column that holds no labels. */
    public ResultColumn(
        String label,
        DataType type,
        boolean nullable,
        String schema,
        String table,
        String column,
        boolean autoIncrement) {
      this(label, type, nullable, schema, table, column, autoIncrement, 0, false, false, 0);
    }

    /** The same with another label. */
    public ResultColumn labeled(String other) {
      return with(other, type);
    }

    /** The same with another type. */
    public ResultColumn withType(DataType other) {
      return with(label, other);
    }

    private ResultColumn with(String otherLabel, DataType otherType) {
      return new ResultColumn(
          otherLabel,
          otherType,
          nullable,
          schema,
          table,
          column,
          autoIncrement,
          enumerationId,
          isVoid,
          computed,
          domainId);
    }

    /** The column as a catalog lists it: a computed number has no precision and no scale. */
    public ResultColumn asDeclared() {
      return computed && type.kind() == TypeKind.DECIMAL ? withType(DataType.NUMERIC) : this;
    }

    /** The type modifier that clients are told. A computed number has none, as in PostgreSQL. */
    public int modifier() {
      return computed && type.parts().anyMatch(part -> part.kind() == TypeKind.DECIMAL)
          ? PostgresType.NO_MODIFIER
          : PostgresType.modifier(type);
    }
  }

  /**
   * A statement that returns rows.
   *
   * @param traced what runs in its place for a client whose reads a graph learns from; else null
   */
  record Query(
      PhysicalPlan plan,
      List<ResultColumn> columns,
      List<DataType> parameters,
      @Nullable TracedQuery traced)
      implements PlannedStatement {
    /** One that teaches no graph. */
    public Query(PhysicalPlan plan, List<ResultColumn> columns, List<DataType> parameters) {
      this(plan, columns, parameters, null);
    }

    /** The same with other columns, and each of its plans transformed. */
    public Query with(UnaryOperator<PhysicalPlan> change, List<ResultColumn> others) {
      return new Query(
          change.apply(plan),
          others,
          parameters,
          traced == null
              ? null
              : new TracedQuery(change.apply(traced.plan()), traced.sources(), traced.policies()));
    }
  }

  /**
   * INSERT, UPDATE, DELETE, MERGE; {@code columns} are those of RETURNING, empty without it.
   *
   * @param inShard the whole plan as a fragment, for executions whose routes select one shard; or
   *     null
   */
  record Modification(
      ModifyPlan plan,
      List<ResultColumn> columns,
      List<DataType> parameters,
      @Nullable ShardGather inShard)
      implements PlannedStatement {
    /** One that runs at the coordinator. */
    public Modification(ModifyPlan plan, List<ResultColumn> columns, List<DataType> parameters) {
      this(plan, columns, parameters, null);
    }
  }

  /**
   * EXPLAIN: one column, with a row for each line of text or one row for a document.
   *
   * @param analyze whether the statement is executed and measured (its writes are rolled back to
   *     the statement's start, as in PostgreSQL only when the user does so)
   */
  record Explain(PlannedStatement statement, boolean analyze, Form form, boolean verbose)
      implements PlannedStatement {
    /** How the plan is written. */
    public enum Form {
      TEXT,
      JSON,
      POSTGRES_JSON,
      POSTGRES_XML,
      POSTGRES_YAML
    }

    @Override
    public List<DataType> parameters() {
      return statement.parameters();
    }
  }

  /** The plan of a query or a modification; else null. */
  static @Nullable PhysicalPlan physicalPlan(PlannedStatement planned) {
    return switch (planned) {
      case Query query -> query.plan();
      case Modification modification -> modification.plan();
      default -> null;
    };
  }
}

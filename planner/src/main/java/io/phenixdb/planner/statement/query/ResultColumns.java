package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.value.ObjectNames;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** The columns of a result with the tables that they come from. Stateless. */
final class ResultColumns {
  private static final String NEXTVAL = "nextval(";

  /**
   * What an array of large integers is taken for when it was computed from pg_type or pg_proc and
   * no table of users.
   */
  private static final Origin OBJECT_IDS =
      new Origin(SystemTableDefinitions.PG_CATALOG, "pg_class", "oid");

  private ResultColumns() {}

  /** A query whose values have the form in which they leave it: objects by their names. */
  static BoundQuery shown(BoundQuery query, ExpressionBinder binder) {
    if (query.rel().getRowType().getFieldList().stream()
        .noneMatch(field -> shownType(field.getType()) != null)) {
      return query;
    }
    Relation rows = binder.algebra().relation(query.rel());
    List<RexNode> values =
        rows.columns().stream()
            .map(column ->
                ObjectNames.isShownAsText(column.getType())
                    ? binder.coercion().convert(column, DataType.VARCHAR)
                    : column.getType().getComponentType() instanceof ZeroBasedSqlType
                        ? binder.call("$VECTOR_TEXTS", SqlNodeList.EMPTY, column)
                        : ObjectNames.withNames(binder.make(), column))
            .toList();
    return new BoundQuery(binder.algebra().project(rows, values, query.names()), query.columns());
  }

  /** Gives the values that identify rows and objects, such as ctid, their declared types again. */
  static BoundQuery withReferences(BoundQuery shown, BoundQuery declared, ExpressionBinder binder) {
    if (declared.rel().getRowType().getFieldList().stream()
        .noneMatch(field -> field.getType() instanceof ReferenceSqlType)) {
      return shown;
    }
    Relation rows = binder.algebra().relation(shown.rel());
    List<RexNode> values = new ArrayList<>(rows.columns());
    for (int i = 0; i < values.size(); i++) {
      if (declared.type(i) instanceof ReferenceSqlType reference) {
        values.set(i, binder.coercion().convert(values.get(i), reference));
      }
    }
    return new BoundQuery(binder.algebra().project(rows, values, shown.names()), shown.columns());
  }

  /**
   * The columns of a query.
   *
   * @param plan its plan, whose types count, or null
   */
  static List<PlannedStatement.ResultColumn> of(
      BoundQuery query, @Nullable PhysicalPlan plan, Catalog catalog) {
    List<PlannedStatement.ResultColumn> columns = new ArrayList<>();
    for (int i = 0; i < query.columns().size(); i++) {
      RelDataType declared = query.type(i);
      DataType type =
          plan != null
              ? plan.columns().get(i).type()
              : shownType(declared) instanceof DataType shown
                  ? shown
                  : TypeMapping.dataType(declared);
      BoundQuery.Output output = query.columns().get(i);
      if (output.origin() == null
          && type.equals(DataType.array(DataType.BIGINT))
          && plan != null
          && readsOnlyCatalog(plan)) {
        output = new BoundQuery.Output(output.name(), OBJECT_IDS, null);
      }
      columns.add(
          isVoid(query.rel(), i)
              ? new PlannedStatement.ResultColumn(
                  output.name(), type, declared.isNullable(), "", "", "", false, 0, true, false, 0)
              : column(output, type, declared.isNullable(), catalog));
    }
    return columns;
  }

  private static PlannedStatement.ResultColumn column(
      BoundQuery.Output output, DataType type, boolean nullable, Catalog catalog) {
    Origin origin = output.origin();
    if (origin == null) {
      return new PlannedStatement.ResultColumn(
          output.name(),
          type,
          nullable,
          "",
          "",
          "",
          false,
          0,
          false,
          output.computed(),
          output.domainId());
    }
    TableDefinition table = catalog.table(new QualifiedName(origin.schema(), origin.table()));
    int ordinal = table == null ? -1 : table.columnOrdinal(origin.column());
    ColumnDefinition column = table == null || ordinal < 0 ? null : table.columns().get(ordinal);
    boolean declared = column != null && type.kind() == column.type().kind();
    return new PlannedStatement.ResultColumn(
        output.name(),
        column != null && declared ? column.type() : type,
        nullable,
        origin.schema(),
        origin.table(),
        origin.column(),
        column != null && isNumbered(column),
        0,
        false,
        output.computed(),
        output.domainId());
  }

  private static boolean isVoid(RelNode rel, int field) {
    return switch (rel) {
      case Project project when project.getProjects().get(field) instanceof RexInputRef below ->
          isVoid(project.getInput(), below.getIndex());
      case Project project ->
          BuiltinOperator.functionOf(project.getProjects().get(field))
                  instanceof ScalarFunction function
              && function.isVoid();
      case Sort sort -> isVoid(sort.getInput(), field);
      default -> false;
    };
  }

  private static boolean readsOnlyCatalog(PhysicalPlan plan) {
    List<PhysicalPlan> leaves = leaves(plan).toList();
    return leaves.stream()
            .noneMatch(leaf ->
                leaf instanceof PhysicalPlan.SegmentScan || leaf instanceof PhysicalPlan.IndexScan)
        && leaves.stream()
            .anyMatch(leaf ->
                leaf instanceof PhysicalPlan.SystemScan scan
                    && Set.of("pg_type", "pg_proc").contains(scan.table()));
  }

  private static Stream<PhysicalPlan> leaves(PhysicalPlan plan) {
    return plan.inputs().isEmpty()
        ? Stream.of(plan)
        : plan.inputs().stream().flatMap(ResultColumns::leaves);
  }

  /** The type in which values leave a query, or null if they leave it as they are. */
  private static @Nullable DataType shownType(RelDataType type) {
    if (type.getComponentType() instanceof ZeroBasedSqlType || ObjectNames.hasNamedElements(type)) {
      return DataType.array(DataType.VARCHAR);
    }
    return ObjectNames.isShownAsText(type) ? DataType.VARCHAR : null;
  }

  private static boolean isNumbered(ColumnDefinition column) {
    return column.identity() != IdentityKind.NONE
        || (column.defaultSql() instanceof String sql
            && sql.regionMatches(true, 0, NEXTVAL, 0, NEXTVAL.length()));
  }

  /** The columns with NUMERIC for each DECIMAL and INTERVAL for each interval that is computed. */
  static List<PlannedStatement.ResultColumn> unconstrained(
      List<PlannedStatement.ResultColumn> columns, BoundQuery query) {
    return IntStream.range(0, columns.size())
        .mapToObj(i ->
            query.columns().get(i).computed()
                ? columns.get(i).withType(unconstrained(columns.get(i).type()))
                : columns.get(i))
        .toList();
  }

  private static DataType unconstrained(DataType type) {
    if (type.component() instanceof DataType element) {
      return unconstrained(element).equals(element) ? type : DataType.array(unconstrained(element));
    }
    return type.kind() == TypeKind.DECIMAL
        ? DataType.NUMERIC
        : Casts.isInterval(type) ? DataType.INTERVAL : type;
  }
}

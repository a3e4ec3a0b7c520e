package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.type.TableRowType;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlCase;
import org.jspecify.annotations.Nullable;

/** Finds the domain of an expression in its syntax, since a bound value has only the base type. */
public record DeclaredDomains(ExpressionBinder binder, Scope scope) {
  /** The id of the domain of an expression that has been bound, or of its elements, or 0. */
  public long of(SqlNode value) {
    return switch (value) {
      case SqlIdentifier name ->
          binder.columns().resolved(name) instanceof Column column ? of(column) : 0;
      case SqlCall cast
          when cast.getKind() == SqlKind.CAST && cast.operand(1) instanceof SqlDataTypeSpec type ->
          DomainValue.domainId(type.getTypeNameSpec(), binder.relations().context());
      case SqlCase choice ->
          shared(
              Stream.concat(
                  choice.getThenOperands().stream(), Stream.ofNullable(choice.getElseOperand())));
      case SqlCall call when call.isA(SqlKind.QUERY) -> binder.subqueries().domainOf(call);
      case SqlCall call
          when AggregateSyntax.isClause(call) || call.getKind() == SqlKind.SCALAR_QUERY ->
          of(call.<SqlNode>operand(0));
      case SqlCall call when call.getKind() == SqlKind.ITEM -> ofElement(call.operand(0));
      case SqlCall call when call.getKind() == SqlKind.DOT -> of(call.<SqlNode>operand(1));
      case SqlCall call -> ofResult(call);
      default -> 0;
    };
  }

  /** The same for a column. */
  public long of(Column column) {
    return definition(column.origin()) instanceof ColumnDefinition stored
        ? stored.domainId()
        : column.domainId();
  }

  /** The domains of the fields of a row; none for another type. */
  public static List<Long> ofFields(DataType type, Catalog catalog) {
    if (!(type.row() instanceof RowType row)) {
      return List.of();
    }
    // The row type of a table does not repeat the domains of its columns.
    TableDefinition table = catalog.table(row.id());
    return row.fields().stream()
        .map(field ->
            table != null && table.columnOrdinal(field.name()) >= 0
                ? table.columns().get(table.columnOrdinal(field.name())).domainId()
                : field.domainId())
        .toList();
  }

  /** The domains of the columns that a function has in FROM. */
  public List<Long> ofColumns(FunctionDefinition function) {
    PlanningContext context = binder.relations().context();
    List<String> types =
        function.outputs().isEmpty()
            ? Stream.ofNullable(function.result()).toList()
            : function.outputs().stream().map(FunctionDefinition.Parameter::type).toList();
    TypeReference only = types.size() == 1 ? TypeReference.of(types.getFirst()) : null;
    if (only != null && !only.array() && !only.names().isEmpty()) {
      if (context.findType(only.names()) instanceof TypeDefinition type
          && type.type().row() != null) {
        return ofFields(type.type(), catalog());
      }
      if (context.find(only.names(), catalog()::table) instanceof TableDefinition table) {
        return ofFields(TableRowType.of(table), catalog());
      }
    }
    return types.stream().map(type -> RoutineTypes.domainId(type, context)).toList();
  }

  private long ofResult(SqlCall call) {
    if (binder.userFunctions().declaredResult(call) instanceof String type) {
      return RoutineTypes.domainId(type, binder.relations().context());
    }
    List<SqlNode> arguments = AggregateSyntax.of(call).arguments();
    return switch (CallBinder.nameOf(call)) {
      case "COALESCE", "GREATEST", "LEAST" -> shared(arguments.stream());
      case "ANY_VALUE", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE", "JSON_MEMBER" ->
          shared(arguments.stream().limit(1));
      case "LAG", "LEAD" ->
          shared(Stream.concat(arguments.stream().limit(1), arguments.stream().skip(2)));
      // An array of a domain over an array would be one of two dimensions.
      case "ARRAY", "ARRAY_AGG" ->
          catalog().type(shared(arguments.stream())) instanceof TypeDefinition domain
                  && domain.type().component() == null
              ? domain.id()
              : 0;
      default -> 0;
    };
  }

  /** The domain that all values have, or 0. */
  public long shared(Stream<SqlNode> values) {
    List<Long> domains = values.map(this::of).distinct().toList();
    return domains.size() == 1 ? domains.getFirst() : 0;
  }

  /** The domain of the elements of an array, or 0. */
  public long ofElement(SqlNode array) {
    TypeDefinition domain = catalog().type(of(array));
    while (domain != null
        && domain.dimensionsAbove(Expressions.typeOf(binder.bind(array, scope))) <= 0) {
      domain = catalog().type(domain.baseId());
    }
    return domain == null ? 0 : domain.id();
  }

  /** The column of a table that a value comes from, or null. */
  @Nullable ColumnDefinition definition(@Nullable Origin origin) {
    return origin != null
            && catalog().table(new QualifiedName(origin.schema(), origin.table()))
                instanceof TableDefinition table
            && table.columnOrdinal(origin.column()) >= 0
        ? table.columns().get(table.columnOrdinal(origin.column()))
        : null;
  }

  private Catalog catalog() {
    return binder.relations().context().catalog();
  }
}

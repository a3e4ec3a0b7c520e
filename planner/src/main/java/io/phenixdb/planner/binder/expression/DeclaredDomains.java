package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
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
record DeclaredDomains(ExpressionBinder binder, Scope scope) {
  /** The id of the domain of a value or of its elements, or 0. */
  long of(SqlNode value) {
    return switch (value) {
      case SqlIdentifier name ->
          definition(binder.columns().column(name, scope).origin())
                  instanceof ColumnDefinition column
              ? column.domainId()
              : 0;
      case SqlCall cast
          when cast.getKind() == SqlKind.CAST && cast.operand(1) instanceof SqlDataTypeSpec type ->
          DomainValue.domainId(type.getTypeNameSpec(), binder.relations().context());
      case SqlCase choice ->
          shared(
              Stream.concat(
                  choice.getThenOperands().stream(), Stream.ofNullable(choice.getElseOperand())));
      case SqlCall call when call.getKind() == SqlKind.ITEM -> ofElement(call.operand(0));
      case SqlCall call
          when List.of("COALESCE", "GREATEST", "LEAST").contains(CallBinder.nameOf(call)) ->
          shared(call.getOperandList().stream());
      default -> 0;
    };
  }

  private long shared(Stream<SqlNode> values) {
    List<Long> domains = values.map(this::of).distinct().toList();
    return domains.size() == 1 ? domains.getFirst() : 0;
  }

  private long ofElement(SqlNode array) {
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

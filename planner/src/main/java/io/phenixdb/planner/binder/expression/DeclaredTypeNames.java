package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Binds {@code pg_typeof} in PostgreSQL's dialect. A column or a cast may declare a domain, or
 * another name for its type, that the type of a value does not have. Used for one call.
 */
record DeclaredTypeNames(ExpressionBinder binder, Scope scope) {
  /** The name of the type of an argument. */
  RexNode bind(SqlNode argument, SqlNode place) {
    Column column =
        argument instanceof SqlIdentifier name
            ? binder.columns().column(name, scope)
            : new Column("", binder.bind(argument, scope));
    DataType type = Expressions.typeOf(column.value());
    String declared =
        argument.getKind() == SqlKind.CAST
                && ((SqlCall) argument).operand(1) instanceof SqlDataTypeSpec target
            ? domain(DomainValue.domainId(target.getTypeNameSpec(), context()), type)
            : ofColumn(column.origin());
    if (declared == null) {
      declared =
          type.kind() == TypeKind.CHAR
              ? PostgresType.BPCHAR.sqlName()
              : ofCatalog(column.value().getType());
    }
    return declared == null
        ? binder.call("PG_TYPEOF", place, column.value())
        : binder.make().text(declared);
  }

  private PlanningContext context() {
    return binder.relations().context();
  }

  private @Nullable String ofColumn(@Nullable Origin origin) {
    if (origin == null
        || !(context().catalog().table(new QualifiedName(origin.schema(), origin.table()))
            instanceof TableDefinition table)
        || table.columnOrdinal(origin.column()) < 0) {
      return null;
    }
    ColumnDefinition column = table.columns().get(table.columnOrdinal(origin.column()));
    return column.declaredType() != null
            && PostgresType.named(column.declaredType()) instanceof PostgresType named
        ? named.sqlName() + (column.type().component() == null ? "" : "[]")
        : domain(column.domainId(), column.type());
  }

  private @Nullable String domain(long id, DataType type) {
    return context().catalog().type(id) instanceof TypeDefinition domain
        ? Identifiers.text(domain.name().name()) + (domain.dimensionsAbove(type) > 0 ? "[]" : "")
        : null;
  }

  /** The name of a type that only the planner tells from numbers; else null. */
  private static @Nullable String ofCatalog(RelDataType type) {
    return switch (type) {
      case ZeroBasedSqlType vector -> vector.kind().sqlName();
      case ReferenceSqlType reference -> reference.reference().sqlName();
      default ->
          type.getComponentType() instanceof RelDataType element
                  && ofCatalog(element) instanceof String name
              ? name + "[]"
              : null;
    };
  }
}

package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.type.SearchTypeNameSpec;
import io.phenixdb.parser.type.TextTypeNameSpec;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.jspecify.annotations.Nullable;

/**
 * Binds {@code pg_typeof}. A column or a cast may declare a domain, or another name for its type,
 * that the type of a value does not have. Used for one call.
 */
record DeclaredTypeNames(ExpressionBinder binder, Scope scope) {
  /** The name of the type of an argument. */
  RexNode bind(SqlNode argument, SqlNode place) {
    Column column =
        argument instanceof SqlIdentifier name
            ? binder.columns().column(name, scope)
            : new Column("", binder.bind(argument, scope));
    DataType type = Expressions.typeOf(column.value());
    DeclaredDomains domains = new DeclaredDomains(binder, scope);
    String declared =
        domains.definition(column.origin()) instanceof ColumnDefinition stored
                && stored.declaredType() != null
                && PostgresType.named(stored.declaredType()) instanceof PostgresType named
            ? named.sqlName() + (type.component() == null ? "" : "[]")
            : domain(
                argument instanceof SqlIdentifier ? domains.of(column) : domains.of(argument),
                type);
    if (declared == null) {
      declared =
          type.kind() == TypeKind.CHAR
              ? PostgresType.BPCHAR.sqlName()
              : argument.getKind() == SqlKind.CAST
                      && ((SqlCall) argument).operand(1) instanceof SqlDataTypeSpec target
                      && isVarchar(target.getTypeNameSpec())
                  ? PostgresType.VARCHAR.sqlName() + (type.component() == null ? "" : "[]")
                  : ofCatalog(column.value().getType());
    }
    return declared == null
        ? binder.call("PG_TYPEOF", place, column.value())
        : binder.make().text(declared);
  }

  private @Nullable String domain(long id, DataType type) {
    PlanningContext context = binder.relations().context();
    if (!(context.catalog().type(id) instanceof TypeDefinition domain)) {
      return null;
    }
    String schema = domain.name().schema();
    boolean visible =
        !PlanningContext.hasBuiltInName(domain)
            && (schema.equals(Catalog.DEFAULT_SCHEMA) || context.searchPath().contains(schema));
    return (visible ? "" : Identifiers.text(schema) + ".")
        + Identifiers.text(domain.name().name())
        + (domain.dimensionsAbove(type) > 0 ? "[]" : "");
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

  static boolean isVarchar(SqlTypeNameSpec type) {
    return type instanceof SqlCollectionTypeNameSpec array
        ? isVarchar(array.getElementTypeName())
        : !(type instanceof TextTypeNameSpec || type instanceof SearchTypeNameSpec)
            && type.getTypeName().names.getLast().equalsIgnoreCase("VARCHAR");
  }
}

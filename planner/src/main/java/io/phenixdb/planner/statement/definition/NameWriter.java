package io.phenixdb.planner.statement.definition;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Writes a text with the names that its objects have in a catalog. Queries and policies get full
 * names. Other texts leave out the default schema, which is what an unqualified name means in a
 * bound text. Used once.
 */
class NameWriter extends CopyingShuttle {
  final ResolvedText source;
  final ResolvedNames names;
  private final Catalog catalog;

  NameWriter(ResolvedText source, Catalog catalog) {
    this.source = source;
    this.names = source.names();
    this.catalog = catalog;
  }

  /** The new text; the old one as it was spelled if nothing has changed. */
  final String write() {
    String written = text(tree());
    return written.equals(text(source.tree())) ? source.text().sql() : written;
  }

  private String text(SqlNode tree) {
    Kind kind = source.text().kind();
    return kind.isView() || kind == Kind.BODY
        ? CanonicalText.of(tree)
        : CanonicalText.ofExpression(tree);
  }

  SqlNode tree() {
    return requireNonNull(source.tree().accept(this));
  }

  /** The text of a string literal that is read as a type. */
  String constant(String literal, DataType type) {
    return literal;
  }

  final QualifiedName nameOf(Object object) {
    return switch (object) {
      case SchemaMember old ->
          Objects.requireNonNullElse(SchemaMember.of(catalog, old.id()), old).name();
      case Collation collation -> collation.name();
      default -> (QualifiedName) object;
    };
  }

  private List<String> spelled(List<String> written, Object object) {
    QualifiedName name = nameOf(object);
    Kind kind = source.text().kind();
    boolean full =
        !name.schema().equals(Catalog.DEFAULT_SCHEMA)
            || (!(object instanceof Collation)
                && (kind.isView()
                    || kind == Kind.POLICY
                    || kind == Kind.TIER_POLICY
                    || kind == Kind.PARTITION_KEY))
            || (kind == Kind.BODY
                && (object instanceof TableDefinition || object instanceof ViewDefinition))
            || PlanningContext.hasBuiltInName(object)
            || (object instanceof FunctionDefinition && BuiltInNames.contains(name.name()));
    if (!full && written.size() == 1) {
      return List.of(name.name());
    }
    boolean keepsSchema =
        !full && source.context().schemaNamed(written.getFirst()).equals(name.schema());
    return List.of(keepsSchema ? written.getFirst() : name.schema(), name.name());
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    Object object = names.objects.get(name);
    return object == null
        ? name
        : OnlyName.like(
            name, new SqlIdentifier(spelled(name.names, object), name.getParserPosition()));
  }

  @Override
  public SqlNode visit(SqlLiteral literal) {
    SqlParserPos position = literal.getParserPosition();
    DataType type = names.literals.get(position);
    if (literal instanceof SqlUnknownLiteral tagged && type != null) {
      return SqlLiteral.createUnknown(tagged.tag, constant(tagged.getValue(), type), position);
    }
    if (!(literal instanceof SqlCharStringLiteral)) {
      return literal;
    }
    String value = literal.getValueAs(String.class);
    String written =
        names.objects.isAt(literal)
            ? objectName(value, position)
            : type == null ? value : constant(value, type);
    return written.equals(value) ? literal : SqlLiteral.createCharString(written, position);
  }

  /** The string in {@code nextval('name')} and its like. */
  private String objectName(String value, SqlParserPos position) {
    List<String> written = Identifiers.folded(value);
    Object object = names.objects.get(new SqlIdentifier(written, position));
    return object == null || spelled(written, object).equals(written)
        ? value
        : spelled(written, object).stream().map(Identifiers::text).collect(Collectors.joining("."));
  }

  @Override
  public SqlNode visit(SqlDataTypeSpec type) {
    return typeName(type.getTypeNameSpec()) instanceof SqlTypeNameSpec name
        ? new SqlDataTypeSpec(name, type.getParserPosition())
        : type;
  }

  /** Null for a built-in type. */
  private @Nullable SqlTypeNameSpec typeName(SqlTypeNameSpec type) {
    SqlParserPos position = type.getParserPos();
    if (type instanceof SqlCollectionTypeNameSpec array) {
      return typeName(array.getElementTypeName()) instanceof SqlTypeNameSpec element
          ? new SqlCollectionTypeNameSpec(element, SqlTypeName.ARRAY, position)
          : null;
    }
    SqlIdentifier name = type.getTypeName();
    Object object =
        names.types.containsKey(name.names) ? names.types.get(name.names) : names.objects.get(name);
    return type instanceof SqlUserDefinedTypeNameSpec && object != null
        ? new SqlUserDefinedTypeNameSpec(
            new SqlIdentifier(spelled(name.names, object), position), position)
        : null;
  }

  @Override
  public SqlNode visit(SqlCall call) {
    SqlCall copy = (SqlCall) requireNonNull(super.visit(call));
    if (!(names.calls.get(call.getOperator()) instanceof ResolvedNames.Overload overload)) {
      return copy;
    }
    List<String> written = call.getOperator().getNameAsId().names;
    List<String> name = spelled(written, overload.function());
    return name.equals(written) ? copy : UserFunctionNames.renamed(copy, name);
  }
}

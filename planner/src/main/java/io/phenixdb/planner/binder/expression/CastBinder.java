package io.phenixdb.planner.binder.expression;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.parser.dml.PartAssignment;
import io.phenixdb.parser.type.IntervalTypeNameSpec;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import io.phenixdb.parser.type.SearchTypeNameSpec;
import io.phenixdb.parser.type.TextTypeNameSpec;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Literals;
import io.phenixdb.planner.binder.value.ObjectNames;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.scalar.ConstantFolder;
import io.phenixdb.planner.logical.type.ArrayShapes;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.ResolvedTypeName;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.util.TimeUnitRange;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.jspecify.annotations.Nullable;

/**
 * Binds casts. The operand completes a type name that leaves something open. Confined to one
 * statement.
 */
final class CastBinder {
  private final ExpressionBinder binder;
  private final Coercion coercion;
  private final Expressions make;

  CastBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.coercion = binder.coercion();
    this.make = binder.make();
  }

  RexNode bind(SqlCall cast, Scope scope) {
    if (cast.operandCount() > 2) {
      throw StatementErrors.unsupported(
          cast, "CAST with FORMAT is not supported", "use TO_CHAR, TO_DATE or TO_TIMESTAMP");
    }
    SqlNode target = cast.operand(1);
    SqlTypeNameSpec name =
        target instanceof SqlIntervalQualifier fields
            ? new IntervalTypeNameSpec(fields, fields.getParserPosition())
            : ((SqlDataTypeSpec) target).getTypeNameSpec();
    RexNode value = cast(cast.operand(0), name, cast.getKind() == SqlKind.SAFE_CAST, cast, scope);
    value =
        isTextName(name) || DeclaredTypeNames.isVarchar(name)
            ? coercion.padding().cast(value, isTextName(name))
            : coercion.padding().written(value, false);
    return name instanceof ResolvedTypeName resolved
            && Collation.of(resolved.type()) instanceof Collation collation
            && collation.isLinguistic()
        ? make.collated(value, collation, false)
        : value;
  }

  private static boolean isTextName(SqlTypeNameSpec name) {
    return name instanceof SqlCollectionTypeNameSpec array
        ? isTextName(array.getElementTypeName())
        : name instanceof TextTypeNameSpec;
  }

  private RexNode cast(
      SqlNode operand, SqlTypeNameSpec name, boolean safe, SqlNode place, Scope scope) {
    if (operand.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        && name instanceof SqlCollectionTypeNameSpec array
        && !safe) {
      /* The type of the cast decides how the elements are read, also if there are none. */
      List<RexNode> elements = new ArrayList<>();
      for (SqlNode element : ((SqlCall) operand).getOperandList()) {
        boolean nested =
            element.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
                && !(array.getElementTypeName() instanceof VectorTypeNameSpec)
                && !(array.getElementTypeName() instanceof SqlCollectionTypeNameSpec);
        elements.add(
            nested
                ? cast(element, name, false, place, scope)
                : element(binder.bind(element, scope), array, place));
      }
      return elements.isEmpty()
          ? make.array(type(array.getElementTypeName()), elements)
          : make.array(unified(elements, place).getFirst().getType(), unified(elements, place));
    }
    return cast(binder.bind(operand, scope), name, safe, place);
  }

  private RexNode element(RexNode value, SqlCollectionTypeNameSpec array, SqlNode place) {
    boolean subarray =
        typeOf(value).component() != null
            && !(array.getElementTypeName() instanceof JsonTypeNameSpec)
            && !(array.getElementTypeName() instanceof SqlCollectionTypeNameSpec)
            && !(array.getElementTypeName() instanceof VectorTypeNameSpec);
    RexNode cast = cast(value, subarray ? array : array.getElementTypeName(), false, place);
    return Untyped.of(cast) == null ? cast : coercion.like(cast, type(array.getElementTypeName()));
  }

  private List<RexNode> unified(List<RexNode> elements, SqlNode place) {
    return new CommonTypes(coercion).unify(elements, "ARRAY", place);
  }

  /** A cast of a bound value. */
  RexNode cast(RexNode given, SqlTypeNameSpec name, boolean safe, SqlNode place) {
    RexNode value = name instanceof VectorTypeNameSpec ? given : coercion.declared(given);
    if (Expressions.isFlexible(value)
        && name.getTypeName().names.equals(List.of("unknown"))
        && binder.relations().context().findType(List.of("unknown")) == null) {
      return value; // PostgreSQL's name for the type of an untyped literal.
    }
    if (name instanceof SearchTypeNameSpec search && !safe) {
      return binder.call(search.isQuery() ? "$AS_TSQUERY" : "$AS_TSVECTOR", place, value);
    }
    if (name.getTypeName().names.equals(List.of("char")) && isText(value)) {
      return binder.call("$FIRST_BYTE", place, value);
    }
    if (name instanceof IntervalTypeNameSpec interval) {
      return interval(value, interval, safe, place);
    }
    if (name instanceof VectorTypeNameSpec vector
        && vector.dimension() == VectorTypeNameSpec.UNSPECIFIED_DIMENSION) {
      return openVector(value, vector, safe, place);
    }
    RelDataType type = type(name);
    if (Casts.isInterval(typeOf(value)) && TypeMapping.dataType(type).kind() == TypeKind.TIME) {
      return coercion.cast(coercion.convert(value, DataType.INTERVAL), type, safe, place);
    }
    if (type instanceof ZeroBasedSqlType && isText(value)) {
      RexNode numbers =
          binder.call(
              "STRING_TO_ARRAY",
              place,
              binder.call("TRANSLATE", place, value, make.text(",{}"), make.text(" ")),
              make.text(" "));
      return coercion.cast(
          binder.call("ARRAY_REMOVE", place, numbers, make.text("")), type, safe, place);
    }
    RexNode bits = safe ? null : bits(value, TypeMapping.dataType(type), place);
    if (bits != null) {
      return bits;
    }
    String text = Untyped.valueOf(value);
    if (text != null
        && ReferenceSqlType.reference(type) == PostgresType.REGCLASS
        && Untyped.of(value) instanceof Untyped literal) {
      binder.columns().recorder().noteRelation(text, literal.place());
    }
    if (isText(value) && ObjectNames.hasNamedElements(type)) {
      RexNode names =
          coercion.cast(value, make.type(DataType.array(DataType.VARCHAR), true), safe, place);
      return coercion.cast(names, type, safe, place);
    }
    int depth =
        text != null && text.strip().startsWith("{")
            ? ArrayShapes.depthOfText(text)
            : ArrayShapes.depth(value.getType());
    RexNode result =
        coercion.cast(value, ArrayShapes.deepened(make.types(), type, depth), safe, place);
    PlanningContext context = binder.relations().context();
    long domainId = DomainValue.domainId(name, context);
    DomainChecks checks = new DomainChecks(binder, place, false);
    return name instanceof SqlUserDefinedTypeNameSpec
            && context.catalog().type(domainId) instanceof TypeDefinition domain
        ? checks.checked(result, domain)
        : checks.checked(result, domainId);
  }

  /** A value that is stored in a column. */
  RexNode assigned(SqlNode node, DataType type, Scope scope) {
    if (PartAssignment.of(node) instanceof PartAssignment part) {
      return new PartAssignments(binder, scope, node).bind(part, type);
    }
    RelDataType target = make.type(type, false);
    RelDataType element = type.kind() == TypeKind.ARRAY ? target.getComponentType() : null;
    if (element != null
        && node.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        && ((SqlCall) node).operandCount() == 0) {
      return make.array(element, List.of());
    }
    return coercion.assign(binder.bind(node, scope), target, node);
  }

  private RelDataType type(SqlTypeNameSpec name) {
    return TypeResolver.resolve(name, make, binder.relations().context());
  }

  /** An interval stays in a narrow type that holds it. The fields of the type name cut it short. */
  private RexNode interval(RexNode value, IntervalTypeNameSpec name, boolean safe, SqlNode place) {
    SqlIntervalQualifier fields = name.qualifier();
    DataType from = typeOf(value);
    if (from.isNumeric() && fields.isSingleDatetimeField()) {
      return binder.call("INTERVAL", place, value, make.text(fields.getStartUnit().name()));
    }
    boolean anyFields = fields.timeUnitRange == TimeUnitRange.DAY_TO_SECOND;
    boolean exact = name.isPlain() ? name.digits() >= 0 : !anyFields;
    boolean interval = Parameters.isAnyInterval(from);
    if (!exact
        && interval
        && (anyFields
            || ConstantFolder.isValue(value)
            || (Casts.isInterval(from)
                && fields.isYearMonth() == (from.kind() == TypeKind.INTERVAL_MONTH)))) {
      return value;
    }
    RelDataType type =
        exact || name.isPlain() || (anyFields && Casts.isText(from))
            ? make.type(TypeResolver.postgresInterval(name), false)
            : make.types().createSqlIntervalType(fields);
    // The fields give a number in the text its unit, and the narrow types do not know them.
    boolean needsFields = Casts.isText(from) && Casts.isInterval(TypeMapping.dataType(type));
    return coercion.cast(
        needsFields
            ? coercion.cast(value, make.type(TypeResolver.interval(name), false), safe, place)
            : value,
        type,
        safe,
        place);
  }

  /**
   * Binds the elements of an array. Vectors whose dimensions differ or are unknown get a type
   * without one.
   */
  List<RexNode> elements(List<SqlNode> nodes, Scope scope) {
    List<RexNode> values = binder.bind(nodes, scope);
    long dimensions =
        values.stream()
            .map(Expressions::typeOf)
            .filter(type -> type.kind() == TypeKind.VECTOR)
            .map(DataType::precision)
            .distinct()
            .count();
    for (SqlNode node : nodes) {
      if (dimensions != 1
          && node instanceof SqlCall cast
          && cast.getKind() == SqlKind.CAST
          && cast.operand(1) instanceof SqlDataTypeSpec target
          && target.getTypeNameSpec() instanceof VectorTypeNameSpec vector) {
        RelDataType open =
            type(
                new VectorTypeNameSpec(
                    VectorTypeNameSpec.UNSPECIFIED_DIMENSION,
                    vector.element(),
                    node.getParserPosition()));
        return values.stream().map(value -> coercion.cast(value, open, false, node)).toList();
      }
    }
    return values;
  }

  /** A vector keeps its dimension. A parameter stays untyped, for its context to complete. */
  private RexNode openVector(RexNode value, VectorTypeNameSpec name, boolean safe, SqlNode place) {
    if (Untyped.of(value) instanceof Untyped untyped) {
      return untyped.declaredAs(make, type(name));
    }
    RelDataType type =
        typeOf(value).kind() == TypeKind.VECTOR
            ? make.types().createVectorType(typeOf(value).precision(), name.element())
            : type(name);
    return coercion.cast(value, type, safe, place);
  }

  /**
   * A cast to BIT(n) cuts or pads bits, and takes the last bits of an integer. Null for other
   * casts.
   */
  private @Nullable RexNode bits(RexNode value, DataType to, SqlNode place) {
    DataType from = typeOf(value);
    if (from.kind() == TypeKind.VARBINARY && Casts.isInteger(to)) {
      RexNode width = make.integer(Literals.bits(to) / Byte.SIZE);
      return coercion.convert(binder.call("$INTEGER_OF_BYTES", place, value, width), to);
    }
    boolean ofBits = from.element() == VectorElement.BINARY || from.is(ExtendedKind.VARBIT);
    if (ofBits && Casts.isInteger(to)) {
      return coercion.cast(
          coercion.convert(value, DataType.VARBIT), make.type(to, false), false, place);
    }
    if (from.equals(to) || !(ofBits || Casts.isInteger(from))) {
      return null;
    }
    RexNode length = make.integer(to.precision());
    if (to.element() == VectorElement.BINARY) {
      return coercion.convert(
          binder.call(ofBits ? "$BITS_RESIZED" : "$BITS_OF_INTEGER", place, value, length), to);
    }
    return ofBits && to.is(ExtendedKind.VARBIT) && to.precision() != DataType.UNBOUNDED
        ? coercion.convert(
            binder.call(
                "SUBSTRING",
                place,
                coercion.convert(value, DataType.VARBIT),
                make.integer(1),
                length),
            to)
        : null;
  }

  private static boolean isText(RexNode value) {
    return Untyped.valueOf(value) != null || Casts.isText(typeOf(value));
  }
}

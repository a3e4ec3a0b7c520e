package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Converts bound expressions to types, and gives string literals and parameters the types of their
 * contexts. Confined to one statement.
 */
public final class Coercion {
  private final Expressions make;
  private final Literals literals;
  private final BlankPadding padding;
  private final ParameterTypes parameters;
  private final Supplier<PlanningContext> context;
  private @Nullable ResolvedNames recorder;

  /**
   * Conversions that record the types of parameters.
   *
   * @param context that of the text being bound: the statement's, or a stored definition's
   */
  public Coercion(Expressions make, ParameterTypes parameters, Supplier<PlanningContext> context) {
    this.make = make;
    this.literals = new Literals(make);
    this.padding = new BlankPadding(this, make);
    this.parameters = parameters;
    this.context = context;
  }

  /** See {@link PlanningContext#followsDateStyle}. */
  boolean followsDateStyle() {
    return context.get().followsDateStyle();
  }

  /** Makes the expressions. */
  public Expressions make() {
    return make;
  }

  /** Makes numbers and intervals. */
  public Literals literals() {
    return literals;
  }

  /** Decides which trailing blanks count beside a CHAR. */
  public BlankPadding padding() {
    return padding;
  }

  /** Begins to record the types of literals, and the enumerations that become text. */
  public void recordTo(ResolvedNames names) {
    recorder = names;
  }

  /** Notes a {@link ResolvedNames.Step}, and returns its value. */
  public RexNode noteStep(@Nullable SqlNode node, RexNode value) {
    if (recorder != null) {
      recorder.steps.add(new ResolvedNames.Step(node, value));
    }
    return value;
  }

  /** Notes an expression of a type that has an operand of another. */
  void noteComputed(DataType operand, DataType result) {
    if (recorder != null
        && operand.anyEnumeration() instanceof EnumType enumeration
        && result.row() == null
        && result.parts().anyMatch(DataType::isCharacter)) {
      recorder.enumsAsText.add(enumeration.id());
    }
  }

  /** A parameter, still untyped. */
  public RexNode parameter(SqlDynamicParam parameter) {
    parameters.reserve(parameter.getIndex());
    return Untyped.parameter(make, parameter);
  }

  /** An untyped expression in its {@linkplain Untyped#declaredAs declared type}, if it has one. */
  public RexNode declared(RexNode node) {
    return Untyped.of(node) instanceof Untyped untyped
            && untyped.declared() instanceof RelDataType type
        ? like(node, type)
        : node;
  }

  /** The same for the operands of one call, unless a vector among them completes their types. */
  List<RexNode> declared(List<RexNode> operands) {
    boolean completed =
        operands.stream().flatMap(operand -> typeOf(operand).parts()).anyMatch(Coercion::isVector);
    return completed ? operands : operands.stream().map(this::declared).toList();
  }

  private static boolean isVector(DataType type) {
    return type.kind() == TypeKind.VECTOR
        || type.is(ExtendedKind.VECTOR)
        || type.is(ExtendedKind.HALFVEC);
  }

  /** An expression whose context says nothing about its type: one without any is text. */
  public RexNode resolved(RexNode node) {
    return like(declared(node), make.type(DataType.VARCHAR, false));
  }

  /** The same, and NULL is text too. */
  public RexNode typed(RexNode node) {
    return RexLiteral.isNullLiteral(node) && Expressions.isFlexible(node)
        ? make.nullOf(DataType.VARCHAR)
        : resolved(node);
  }

  /**
   * An untyped expression as a value beside those of a type. It takes that type, but no length or
   * scale that would change its value. Any other expression stays as it is.
   */
  public RexNode like(RexNode node, RelDataType other) {
    Untyped untyped = Untyped.of(node);
    if (untyped == null) {
      return node;
    }
    DataType type = TypeMapping.dataType(other);
    String text = untyped.value();
    if (text != null && Casts.isInterval(type)) {
      return literals.interval(text, untyped.place(), type.kind() == TypeKind.INTERVAL_MONTH);
    }
    if (Casts.isInterval(type)) {
      // The parameter may have both months and days.
      return read(untyped, make.type(DataType.INTERVAL, false), false);
    }
    boolean own = other instanceof ReferenceSqlType || Casts.isInterval(type);
    RelDataType target = own ? other : make.type(unlimited(type, text), false);
    return padding.written(read(untyped, target, false), false);
  }

  private static DataType unlimited(DataType type, @Nullable String text) {
    return switch (type.kind()) {
      case NULL, CHAR, VARCHAR -> DataType.VARCHAR;
      case VARBINARY -> DataType.VARBINARY;
      case TIME -> DataType.TIME;
      case TIMESTAMP -> DataType.TIMESTAMP;
      case TIMESTAMP_TZ -> DataType.TIMESTAMP_TZ;
      case DECIMAL -> text == null ? type : Literals.decimalType(text);
      case VECTOR -> TypeMapping.besideVector(type);
      case ARRAY -> {
        DataType element = Objects.requireNonNull(type.component());
        yield DataType.array(
            text != null && element.kind() == TypeKind.DECIMAL
                ? DataType.NUMERIC
                : unlimited(element, null));
      }
      case EXTENDED ->
          type.row() != null ? type : DataType.of(Objects.requireNonNull(type.extension()));
      default -> type;
    };
  }

  private RexNode read(Untyped untyped, RelDataType target, boolean safe) {
    DataType type = TypeMapping.dataType(target);
    String text = untyped.value();
    if (text == null) {
      int index = ((SqlDynamicParam) untyped.place()).getIndex();
      // A client sends these as text.
      DataType wanted =
          target instanceof ReferenceSqlType
                  || (type.kind() == TypeKind.CHAR && type.precision() != DataType.UNBOUNDED)
              ? DataType.VARCHAR
              : type;
      DataType decided = parameters.decide(index, wanted);
      RelDataType own = decided.equals(type) ? make.type(target, true) : make.type(decided, true);
      return convert(make.builder().makeDynamicParam(own, index), target, safe);
    }
    if (recorder != null
        && !type.isCharacter()
        && !untyped.place().getParserPosition().equals(SqlParserPos.ZERO)) {
      recorder.literals.put(untyped.place().getParserPosition(), type);
    }
    if (safe || type.equals(DataType.VARCHAR) || target instanceof ReferenceSqlType) {
      return convert(make.text(text), target, safe);
    }
    try {
      return make.literal(make.text(text), make.type(target, false));
    } catch (DatabaseException invalid) {
      throw StatementErrors.at(
          untyped.place(), invalid.state(), String.valueOf(invalid.getMessage()), invalid.hint());
    }
  }

  /** A condition; 42804 for a value of another type. */
  public RexNode condition(RexNode node, String construct, SqlNode place) {
    if (BuiltinOperator.functionOf(node) == SearchFunction.MATCH_SCORE) {
      return make.condition(
          SqlStdOperatorTable.GREATER_THAN, node, convert(make.integer(0), DataType.DOUBLE));
    }
    if (!Expressions.isFlexible(node) && typeOf(node).kind() != TypeKind.BOOLEAN) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "the argument of " + construct + " must be BOOLEAN, not " + typeOf(node));
    }
    return convert(node, DataType.BOOLEAN);
  }

  /** A value that is stored in a column of a type; 42804 if it cannot be. */
  public RexNode assign(RexNode node, RelDataType target, SqlNode place) {
    DataType type = TypeMapping.dataType(target);
    if (!CastContext.ASSIGNMENT.allows(Casts.context(typeOf(node), type))) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "a value of type " + typeOf(node) + " cannot be assigned to a column of type " + type);
    }
    requireDimension(typeOf(node), type, place);
    return convert(node, target, false);
  }

  /**
   * A cast as it is written; 42846 if there is no such conversion. Text that is too long is cut
   * off.
   *
   * @param safe whether a value that does not fit gives NULL
   */
  public RexNode cast(RexNode node, RelDataType target, boolean safe, SqlNode place) {
    DataType type = TypeMapping.dataType(target);
    if (Casts.context(typeOf(node), type) == null) {
      throw StatementErrors.at(
          place, SqlState.CANNOT_COERCE, "cannot cast " + typeOf(node) + " to " + type);
    }
    requireDimension(typeOf(node), type, place);
    DataType element = type;
    DataType texts = DataType.VARCHAR;
    for (; element.component() instanceof DataType inner; element = inner) {
      texts = DataType.array(texts);
    }
    if (!Casts.isText(element)
        || element.precision() == DataType.UNBOUNDED
        || typeOf(node).equals(type)) {
      return convert(node, target, safe);
    }
    ScalarFunction cut = Casts.isText(type) ? TextFunction.LEFT : ArrayFunction.ARRAY_TRUNCATED;
    RexNode whole = convert(node, make.type(texts, false), safe);
    return convert(make.call(cut, texts, whole, make.integer(element.precision())), target, false);
  }

  /** Raises 22000 for two vector types with different dimensions. */
  static void requireDimension(DataType left, DataType right, SqlNode place) {
    if (left.kind() == TypeKind.VECTOR
        && right.kind() == TypeKind.VECTOR
        && left.precision() != right.precision()) {
      throw StatementErrors.at(
          place,
          SqlState.DATA_EXCEPTION,
          "different vector dimensions " + left.precision() + " and " + right.precision());
    }
  }

  /** An expression in a type that it is known to convert to. */
  public RexNode convert(RexNode node, DataType target) {
    return convert(node, make.type(target, false), false);
  }

  /** The same for a type of the planner. */
  public RexNode convert(RexNode node, RelDataType target) {
    return convert(node, target, false);
  }

  private RexNode convert(RexNode node, RelDataType target, boolean safe) {
    Untyped untyped = Untyped.of(node);
    if (untyped != null) {
      return read(untyped, target, safe);
    }
    if (RexLiteral.isNullLiteral(node)) {
      return make.builder().makeNullLiteral(target);
    }
    RelDataType result = make.type(target, node.getType().isNullable());
    if (result.equals(node.getType())) {
      return node;
    }
    DataType to = TypeMapping.dataType(target);
    noteComputed(typeOf(node), to);
    if (ObjectNames.hasNamedElements(node.getType())
        && Casts.isText(Objects.requireNonNullElse(to.component(), to))) {
      return convert(ObjectNames.withNames(make, node), target, safe);
    }
    if (Casts.isText(to) && PostgresTexts.differs(this, node)) {
      return convert(PostgresTexts.of(make, noteStep(null, node)), target, safe);
    }
    if (PostgresTexts.elementsDiffer(this, typeOf(node), to)) {
      return convert(PostgresTexts.ofElements(this, node), target, safe);
    }
    if (to.is(ExtendedKind.CITEXT) && typeOf(node).kind() == TypeKind.CHAR) {
      return convert(padding.asText(node), target, safe);
    }
    RexNode same = target instanceof ReferenceSqlType ? null : literals.exactly(node, to);
    RexNode named = same == null ? ObjectNames.converted(this, node, target, safe) : same;
    if (named != null) {
      return named;
    }
    if (!safe && isLossless(node.getType(), target)) {
      return make.call(SqlStdOperatorTable.CAST, result, List.of(node));
    }
    RelDataType type =
        make.type(result, safe || result.isNullable() || Casts.mayGiveNull(typeOf(node), to));
    return make.call(new ConversionOperator(type, safe), type, List.of(node));
  }

  /** Whether Calcite's rules may treat the converted value as the value itself. */
  private static boolean isLossless(RelDataType source, RelDataType target) {
    DataType from = TypeMapping.dataType(source);
    DataType to = TypeMapping.dataType(target);
    return !(source instanceof ReferenceSqlType || target instanceof ReferenceSqlType)
        && ((from.kind() == TypeKind.VARCHAR && to.equals(DataType.VARCHAR))
            || (from.isNumeric()
                && to.isNumeric()
                && from.kind() != TypeKind.EXTENDED
                && to.kind() != TypeKind.EXTENDED
                && RexUtil.isLosslessCast(source, target)));
  }
}

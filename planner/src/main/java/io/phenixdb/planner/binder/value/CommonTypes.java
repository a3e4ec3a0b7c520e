package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.scalar.ConstantFolder;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.linq4j.Ord;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The one rule for values that must share a type: the results of CASE, the arguments of COALESCE,
 * the elements of an array, and the columns of VALUES and of set operations. Confined to one
 * statement.
 */
public final class CommonTypes {
  /** PostgreSQL's longest VARCHAR. Clients see it as such, but one without a length as TEXT. */
  public static final DataType LONGEST_VARCHAR = DataType.varchar(10_485_760);

  private final Coercion coercion;
  private final Expressions make;

  /** The rule over a statement's conversions. */
  public CommonTypes(Coercion coercion) {
    this.coercion = coercion;
    this.make = coercion.make();
  }

  /**
   * The values in their common type.
   *
   * @param construct what they are part of, for the error
   * @throws DatabaseException 42804 if they have none
   */
  public List<RexNode> unify(List<RexNode> given, String construct, SqlNode place) {
    List<RexNode> values =
        given.stream().allMatch(Expressions::isFlexible)
            ? given.stream().map(coercion::declared).toList()
            : withTypedNullFields(given);
    RelDataType known = null;
    for (RexNode value : values) {
      known =
          Expressions.isFlexible(value) ? known : require(known, value.getType(), construct, place);
    }
    if (known == null && values.stream().allMatch(value -> Untyped.of(value) == null)) {
      return values; // All of them are NULL.
    }
    RelDataType read = known == null ? make.type(DataType.VARCHAR, false) : known;
    List<RexNode> typed = values.stream().map(value -> coercion.like(value, read)).toList();
    RelDataType common = known;
    for (RexNode value : typed) {
      common =
          Expressions.isFlexible(value)
              ? common
              : require(common, value.getType(), construct, place);
    }
    RelDataType result =
        staysReal(typed.stream().map(Expressions::typeOf).toList())
            ? make.type(DataType.REAL, false)
            : Objects.requireNonNull(common);
    return typed.stream().map(value -> coercion.convert(value, result)).toList();
  }

  /** The elements of an array constructor. It is an array of VARCHAR if the first one is such. */
  public List<RexNode> elements(List<RexNode> given, SqlNode place) {
    List<RexNode> values = unify(given, "ARRAY", place).stream().map(coercion::typed).toList();
    return typeOf(values.getFirst()).equals(DataType.VARCHAR) && staysVarchar(given)
        ? values.stream().map(value -> coercion.convert(value, LONGEST_VARCHAR)).toList()
        : values;
  }

  /**
   * Whether texts, or arrays of texts, make an array of {@link #LONGEST_VARCHAR}. The first one
   * decides, unless the value of another one may be too long.
   */
  static boolean staysVarchar(List<RexNode> texts) {
    List<RexNode> typed = texts.stream().filter(value -> !Expressions.isFlexible(value)).toList();
    return !typed.isEmpty()
        && !BlankPadding.isPadded(typed.getFirst())
        && isShort(typed.getFirst())
        && typed.stream().allMatch(value -> isShort(value) || ConstantFolder.isValue(value));
  }

  private static boolean isShort(RexNode texts) {
    int length = BlankPadding.elementType(texts).precision();
    return length != DataType.UNBOUNDED && length <= LONGEST_VARCHAR.precision();
  }

  /** Exact numbers beside a REAL become REAL. */
  static boolean staysReal(List<DataType> types) {
    return types.contains(DataType.REAL)
        && types.stream()
            .allMatch(type ->
                type.kind() == TypeKind.NULL
                    || (type.isNumeric() && type.kind() != TypeKind.DOUBLE));
  }

  private RelDataType require(
      @Nullable RelDataType left, RelDataType right, String construct, SqlNode place) {
    RelDataType common = left == null ? right : holding(left, right);
    if (common != null) {
      return common;
    }
    DataType first = TypeMapping.dataType(Objects.requireNonNull(left));
    DataType second = TypeMapping.dataType(right);
    // The columns of tables and the variables of routines hold a regclass as a text.
    boolean lenient =
        (!place.isA(SqlKind.SET_QUERY)
                || ObjectNames.isShownAsText(left)
                || ObjectNames.isShownAsText(right))
            && (Casts.isText(first) || Casts.isText(second))
            && CastContext.LENIENT.allows(Casts.context(first, DataType.VARCHAR))
            && CastContext.LENIENT.allows(Casts.context(second, DataType.VARCHAR));
    if (!lenient) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          construct + " types " + first + " and " + second + " cannot be matched");
    }
    return make.type(DataType.VARCHAR, false);
  }

  /** The type in which the values of two types are shown together, or null. */
  @Nullable RelDataType holding(RelDataType left, RelDataType right) {
    RelDataType common = of(left, right);
    if (common == null) {
      return null;
    }
    DataType own = WiderTypes.keepingForms(TypeMapping.dataType(left), TypeMapping.dataType(right));
    return own == null
            || own.equals(WiderTypes.of(TypeMapping.dataType(left), TypeMapping.dataType(right)))
        ? common
        : make.type(own, false);
  }

  /** The type that both convert to implicitly, or null. */
  public @Nullable RelDataType of(RelDataType left, RelDataType right) {
    if (left.equals(right) || left.equals(make.type(right, left.isNullable()))) {
      return left;
    }
    DataType first = TypeMapping.dataType(left);
    DataType second = TypeMapping.dataType(right);
    if (first.kind() == TypeKind.INTERVAL_MICROS && second.kind() == TypeKind.INTERVAL_MICROS) {
      return IntervalTypes.union(make, left, right);
    }
    DataType common = WiderTypes.of(first, second);
    return common == null ? null : make.type(common, false);
  }

  /** The type of a value, or null if it can take any. */
  static @Nullable RelDataType known(RexNode value) {
    return typeOf(value).kind() == TypeKind.NULL ? null : value.getType();
  }

  /** Gives each column of some rows its common type, in place. */
  public void unifyColumns(List<List<RexNode>> rows, String construct, SqlNode place) {
    for (int i = 0; i < rows.getFirst().size(); i++) {
      int column = i;
      Iterator<RexNode> unified =
          unify(rows.stream().map(row -> row.get(column)).toList(), construct, place).iterator();
      rows.forEach(row -> row.set(column, unified.next()));
    }
  }

  /**
   * A NULL in a row constructor, which is text by itself, takes the type of that field in another
   * row.
   */
  private List<RexNode> withTypedNullFields(List<RexNode> values) {
    List<RexNode> constructors =
        values.stream()
            .filter(value ->
                BuiltinOperator.functionOf(value) == RowValueFunction.ROW
                    && Expressions.typeOf(value).definedId() == 0)
            .toList();
    if (constructors.size() < 2
        || !values.stream()
            .allMatch(value ->
                RexLiteral.isNullLiteral(value)
                    || BuiltinOperator.functionOf(value) == RowValueFunction.ROW)) {
      return values;
    }
    Map<Integer, RexNode> nulls = new HashMap<>();
    for (RexNode row : constructors) {
      Ord.forEach(
          ((RexCall) row).getOperands(),
          (field, i) -> {
            if (!RexLiteral.isNullLiteral(field)) {
              nulls.putIfAbsent(i, make.nullOf(Expressions.typeOf(field)));
            }
          });
    }
    return values.stream()
        .map(value ->
            value instanceof RexCall row && Expressions.typeOf(row).definedId() == 0
                ? new Rows(coercion)
                    .row(
                        Rows.names(row),
                        Ord.zip(row.getOperands()).stream()
                            .map(field ->
                                RexLiteral.isNullLiteral(field.e)
                                    ? nulls.getOrDefault(field.i, field.e)
                                    : field.e)
                            .toList())
                : value)
        .toList();
  }
}

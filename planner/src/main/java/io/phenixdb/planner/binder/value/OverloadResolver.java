package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;
import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.vector.VectorLiterals;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ResultType;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the overload that a call means and converts its arguments. The best overload needs the
 * fewest lenient conversions, then matches the most arguments exactly, then converts the others the
 * least. Among equals it is the one declared first. Confined to one statement.
 */
public final class OverloadResolver {
  /** The distance from a string literal to an extended type: any other reading comes first. */
  private static final int UNLIKELY = 100;

  /** These make an array of the elements of all their arguments. */
  private static final Set<Object> BUILD_ARRAYS =
      Set.of(ArrayFunction.ARRAY_APPEND, ArrayFunction.ARRAY_PREPEND, ArrayFunction.ARRAY_CONCAT);

  private final Coercion coercion;
  private final CommonTypes commonTypes;
  private final Expressions make;

  /**
   * A call with its overload.
   *
   * @param arguments converted to the types of the parameters
   */
  public record Resolved<F>(Overload<F> overload, List<RexNode> arguments, RelDataType type) {}

  /** What it costs to pass arguments to parameters. */
  private record Cost(int lenient, int inexact, int distance) {
    static final Cost EXACT = new Cost(0, 0, 0);
    static final Comparator<Cost> ORDER =
        Comparator.comparingInt(Cost::lenient)
            .thenComparingInt(Cost::inexact)
            .thenComparingInt(Cost::distance);

    Cost plus(Cost other) {
      return new Cost(lenient + other.lenient, inexact + other.inexact, distance + other.distance);
    }
  }

  /** A resolver over a statement's conversions. */
  public OverloadResolver(Coercion coercion) {
    this.coercion = coercion;
    this.commonTypes = new CommonTypes(coercion);
    this.make = coercion.make();
  }

  /** The call with its best overload; 42883 if none fits. */
  public <F> Resolved<F> resolve(
      String name, List<Overload<F>> overloads, List<RexNode> given, SqlNode place) {
    List<RexNode> arguments = coercion.declared(given).stream().map(this::withAllFields).toList();
    Overload<F> best = choose(overloads, arguments);
    if (best == null) {
      String hint =
          overloads.isEmpty() || !isName(name)
              ? null
              : overloads.stream()
                  .map(Overload::toString)
                  .distinct()
                  .collect(Collectors.joining(" or ", "there is ", ""));
      throw undefined(name, arguments, place, hint);
    }
    List<RelDataType> wanted = new ArrayList<>();
    List<RexNode> converted = new ArrayList<>();
    RelDataType element = element(best, arguments, true);
    for (int i = 0; i < arguments.size(); i++) {
      DataType parameter = parameter(best, i);
      RexNode argument =
          best.function() instanceof SearchFunction && isSearchValue(typeOf(arguments.get(i)))
              ? arguments.get(i)
              : pass(arguments.get(i), parameter, element, arguments);
      converted.add(argument);
      wanted.add(
          parameter.equals(Parameters.ELEMENT)
              ? Objects.requireNonNull(element)
              : argument.getType());
      if (parameter.equals(Parameters.ANY_VECTOR)) {
        Coercion.requireDimension(typeOf(converted.getFirst()), typeOf(argument), place);
      }
    }
    RelDataType type = ResultTypes.of(make, best, converted, wanted, place);
    converted.forEach(
        argument -> coercion.noteComputed(typeOf(argument), TypeMapping.dataType(type)));
    return new Resolved<>(best, converted, type);
  }

  /** The fields and digits of an INTERVAL must not limit the result or the other arguments. */
  private RexNode withAllFields(RexNode argument) {
    DataType type = typeOf(argument);
    return type.is(ExtendedKind.INTERVAL) && !type.equals(DataType.INTERVAL_IN_WORDS)
        ? coercion.convert(argument, DataType.INTERVAL)
        : argument;
  }

  /** The functions of text search read these as they read their texts. */
  private static boolean isSearchValue(DataType type) {
    return type.is(ExtendedKind.TSVECTOR) || type.is(ExtendedKind.TSQUERY);
  }

  /** The error for a function or an operator that does not exist for some arguments. */
  public static DatabaseException undefined(
      String name, List<RexNode> arguments, SqlNode place, @Nullable String hint) {
    List<String> types = arguments.stream().map(Expressions::typeName).toList();
    String message =
        isName(name)
            ? "function "
                + name.toLowerCase(Locale.ROOT)
                + "("
                + String.join(", ", types)
                + ") does not exist"
            : "operator does not exist: "
                + (types.size() == 2 ? types.getFirst() + " " : "")
                + name
                + " "
                + types.getLast();
    return StatementErrors.at(place, SqlState.UNDEFINED_FUNCTION, message, hint);
  }

  private static boolean isName(String name) {
    return Character.isJavaIdentifierStart(name.charAt(0));
  }

  /** The best overload for some arguments, or null. */
  public <F> @Nullable Overload<F> choose(List<Overload<F>> overloads, List<RexNode> arguments) {
    Overload<F> best = null;
    Cost least = null;
    for (Overload<F> overload : overloads) {
      Cost cost =
          overload.parameters().accepts(arguments.size()) ? cost(overload, arguments) : null;
      if (cost != null && (least == null || Cost.ORDER.compare(cost, least) < 0)) {
        best = overload;
        least = cost;
      }
    }
    return best;
  }

  /** Under its JSONB name a function of JSON takes JSONB. */
  private static DataType parameter(Overload<?> overload, int index) {
    DataType type = overload.parameters().type(index);
    return type.equals(DataType.JSON) && overload.name().startsWith("JSONB_")
        ? DataType.JSONB
        : type;
  }

  private @Nullable Cost cost(Overload<?> overload, List<RexNode> arguments) {
    RelDataType element = element(overload, arguments, false);
    Cost total = Cost.EXACT;
    for (int i = 0; i < arguments.size(); i++) {
      DataType parameter = parameter(overload, i);
      DataType given = typeOf(arguments.get(i));
      Cost cost;
      if (given.kind() == TypeKind.NULL) {
        boolean sameAsOther =
            arguments.size() == 2
                && (!isName(overload.name()) || parameter.equals(parameter(overload, 1 - i)))
                && typeOf(arguments.get(1 - i)).equals(parameter);
        cost = new Cost(0, 0, sameAsOther ? 0 : untypedDistance(parameter));
      } else if (parameter.equals(Parameters.ELEMENT) || parameter.equals(Parameters.ELEMENTS)) {
        boolean fits =
            element != null && (parameter.equals(Parameters.ELEMENT) || given.component() != null);
        cost = fits ? new Cost(0, 0, 1) : null;
      } else if (parameter.equals(Parameters.ANY_VECTOR)
          && given.is(ExtendedKind.VECTOR)
          && RexUtil.isConstant(arguments.get(i))
          && arguments.stream().anyMatch(other -> TypeMapping.isVector(other.getType()))) {
        // It takes the dimension of the other vector, whose index may then serve.
        cost = Cost.EXACT;
      } else {
        cost = cost(given, parameter);
      }
      if (cost == null) {
        return null;
      }
      total = total.plus(cost);
    }
    return total;
  }

  /** A string prefers to be text, then the preferred type of another category. */
  private static int untypedDistance(DataType parameter) {
    if (parameter.equals(DataType.VARCHAR)) {
      return 1;
    }
    DataType type = Parameters.concrete(parameter);
    if (type.kind() == TypeKind.EXTENDED) {
      return UNLIKELY;
    }
    return type.equals(DataType.VARCHAR)
            || type.equals(DataType.DOUBLE)
            || type.equals(DataType.TIMESTAMP_TZ)
        ? 2
        : 3;
  }

  private static @Nullable Cost cost(DataType given, DataType parameter) {
    if (belongs(given, parameter)) {
      return new Cost(0, 0, parameter.equals(Parameters.ANY) ? 2 : 1);
    }
    if (isDuration(given, parameter)) {
      return new Cost(0, 1, Casts.distance(given, DataType.INTERVAL));
    }
    DataType wanted = Parameters.concrete(parameter);
    CastContext context =
        parameter.equals(Parameters.ANY_ARRAY) || parameter.equals(Parameters.ANY_VECTOR)
            ? null
            : Casts.context(given, wanted);
    if (!CastContext.LENIENT.allows(context)) {
      return null;
    }
    boolean exact =
        (given.kind() == wanted.kind()
                && given.extension() == wanted.extension()
                && given.component() == null)
            || given.equals(wanted)
            || (Casts.isText(given) && Casts.isText(wanted));
    return new Cost(
        context == CastContext.LENIENT ? 1 : 0, exact ? 0 : 1, Casts.distance(given, wanted));
  }

  /** Whether a time is passed for an interval, which is then its distance from midnight. */
  private static boolean isDuration(DataType given, DataType parameter) {
    return given.kind() == TypeKind.TIME && parameter.equals(Parameters.ANY_INTERVAL);
  }

  /** Whether a parameter stands for a category of types, and takes this one as it is. */
  private static boolean belongs(DataType given, DataType parameter) {
    return parameter.equals(Parameters.ANY)
        || (parameter.equals(Parameters.ANY_ARRAY) && given.component() != null)
        || (parameter.equals(Parameters.NUMBER) && given.isNumeric())
        || (parameter.equals(Parameters.WHOLE) && Casts.isInteger(given))
        || (parameter.equals(Parameters.MOMENT) && Casts.isMoment(given))
        || (parameter.equals(Parameters.ANY_INTERVAL) && Parameters.isAnyInterval(given))
        || (parameter.equals(Parameters.ANY_VECTOR) && given.kind() == TypeKind.VECTOR);
  }

  /**
   * The type that ELEMENT stands for in a call; null if the arguments have none in common.
   *
   * @param read whether string literals are read, so that their digits count too
   */
  private @Nullable RelDataType element(
      Overload<?> overload, List<RexNode> arguments, boolean read) {
    Parameters parameters = overload.parameters();
    RelDataType common = null;
    List<RexNode> strings = new ArrayList<>();
    boolean anyUntyped = false;
    for (int i = 0; i < arguments.size(); i++) {
      boolean array = parameters.type(i).equals(Parameters.ELEMENTS);
      if (array || parameters.type(i).equals(Parameters.ELEMENT)) {
        anyUntyped |= Untyped.of(arguments.get(i)) != null;
        RelDataType known = CommonTypes.known(arguments.get(i));
        RelDataType type = known != null && array ? known.getComponentType() : known;
        if (type != null
            && (common = common == null ? type : common(overload, common, type)) == null) {
          return null;
        }
        if (read
            && Untyped.of(arguments.get(i)) instanceof Untyped untyped
            && untyped.value() != null) {
          strings.add(array ? null : arguments.get(i));
        }
      }
    }
    if (common == null) {
      return make.type(DataType.VARCHAR, false);
    }
    for (RexNode string : strings) {
      RelDataType own =
          string != null
              ? coercion.like(string, common).getType()
              : SqlTypeUtil.isDecimal(common) ? make.type(DataType.NUMERIC, false) : common;
      common = Objects.requireNonNullElse(common(overload, common, own), common);
    }
    // A literal or a parameter may be longer than the CHAR beside it.
    if (anyUntyped && TypeMapping.dataType(common).kind() == TypeKind.CHAR) {
      common = requireNonNull(common(overload, common, make.type(DataType.VARCHAR, false)));
    }
    boolean padded = TypeMapping.dataType(common).kind() == TypeKind.CHAR;
    if (!SqlTypeUtil.isCharacter(common) || !Casts.isText(TypeMapping.dataType(common)) || padded) {
      return common;
    }
    boolean varchar =
        BUILD_ARRAYS.contains(overload.function()) && CommonTypes.staysVarchar(arguments);
    return make.type(varchar ? CommonTypes.LONGEST_VARCHAR : DataType.VARCHAR, false);
  }

  /** A function with a fixed result type only compares its elements. */
  private @Nullable RelDataType common(Overload<?> overload, RelDataType left, RelDataType right) {
    if (overload.result() instanceof ResultType.Fixed) {
      return commonTypes.of(left, right);
    }
    return CommonTypes.staysReal(List.of(TypeMapping.dataType(left), TypeMapping.dataType(right)))
        ? make.type(DataType.REAL, false)
        : commonTypes.holding(left, right);
  }

  /** An argument for ELEMENT or ELEMENTS, without the blanks that do not count beside a CHAR. */
  private RexNode besideChar(RexNode argument, RelDataType wanted, List<RexNode> all) {
    DataType type = TypeMapping.dataType(wanted);
    boolean text = Objects.requireNonNullElse(type.component(), type).kind() == TypeKind.VARCHAR;
    return text && all.stream().anyMatch(BlankPadding::isPadded)
        ? coercion.padding().besideChar(coercion.like(argument, wanted))
        : argument;
  }

  private RexNode pass(
      RexNode argument, DataType parameter, @Nullable RelDataType element, List<RexNode> all) {
    DataType given = typeOf(argument);
    if (parameter.equals(Parameters.ELEMENTS)) {
      RelDataType wanted = make.arrayOf(Objects.requireNonNull(element));
      return coercion.convert(besideChar(argument, wanted, all), wanted);
    }
    if (parameter.equals(Parameters.ELEMENT)) {
      RelDataType wanted = Objects.requireNonNull(element);
      return converted(besideChar(argument, wanted, all), wanted);
    }
    if (given.kind() != TypeKind.NULL && belongs(given, parameter)) {
      return argument;
    }
    if (isDuration(given, parameter)) {
      return coercion.convert(argument, DataType.INTERVAL);
    }
    if (parameter.equals(Parameters.ANY)) {
      return coercion.resolved(argument);
    }
    if (parameter.equals(Parameters.ANY_VECTOR)) {
      RelDataType vector =
          all.stream()
              .map(RexNode::getType)
              .filter(TypeMapping::isVector)
              .findFirst()
              .orElseGet(() -> vectorOf(argument, all));
      return coercion.convert(argument, TypeMapping.besideVector(TypeMapping.dataType(vector)));
    }
    RelDataType wanted = make.type(Parameters.concrete(parameter), false);
    RexNode typed =
        parameter.equals(Parameters.ANY_INTERVAL) ? coercion.like(argument, wanted) : argument;
    return belongs(typeOf(typed), parameter) && !Expressions.isFlexible(typed)
        ? typed
        : converted(typed, wanted);
  }

  /** The vector type that the text of a literal among the arguments has. */
  private RelDataType vectorOf(RexNode argument, List<RexNode> all) {
    for (RexNode other : all) {
      if (Untyped.of(other) instanceof Untyped untyped && untyped.text() != null) {
        int dimension =
            VectorLiterals.dimension(untyped.text(), untyped.place().getParserPosition());
        return make.type(DataType.vector(dimension, VectorElement.FLOAT32), false);
      }
    }
    throw StatementErrors.at(
        Untyped.of(argument) instanceof Untyped untyped ? untyped.place() : null,
        SqlState.INDETERMINATE_DATATYPE,
        "the dimension of the vector is not known here; write CAST(... AS VECTOR(n))");
  }

  /**
   * A value that functions read correctly as it is needs no cast, which would hide it from indexes.
   */
  private RexNode converted(RexNode argument, RelDataType wanted) {
    DataType from = typeOf(argument);
    DataType to = TypeMapping.dataType(wanted);
    boolean readable =
        (Casts.isText(from) && to.equals(DataType.VARCHAR))
            || (from.kind() == TypeKind.JSON && to.equals(DataType.JSON))
            || (Casts.isInteger(from)
                && Casts.isInteger(to)
                && Casts.context(from, to) == CastContext.IMPLICIT
                && !(argument instanceof RexLiteral));
    return readable ? argument : coercion.convert(argument, wanted);
  }
}

package io.phenixdb.planner.rewrite.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.expression.Variadic;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.operator.PostgresSignatures;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Matches the arguments of a call with the parameters of user-defined functions. Stateless. */
public final class Overloads {
  private static final int NO_MATCH = 1_000;

  /** A polymorphic parameter fits worse than the argument's own type, and better than a cast. */
  private static final int POLYMORPHIC = 1;

  /** Two extended types without an implicit cast fit only if nothing else does. */
  private static final int UNRELATED = 20;

  private Overloads() {}

  /**
   * The function that a call means.
   *
   * @param candidates the functions of its name; of equally good ones, the first schema wins
   * @param typeOf the type of an argument, or null where it has none of its own
   * @throws DatabaseException 42883 when none fits, 42725 when several fit equally well
   */
  public static FunctionDefinition choose(
      List<FunctionDefinition> candidates,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf,
      RoutineTypes types) {
    List<FunctionDefinition> fitting =
        candidates.stream().filter(each -> positions(each.inputs(), call) != null).toList();
    if (fitting.size() == 1) {
      return fitting.getFirst();
    }
    TreeMap<Integer, List<FunctionDefinition>> byCost =
        fitting.stream()
            .collect(
                Collectors.groupingBy(
                    each -> cost(each.inputs(), call, typeOf, types::scalar),
                    TreeMap::new,
                    Collectors.toList()));
    if (byCost.isEmpty() || byCost.firstKey() >= NO_MATCH) {
      throw StatementErrors.at(
          call, SqlState.UNDEFINED_FUNCTION, "the arguments do not fit " + signatures(candidates));
    }
    List<FunctionDefinition> equal = byCost.firstEntry().getValue();
    List<FunctionDefinition> best =
        equal.stream().filter(each -> each.name().equals(equal.getFirst().name())).toList();
    if (best.size() > 1) {
      throw StatementErrors.at(
          call,
          SqlState.AMBIGUOUS_FUNCTION,
          "the arguments fit each of " + signatures(best),
          "cast them to the types of one");
    }
    return best.getFirst();
  }

  /**
   * Whether a call means the built-in function of its name rather than one of some functions of
   * users. It does if none of them takes so many arguments, or if one of {@link PostgresSignatures}
   * fits better. Of two that fit equally well, the first on the search path wins.
   */
  static boolean meansBuiltIn(
      List<FunctionDefinition> candidates,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf,
      RoutineTypes types) {
    QualifiedName name = candidates.getFirst().name();
    List<List<Parameter>> own = candidates.stream().map(FunctionDefinition::inputs).toList();
    List<List<Parameter>> builtIn = PostgresSignatures.of(name.name());
    if (own.stream().allMatch(inputs -> positions(inputs, call) == null)) {
      return true;
    }
    if (builtIn.isEmpty()) {
      return false;
    }
    int ownCost = leastCost(own, call, typeOf, types::scalar);
    int builtInCost = leastCost(builtIn, call, typeOf, Overloads::builtInType);
    List<String> path = types.context().searchPath();
    return builtInCost == ownCost
        ? path.indexOf(SystemTableDefinitions.PG_CATALOG) <= path.indexOf(name.schema())
        : builtInCost < ownCost;
  }

  private static int leastCost(
      List<List<Parameter>> overloads,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf,
      Function<String, DataType> types) {
    return overloads.stream()
        .filter(inputs -> positions(inputs, call) != null)
        .mapToInt(inputs -> cost(inputs, call, typeOf, types))
        .reduce(NO_MATCH, Math::min);
  }

  private static DataType builtInType(String name) {
    return name.startsWith("_")
        ? DataType.array(builtInType(name.substring(1)))
        : requireNonNull(PostgresType.named(name), name).columnType();
  }

  private static String signatures(List<FunctionDefinition> functions) {
    return functions.stream()
        .map(function ->
            function.name().name()
                + function.inputs().stream()
                    .map(each -> (each.name() + " " + each.type()).strip())
                    .collect(Collectors.joining(", ", "(", ")")))
        .collect(Collectors.joining(", "));
  }

  /**
   * The arguments of a call that fits a function, one for each of its inputs. Those of a variadic
   * parameter become an array.
   *
   * @param defaults gives the tree of a default
   */
  public static List<SqlNode> arguments(
      FunctionDefinition function, SqlCall call, Function<String, SqlNode> defaults) {
    int[] positions = requireNonNull(positions(function.inputs(), call));
    List<SqlNode> arguments = new ArrayList<>();
    for (Parameter parameter : function.inputs()) {
      List<SqlNode> given =
          IntStream.range(0, positions.length)
              .filter(i -> positions[i] == arguments.size())
              .mapToObj(i -> value(call.operand(i)))
              .toList();
      if (given.isEmpty()) {
        arguments.add(defaults.apply(requireNonNull(parameter.defaultSql())));
      } else if (parameter.mode() == FunctionDefinition.Mode.VARIADIC
          && Variadic.is(given.getFirst())) {
        arguments.add(((SqlCall) given.getFirst()).operand(0));
      } else if (parameter.mode() == FunctionDefinition.Mode.VARIADIC) {
        arguments.add(
            SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(
                call.getParserPosition(), given));
      } else {
        arguments.add(given.getFirst());
      }
    }
    return arguments;
  }

  /**
   * The casts after which no other overload could fit a call better, by the positions of its
   * arguments.
   */
  static Map<Integer, DataType> casts(
      FunctionDefinition function,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf,
      RoutineTypes types) {
    int[] positions = requireNonNull(positions(function.inputs(), call));
    Map<Integer, DataType> casts = new TreeMap<>();
    for (int i = 0; i < positions.length; i++) {
      Parameter parameter = function.inputs().get(positions[i]);
      if (parameter.mode() != FunctionDefinition.Mode.VARIADIC
          && !Polymorphism.is(parameter.type())
          && !RoutineTypes.isRecord(parameter.type())) {
        DataType wanted = types.scalar(parameter.type());
        // A cast to another extended type may keep the type of its operand.
        if ((wanted.kind() != TypeKind.EXTENDED || wanted.isNumeric())
            && cost(typeOf.apply(value(call.operand(i))), wanted) > 0) {
          casts.put(i, wanted);
        }
      }
    }
    return casts;
  }

  private static SqlNode value(SqlNode operand) {
    return operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT
        ? ((SqlCall) operand).operand(0)
        : operand;
  }

  /** The input that each argument goes to; null when their number or names do not fit. */
  private static int @Nullable [] positions(List<Parameter> inputs, SqlCall call) {
    boolean variadic =
        !inputs.isEmpty() && inputs.getLast().mode() == FunctionDefinition.Mode.VARIADIC;
    int[] positions = new int[call.operandCount()];
    BitSet given = new BitSet();
    for (int i = 0; i < positions.length; i++) {
      boolean named = call.operand(i).getKind() == SqlKind.ARGUMENT_ASSIGNMENT;
      int position = variadic ? Math.min(i, inputs.size() - 1) : i;
      if (named) {
        String name = call.<SqlCall>operand(i).<SqlIdentifier>operand(1).getSimple();
        position = inputs.stream().map(Parameter::name).toList().indexOf(name);
      }
      if (position < 0 || position >= inputs.size() || (named && given.get(position))) {
        return null;
      }
      given.set(position);
      positions[i] = position;
    }
    return IntStream.range(0, inputs.size())
            .allMatch(i -> given.get(i) || inputs.get(i).defaultSql() != null)
        ? positions
        : null;
  }

  private static int cost(
      List<Parameter> inputs,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf,
      Function<String, DataType> types) {
    int[] positions = requireNonNull(positions(inputs, call));
    int cost = 0;
    for (int i = 0; i < positions.length; i++) {
      Parameter parameter = inputs.get(positions[i]);
      if (Variadic.is(call.operand(i))) {
        cost += parameter.mode() == FunctionDefinition.Mode.VARIADIC ? 0 : NO_MATCH;
        continue;
      }
      if (Polymorphism.is(parameter.type())) {
        DataType given = typeOf.apply(value(call.operand(i)));
        cost +=
            parameter.mode() == null
                    && given != null
                    && Polymorphism.elementOf(parameter.type(), given) == null
                ? NO_MATCH
                : POLYMORPHIC + (parameter.mode() == FunctionDefinition.Mode.VARIADIC ? 1 : 0);
        continue;
      }
      if (RoutineTypes.isRecord(parameter.type())) {
        cost +=
            typeOf.apply(value(call.operand(i))) instanceof DataType given && given.row() == null
                ? NO_MATCH
                : POLYMORPHIC;
        continue;
      }
      DataType wanted = types.apply(parameter.type());
      if (parameter.mode() == FunctionDefinition.Mode.VARIADIC) {
        wanted = requireNonNull(wanted.component());
        cost++;
      }
      cost += 2 * cost(typeOf.apply(value(call.operand(i))), wanted);
    }
    return cost;
  }

  /** As in PostgreSQL: the same type is best, then the preferred type of its category. */
  private static int cost(@Nullable DataType given, DataType wanted) {
    if (given == null || given.kind() == TypeKind.NULL) {
      int rank = List.of(TypeKind.VARCHAR, TypeKind.CHAR, TypeKind.DOUBLE).indexOf(wanted.kind());
      return rank < 0 ? 3 : rank;
    }
    if (given.component() != null && wanted.component() != null) {
      return cost(given.component(), wanted.component());
    }
    if (given.row() != null && wanted.row() != null) {
      return given.row().id() == wanted.row().id() ? 0 : UNRELATED;
    }
    if (kindOf(given) == kindOf(wanted)
        && (given.isNumeric() || given.extension() == wanted.extension())) {
      boolean distinct = given.kind() == TypeKind.ENUM || given.kind() == TypeKind.JSON;
      return distinct && !given.equals(wanted) ? NO_MATCH : 0;
    }
    if (Casts.isInterval(given) && Casts.isInterval(wanted)) {
      return 1;
    }
    if (wanted.extension() != null && Casts.context(given, wanted) == CastContext.IMPLICIT) {
      return 3;
    }
    if (given.extension() != null && wanted.extension() != null) {
      return UNRELATED;
    }
    for (List<TypeKind> widening :
        List.of(
            List.of(
                TypeKind.TINYINT,
                TypeKind.SMALLINT,
                TypeKind.INTEGER,
                TypeKind.BIGINT,
                TypeKind.DECIMAL,
                TypeKind.REAL,
                TypeKind.DOUBLE),
            List.of(TypeKind.DATE, TypeKind.TIMESTAMP, TypeKind.TIMESTAMP_TZ),
            List.of(TypeKind.CHAR, TypeKind.VARCHAR))) {
      int from = widening.indexOf(kindOf(given));
      if (from >= 0 && from < widening.indexOf(wanted.kind())) {
        return wanted.kind() == widening.getLast() ? 1 : 2;
      }
    }
    return NO_MATCH;
  }

  /** The kind of a type, with one kind for DECIMAL and NUMERIC. */
  private static TypeKind kindOf(DataType type) {
    return type.is(ExtendedKind.NUMERIC) ? TypeKind.DECIMAL : type.kind();
  }
}

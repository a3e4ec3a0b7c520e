package io.phenixdb.planner.binder.expression;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.OverloadResolver;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.NamedNotation;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Binds set-returning functions. Each is a function that makes an array, whose elements are the
 * rows. Stateless.
 */
public final class SetFunctions {
  /**
   * A bound call.
   *
   * @param columns makes the columns of a row from an element of the array
   */
  public record Result(
      RexNode array, List<String> names, Function<RexNode, List<RexNode>> columns) {}

  /**
   * A function with one column.
   *
   * @param column the column's name; empty if it is named after the function
   */
  private record Simple(String array, String column) {}

  private static final Map<String, Simple> SIMPLE =
      Map.ofEntries(
          simple("GENERATE_SERIES", "SERIES", ""),
          simple("GENERATE_DATES", "$DATE_SERIES", ""),
          simple("GENERATE_SUBSCRIPTS", "ARRAY_SUBSCRIPTS", ""),
          simple("JSON_ARRAY_ELEMENTS", "JSON_ELEMENTS", "value"),
          simple("JSONB_ARRAY_ELEMENTS", "JSONB_ELEMENTS", "value"),
          simple("JSON_ARRAY_ELEMENTS_TEXT", "JSON_ELEMENTS_TEXT", "value"),
          simple("JSONB_ARRAY_ELEMENTS_TEXT", "JSONB_ELEMENTS_TEXT", "value"),
          simple("JSON_OBJECT_KEYS", "JSON_KEYS", ""),
          simple("JSONB_OBJECT_KEYS", "JSON_SORTED_KEYS", ""),
          simple("JSONB_PATH_QUERY", "JSONB_PATH_ELEMENTS", ""),
          simple("JSONB_PATH_QUERY_TZ", "JSONB_PATH_ELEMENTS_TZ", ""),
          simple("PG_LISTENING_CHANNELS", "LISTENING_CHANNELS", ""),
          simple("SKEYS", "AKEYS", ""),
          simple("SVALS", "AVALS", ""),
          simple("REGEXP_MATCHES", "REGEXP_MATCH_ROWS", ""),
          simple("REGEXP_SPLIT_TO_TABLE", "REGEXP_SPLIT_TO_ARRAY", ""),
          simple("STRING_TO_TABLE", "STRING_TO_ARRAY", ""));

  private static final Set<String> OTHERS =
      Set.of(
          "UNNEST",
          "STANDARD_UNNEST",
          "JSON_EACH",
          "JSONB_EACH",
          "JSON_EACH_TEXT",
          "JSONB_EACH_TEXT",
          "JSON_POPULATE_RECORDSET",
          "JSONB_POPULATE_RECORDSET",
          "_PG_EXPANDARRAY",
          "ACLEXPLODE",
          "PG_PARTITION_ANCESTORS",
          "PG_PARTITION_TREE",
          "PG_OPTIONS_TO_TABLE",
          "PG_GET_KEYWORDS",
          "PG_GET_PUBLICATION_TABLES",
          "PG_CREATE_LOGICAL_REPLICATION_SLOT",
          "PG_REPLICATION_SLOT_ADVANCE",
          "TAKE_NOTIFICATIONS");

  private static final Set<String> OF_OTHER_REPLICATION =
      Set.of(
          "PG_CREATE_PHYSICAL_REPLICATION_SLOT",
          "PG_COPY_LOGICAL_REPLICATION_SLOT",
          "PG_LOGICAL_SLOT_GET_CHANGES",
          "PG_LOGICAL_SLOT_PEEK_CHANGES",
          "PG_LOGICAL_SLOT_GET_BINARY_CHANGES",
          "PG_LOGICAL_SLOT_PEEK_BINARY_CHANGES");

  private final ExpressionBinder binder;
  private final Expressions make;

  /** The functions of a statement. */
  public SetFunctions(ExpressionBinder binder) {
    this.binder = binder;
    this.make = binder.make();
  }

  private static Map.Entry<String, Simple> simple(String name, String array, String column) {
    return Map.entry(name, new Simple(array, column));
  }

  /** Whether a set-returning function has this name in upper case. */
  public static boolean has(String name) {
    return SIMPLE.containsKey(name) || OTHERS.contains(name) || OF_OTHER_REPLICATION.contains(name);
  }

  /** Binds a call of one. */
  public Result bind(SqlCall written, Scope scope) {
    String name = CallBinder.nameOf(written);
    if (name.endsWith("_RECORDSET")) {
      return unnest(
          new PopulatedRecords(binder, scope)
              .populate(name.replace("RECORDSET", "RECORDS"), written),
          written);
    }
    Simple simple = SIMPLE.get(name);
    if (simple == null) {
      return other(new Call(name, binder.bind(written.getOperandList(), scope), written));
    }
    SqlCall call =
        NamedNotation.positional(
            FunctionOperator.call(
                simple.array(), written.getParserPosition(), written.getOperandList()));
    RexNode array =
        binder
            .functions()
            .call(new Call(simple.array(), binder.bind(call.getOperandList(), scope), written));
    return new Result(
        array,
        List.of(simple.column().isEmpty() ? name.toLowerCase(Locale.ROOT) : simple.column()),
        List::of);
  }

  private Result other(Call call) {
    if (call.name().equals("TAKE_NOTIFICATIONS")) {
      return notifications(call);
    }
    if (call.name().equals("PG_GET_KEYWORDS")) {
      return fromTexts(
          call.renamed("KEYWORDS"),
          "word text",
          "catcode char",
          "barelabel bool",
          "catdesc text",
          "baredesc text");
    }
    if (call.name().equals("PG_CREATE_LOGICAL_REPLICATION_SLOT")) {
      return fromTexts(call.renamed("CREATE_REPLICATION_SLOT"), "slot_name text", "lsn pg_lsn");
    }
    if (call.name().equals("PG_REPLICATION_SLOT_ADVANCE")) {
      return fromTexts(
          call.renamed("ADVANCE_REPLICATION_SLOT"), "slot_name text", "end_lsn pg_lsn");
    }
    if (OF_OTHER_REPLICATION.contains(call.name())) {
      throw StatementErrors.unsupported(
          call.place(),
          call.name().toLowerCase(Locale.ROOT) + " is not supported",
          "read a logical slot with START_REPLICATION, or a table with CHANGES");
    }
    if (call.size() != 1) {
      throw call.undefined();
    }
    return switch (call.name()) {
      case "UNNEST" -> unnest(call.get(0), call.place());
      case "STANDARD_UNNEST" ->
          typeOf(call.get(0)).dimensions() > 1
              ? new Result(call.get(0), List.of("unnest"), List::of)
              : unnest(call.get(0), call.place());
      case "_PG_EXPANDARRAY" ->
          new Result(
              binder.call("ARRAY_PAIRS", call.place(), call.get(0)),
              List.of("x", "n"),
              pair ->
                  List.of(
                      binder.call("ITEM", call.place(), pair, make.integer(1)),
                      binder.call("ITEM", call.place(), pair, make.integer(2))));
      case "ACLEXPLODE" ->
          fromTexts(
              call.renamed("ACL_ENTRIES"),
              "grantor oid",
              "grantee oid",
              "privilege_type text",
              "is_grantable bool");
      case "PG_PARTITION_ANCESTORS" ->
          fromTexts(call.renamed("PARTITION_ANCESTORS"), "relid regclass");
      case "PG_PARTITION_TREE" ->
          fromTexts(
              call.renamed("PARTITION_TREE"),
              "relid regclass",
              "parentrelid regclass",
              "isleaf bool",
              "level int4");
      case "PG_GET_PUBLICATION_TABLES" ->
          fromTexts(
              call.renamed("PUBLICATION_TABLES"), "relid oid", "attrs int2vector", "qual text");
      case "PG_OPTIONS_TO_TABLE" -> options(call);
      default -> members(call);
    };
  }

  /** The elements of an array; the fields of those that are rows. */
  public Result unnest(RexNode given, SqlNode place) {
    if (typeOf(given).is(ExtendedKind.TSVECTOR)) {
      RexNode entries = binder.call("$TS_ENTRIES", place, given);
      return new Result(
          entries,
          List.of("lexeme", "positions", "weights"),
          entry -> Objects.requireNonNull(binder.rows().fields(entry)));
    }
    if (typeOf(given).extension() instanceof ExtendedKind kind && kind.rangeType() != null) {
      return unnest(binder.call("$RANGES", place, given), place);
    }
    RexNode array =
        typeOf(given).kind() == TypeKind.VECTOR
            ? binder.coercion().convert(given, DataType.array(DataType.REAL))
            : Expressions.isFlexible(given)
                ? binder.coercion().convert(given, Parameters.TEXTS)
                : given;
    DataType element = typeOf(array).component();
    if (element == null) {
      throw OverloadResolver.undefined("UNNEST", List.of(given), place, null);
    }
    // The rows of an interpreted function may be arrays themselves.
    boolean ofRows =
        BuiltinOperator.functionOf(array) instanceof InterpretedFunction function
            && function.shape() == InterpretedFunction.Shape.VALUES;
    return new Result(ofRows ? array : make.flattened(array), List.of("unnest"), List::of);
  }

  /** Rows that are arrays of texts; each column is given as its name and its type. */
  private Result fromTexts(Call call, String... columns) {
    List<List<String>> declared =
        Stream.of(columns).map(column -> List.of(column.split(" ", 2))).toList();
    return new Result(
        binder.functions().call(call),
        declared.stream().map(List::getFirst).toList(),
        row ->
            IntStream.range(0, columns.length)
                .mapToObj(i ->
                    binder
                        .coercion()
                        .cast(
                            binder.call("ITEM", call.place(), row, make.integer(i + 1)),
                            Objects.requireNonNull(
                                make.types().named(declared.get(i).subList(1, 2))),
                            false,
                            call.place()))
                .toList());
  }

  private Result members(Call call) {
    boolean ordered = call.name().startsWith("JSONB");
    RexNode object =
        binder
            .coercion()
            .like(call.get(0), make.type(ordered ? DataType.JSONB : DataType.JSON, false));
    String member = call.name().endsWith("_TEXT") ? "JSON_FIELD_TEXT" : "JSON_FIELD";
    // A name of JSON may occur several times, each with its own value.
    return new Result(
        binder.call("JSON_MEMBERS", call.place(), object),
        List.of("key", "value"),
        pair ->
            List.of(
                binder.call("JSON_FIELD_TEXT", call.place(), pair, make.integer(0)),
                binder.call(member, call.place(), pair, make.integer(1))));
  }

  /** Texts of the form name=value. */
  private Result options(Call call) {
    SqlNode place = call.place();
    RexNode sign = make.text("=");
    return new Result(
        binder.coercion().convert(call.get(0), Parameters.TEXTS),
        List.of("option_name", "option_value"),
        option ->
            List.of(
                binder.call("SPLIT_PART", place, option, sign, make.integer(1)),
                binder.call(
                    "ITEM",
                    place,
                    binder.call("REGEXP_MATCH", place, option, make.text("=(.*)")),
                    make.integer(1))));
  }

  private Result notifications(Call call) {
    RexNode objects =
        binder
            .functions()
            .call(
                call.size() == 0
                    ? call.to("NOTIFICATIONS_TAKEN", make.integer(0))
                    : call.renamed("NOTIFICATIONS_TAKEN"));
    BiFunction<RexNode, String, RexNode> member =
        (object, name) -> binder.call("JSON_FIELD_TEXT", call.place(), object, make.text(name));
    return new Result(
        objects,
        List.of("channel", "payload", "session_id"),
        object ->
            List.of(
                member.apply(object, "channel"),
                member.apply(object, "payload"),
                binder.coercion().convert(member.apply(object, "session_id"), DataType.BIGINT)));
  }

  /** Whether the one row of a VALUES calls a set-returning function outside of subqueries. */
  public static boolean areCalledIn(SqlCall call) {
    return call.getOperandList().stream()
        .anyMatch(operand ->
            operand instanceof SqlCall inner
                && !inner.isA(SqlKind.QUERY)
                && (has(CallBinder.nameOf(inner)) || areCalledIn(inner)));
  }
}

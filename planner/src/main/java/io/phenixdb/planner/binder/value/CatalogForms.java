package io.phenixdb.planner.binder.value;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.StatisticsFunctions;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.NextValueOperator;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Functions that name an object of the catalog, which is looked up when they are bound. Stateless.
 */
public final class CatalogForms {
  // Each function needs one of these privileges on its sequence.
  private static final List<Privilege> NEXTVAL = List.of(Privilege.USAGE, Privilege.UPDATE);
  private static final List<Privilege> CURRVAL = List.of(Privilege.USAGE, Privilege.SELECT);
  private static final List<Privilege> SETVAL = List.of(Privilege.UPDATE);

  private CatalogForms() {}

  static void addTo(Map<String, Form> forms) {
    forms.put(
        "NEXTVAL",
        Form.of(
            1,
            (functions, call) ->
                name(call) instanceof SqlIdentifier name
                    ? nextValue(functions, name)
                    : functions
                        .make()
                        .call(
                            SessionFunction.NEXTVAL_OF,
                            DataType.BIGINT,
                            computedId(functions, call, NEXTVAL))));
    forms.put(
        "PG_PARTITION_ROOT",
        (functions, call) ->
            functions
                .coercion()
                .convert(
                    functions.declared(call),
                    functions.make().types().of(PostgresType.REGCLASS, true)));
    forms.put(
        "PG_FILENODE_RELATION",
        Form.of(
            2,
            (functions, call) ->
                functions
                    .coercion()
                    .convert(
                        functions.call(call.to("PG_RELATION_FILENODE", call.get(1))),
                        functions.make().types().of(PostgresType.REGCLASS, true))));
    StatisticsFunctions.all()
        .forEach((name, sources) -> forms.put(name.toUpperCase(Locale.ROOT), statistic(sources)));
    forms.put("_PG_TRUETYPID", belowDomain("atttypid", "typbasetype"));
    forms.put("_PG_TRUETYPMOD", belowDomain("atttypmod", "typtypmod"));
    forms.put(
        "TS_REWRITE",
        Form.of(
            2,
            (_, call) -> {
              throw StatementErrors.unsupported(
                  call.place(),
                  "ts_rewrite cannot run a query for its rules",
                  "pass the target and the substitute");
            }));
    refuse(
        forms,
        "snapshots are timestamps, and not sets of transaction ids",
        "read changes in commit order with CHANGES",
        "PG_CURRENT_SNAPSHOT",
        "TXID_CURRENT_SNAPSHOT");
    refuse(
        forms,
        "the counters begin when the database is opened",
        "subtract an earlier reading",
        "PG_STAT_RESET",
        "PG_STAT_RESET_SHARED",
        "PG_STAT_RESET_SINGLE_TABLE_COUNTERS");
    forms.put(
        "PG_SLEEP_FOR",
        Form.of(
            1,
            (functions, call) -> {
              RexNode time = functions.coercion().convert(call.get(0), DataType.INTERVAL);
              return functions.call(
                  call.to(
                      "PG_SLEEP",
                      functions.call(call.to("DATE_PART", functions.make().text("epoch"), time))));
            }));
    forms.put("CURRVAL", CatalogForms::ofSequence);
    forms.put("SETVAL", CatalogForms::ofSequence);
    forms.put("PG_GET_SERIAL_SEQUENCE", Form.of(2, CatalogForms::serialSequence));
    forms.put(
        "PG_TYPEOF",
        Form.of(
            1,
            (functions, call) ->
                Expressions.isFlexible(call.get(0))
                        && !(Untyped.of(call.get(0)) instanceof Untyped untyped
                            && untyped.text() == null)
                    ? functions.make().text("unknown")
                    : functions.declared(
                        call.to(call.name(), functions.make().flattened(call.get(0))))));
    for (String type :
        List.of("regclass", "regtype", "regproc", "regprocedure", "regnamespace", "regrole")) {
      forms.put(
          "TO_" + type.toUpperCase(Locale.ROOT),
          Form.of(
              1,
              (functions, call) -> {
                RelDataType target =
                    Objects.requireNonNull(functions.make().types().named(List.of(type)));
                return functions
                    .coercion()
                    .cast(
                        functions.coercion().convert(call.get(0), DataType.VARCHAR),
                        target,
                        true,
                        call.place());
              }));
    }
  }

  private static void refuse(Map<String, Form> forms, String reason, String hint, String... names) {
    for (String name : names) {
      forms.put(
          name,
          (_, call) -> {
            throw StatementErrors.unsupported(
                call.place(), name.toLowerCase(Locale.ROOT) + " is not supported: " + reason, hint);
          });
    }
  }

  /**
   * Takes a row of pg_attribute and one of pg_type; gives a field of the latter if it is a domain.
   */
  private static Form belowDomain(String ofColumn, String ofDomain) {
    return Form.of(
        2,
        (functions, call) -> {
          Rows rows = new Rows(functions.coercion());
          Expressions make = functions.make();
          RexNode isDomain =
              new Comparisons(functions.coercion())
                  .compare(
                      SqlKind.EQUALS,
                      rows.field(call.get(1), "typtype", call.place()),
                      make.text("d"),
                      call.place());
          return functions.call(
              call.to(
                  "COALESCE",
                  make.when(isDomain, rows.field(call.get(1), ofDomain, call.place())),
                  rows.field(call.get(0), ofColumn, call.place())));
        });
  }

  private static Form statistic(List<StatisticsFunctions.Source> sources) {
    return Form.of(
        1,
        (functions, call) -> {
          Expressions make = functions.make();
          RexNode oid = functions.coercion().convert(call.get(0), DataType.BIGINT);
          return sources.stream()
              .map(source ->
                  functions.call(
                      call.to(
                          "$STATISTIC",
                          make.text(source.view()),
                          make.text(source.key()),
                          make.text(source.column()),
                          oid)))
              .reduce((first, second) -> functions.call(call.to("+", first, second)))
              .orElseThrow();
        });
  }

  /** {@code NEXT VALUE FOR name}. */
  public static RexNode nextValue(Functions functions, SqlIdentifier name) {
    RelDataType type = functions.make().type(DataType.BIGINT, false);
    return functions
        .make()
        .call(
            new NextValueOperator(sequence(functions.context(), name, NEXTVAL), type),
            type,
            List.of());
  }

  private static @Nullable RexNode ofSequence(Functions functions, Call call) {
    if (call.size() == 0) {
      return null;
    }
    if (RexLiteral.isNullLiteral(call.get(0))) {
      return functions.make().nullOf(DataType.BIGINT);
    }
    List<Privilege> privileges = call.name().equals("CURRVAL") ? CURRVAL : SETVAL;
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    arguments.set(
        0,
        name(call) instanceof SqlIdentifier name
            ? functions.make().integer(sequence(functions.context(), name, privileges).id())
            : computedId(functions, call, privileges));
    return functions.declared(new Call(call.name(), arguments, call.place()));
  }

  /** The sequence of a name; 42P01 if there is none, 42501 if the user may not use it. */
  private static SequenceDefinition sequence(
      PlanningContext context, SqlIdentifier name, List<Privilege> anyOf) {
    SequenceDefinition sequence = new CatalogNames(context).find(name, context.catalog()::sequence);
    if (sequence == null) {
      throw StatementErrors.at(
          name, SqlState.UNDEFINED_TABLE, "there is no sequence " + String.join(".", name.names));
    }
    new AccessCheck(context).requireSequence(sequence, anyOf);
    return sequence;
  }

  private static RexNode computedId(Functions functions, Call call, List<Privilege> anyOf) {
    RexNode oid =
        functions
            .coercion()
            .cast(
                functions.coercion().declared(call.get(0)),
                functions.make().types().of(PostgresType.REGCLASS, true),
                false,
                call.place());
    return functions
        .make()
        .call(
            CatalogFunction.SEQUENCE_ID,
            DataType.BIGINT,
            functions.coercion().convert(oid, DataType.BIGINT),
            functions
                .make()
                .text(anyOf.stream().map(Privilege::name).collect(Collectors.joining(","))));
  }

  /**
   * The name in the first argument if that is a string literal, perhaps cast to {@code regclass};
   * else null.
   */
  private static @Nullable SqlIdentifier name(Call call) {
    RexNode argument = call.get(0);
    String text =
        Untyped.textOf(
            BuiltinOperator.functionOf(argument) == CatalogFunction.OBJECT_OID
                ? ((RexCall) argument).getOperands().get(1)
                : argument);
    if (text == null) {
      return null;
    }
    SqlNode place =
        Untyped.of(argument) instanceof Untyped literal ? literal.place() : call.place();
    return new SqlIdentifier(Identifiers.folded(text), place.getParserPosition());
  }

  /** With literal arguments it is a literal, so that it can name the sequence of SETVAL. */
  private static @Nullable RexNode serialSequence(Functions functions, Call call) {
    String column = call.text(1);
    if (call.text(0) == null || column == null) {
      return null;
    }
    PlanningContext context = functions.context();
    SqlIdentifier name = Objects.requireNonNull(name(call));
    TableDefinition table = new CatalogNames(context).find(name, context.catalog()::table);
    if (table == null) {
      throw StatementErrors.at(name, SqlState.UNDEFINED_TABLE, "there is no table " + name);
    }
    int ordinal = table.columnOrdinal(column);
    if (ordinal < 0) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_COLUMN,
          "table " + table.name().name() + " has no column " + column);
    }
    SequenceDefinition sequence =
        context.catalog().sequence(table.columns().get(ordinal).sequenceId());
    return sequence == null
        ? functions.make().nullOf(DataType.VARCHAR)
        : functions
            .make()
            .text(
                Identifiers.text(
                        context
                                .schemaNamed(PlanningContext.POSTGRES_DEFAULT_SCHEMA)
                                .equals(sequence.name().schema())
                            ? PlanningContext.POSTGRES_DEFAULT_SCHEMA
                            : sequence.name().schema())
                    + "."
                    + Identifiers.text(sequence.name().name()));
  }
}

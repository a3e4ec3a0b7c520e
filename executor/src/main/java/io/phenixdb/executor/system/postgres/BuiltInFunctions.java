package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ResultType;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.PseudoType;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The built-in functions as pg_proc lists them: once for each overload and number of arguments.
 * They are collected when the class is first used. Stateless.
 */
final class BuiltInFunctions {
  private static final long ANY = PseudoType.ANY.oid();

  /** The trigger functions, with PostgreSQL's OIDs. */
  private static final Map<String, Long> OF_TRIGGERS =
      Stream.of(
              """
              unique_key_recheck=1250 suppress_redundant_updates_trigger=1291 RI_FKey_check_ins=1644
              RI_FKey_check_upd=1645 RI_FKey_cascade_del=1646 RI_FKey_cascade_upd=1647
              RI_FKey_restrict_del=1648 RI_FKey_restrict_upd=1649 RI_FKey_setnull_del=1650
              RI_FKey_setnull_upd=1651 RI_FKey_setdefault_del=1652 RI_FKey_setdefault_upd=1653
              RI_FKey_noaction_del=1654 RI_FKey_noaction_upd=1655 tsvector_update_trigger=3752
              tsvector_update_trigger_column=3753
              """
                  .split("\\s+"))
          .map(entry -> entry.split("="))
          .collect(Collectors.toMap(entry -> entry[0], entry -> Long.valueOf(entry[1])));

  private static final Map<Long, Signature> BY_OID = collect();

  /**
   * A function with the OIDs of its types.
   *
   * @param variadic whether the last argument may be repeated
   * @param volatility i, s or v
   */
  record Signature(
      String name,
      char kind,
      List<Long> arguments,
      boolean variadic,
      long result,
      boolean returnsSet,
      boolean strict,
      char volatility) {
    String argumentsText(TypeNames types) {
      return IntStream.range(0, arguments.size())
          .mapToObj(i ->
              (variadic && i == arguments.size() - 1 ? "VARIADIC " : "")
                  + types.text(arguments.get(i), PostgresType.NO_MODIFIER))
          .collect(Collectors.joining(", "));
    }

    /** Adds its row of pg_proc. */
    void addTo(CatalogRows rows, long oid) {
      addTo(rows, oid, 1, volatility != 'v', name);
    }

    void addTo(CatalogRows rows, long oid, int cost, boolean parallel, String source) {
      rows.add(
          "oid",
          oid,
          "proname",
          name,
          "pronamespace",
          11,
          "proowner",
          10,
          "prolang",
          12,
          "procost",
          cost,
          "prorows",
          returnsSet ? 1000 : 0,
          "provariadic",
          variadic ? arguments.getLast() : 0L,
          "prokind",
          kind,
          "proisstrict",
          strict,
          "proretset",
          returnsSet,
          "provolatile",
          volatility,
          "proparallel",
          parallel ? 's' : 'u',
          "pronargs",
          arguments.size(),
          "prorettype",
          result,
          "proargtypes",
          arguments,
          "proallargtypes",
          variadic ? arguments : null,
          "proargmodes",
          variadic ? List.of(("i".repeat(arguments.size() - 1) + "v").split("")) : null,
          "prosrc",
          source);
    }

    String resultText(TypeNames types) {
      return (returnsSet ? "SETOF " : "") + types.text(result, PostgresType.NO_MODIFIER);
    }
  }

  private BuiltInFunctions() {}

  private static Map<Long, Signature> collect() {
    Map<Long, Signature> all = new LinkedHashMap<>();
    NamedIds ids = new NamedIds();
    for (String name : new TreeSet<>(BuiltInNames.callable())) {
      Set<List<Long>> seen = new HashSet<>();
      for (Signature each : signatures(name)) {
        if (TypeFunctions.oid(name) == null && seen.add(each.arguments())) {
          all.put(ids.of(ObjectIds.BuiltIn.FUNCTIONS, name + each.arguments()), each);
        }
      }
    }
    long trigger = PostgresType.TRIGGER.oid();
    OF_TRIGGERS.forEach((name, oid) ->
        all.put(
            oid,
            new Signature(
                name, 'f', List.of(), false, trigger, false, !name.startsWith("tsvector"), 'v')));
    return all;
  }

  /** The OID of a trigger function. */
  static long ofTriggers(String name) {
    return Objects.requireNonNull(OF_TRIGGERS.get(name), name);
  }

  /** A function whose types the binder decides takes and gives any type. */
  private static List<Signature> signatures(String name) {
    String key = name.toUpperCase(Locale.ROOT);
    List<Signature> found = new ArrayList<>();
    for (Overload<ScalarFunction> each : Registry.SCALARS.named(key)) {
      ScalarFunction function = each.function();
      char volatility =
          function.isSteadyFor(Stability.IMMUTABLE)
              ? 'i'
              : function.isSteadyFor(Stability.STATEMENT) ? 's' : 'v';
      add(found, each, 'f', function.isVoid(), function.isStrict(), volatility);
    }
    Registry.AGGREGATES.named(key).forEach(each -> add(found, each, 'a', false, false, 'i'));
    Registry.WINDOWS.named(key).forEach(each -> add(found, each, 'w', false, false, 'i'));
    return found.isEmpty()
        ? List.of(
            new Signature(
                name,
                name.matches(".*_?agg(_strict)?") ? 'a' : 'f',
                List.of(ANY),
                true,
                ANY,
                SetFunctions.has(key),
                false,
                'v'))
        : found;
  }

  private static void add(
      List<Signature> found,
      Overload<?> overload,
      char kind,
      boolean isVoid,
      boolean strict,
      char volatility) {
    Parameters parameters = overload.parameters();
    List<Long> types = parameters.types().stream().map(BuiltInFunctions::oid).toList();
    long result =
        isVoid
            ? PostgresType.VOID.oid()
            : switch (overload.result()) {
              case ResultType.Fixed(DataType type) -> oid(type);
              case ResultType.OfArgument(int index) ->
                  types.get(index) == ANY ? PseudoType.ANYELEMENT.oid() : types.get(index);
              case ResultType.Vector _ -> PostgresType.VECTOR.oid();
              case ResultType.Derived derived ->
                  switch (derived) {
                    case WIDEST, SUM, AVERAGE, ROUNDED, QUOTIENT -> types.getFirst();
                    case COMPUTED_VECTOR, EMBEDDING -> PostgresType.VECTOR.oid();
                    case ARRAY_OF_FIRST, POINTS, LABELS -> PseudoType.ANYARRAY.oid();
                    case LABEL -> PseudoType.ANYENUM.oid();
                  };
            };
    for (int count = parameters.variadic() ? types.size() : parameters.required();
        count <= types.size();
        count++) {
      found.add(
          new Signature(
              overload.name().toLowerCase(Locale.ROOT),
              kind,
              types.subList(0, count),
              parameters.variadic(),
              result,
              false,
              strict,
              volatility));
    }
  }

  private static long oid(DataType type) {
    if (type.equals(Parameters.ANY)) {
      return ANY;
    }
    if (type.equals(Parameters.ELEMENT)) {
      return PseudoType.ANYCOMPATIBLE.oid();
    }
    if (type.equals(Parameters.ELEMENTS)) {
      return PseudoType.ANYCOMPATIBLEARRAY.oid();
    }
    if (type.equals(Parameters.ANY_VECTOR)) {
      return PostgresType.VECTOR.oid();
    }
    return type.equals(Parameters.ANY_ARRAY)
        ? PseudoType.ANYARRAY.oid()
        : PostgresType.oid(Parameters.concrete(type));
  }

  /** The one with an OID, or null. */
  static @Nullable Signature of(long oid) {
    return BY_OID.get(oid);
  }

  /** The OID of the first one with a name and, unless those are null, with arguments; or null. */
  static @Nullable Long find(String name, @Nullable List<@Nullable Long> arguments) {
    return BY_OID.entrySet().stream()
        .filter(each ->
            each.getValue().name().equals(name)
                && (arguments == null || arguments.equals(each.getValue().arguments())))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** Adds their rows of pg_proc. */
  static void addTo(CatalogRows rows) {
    BY_OID.forEach((oid, function) -> function.addTo(rows, oid));
  }
}

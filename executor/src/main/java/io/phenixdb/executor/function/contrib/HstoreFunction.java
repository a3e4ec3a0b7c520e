package io.phenixdb.executor.function.contrib;

import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.HSTORE;
import static io.phenixdb.storage.column.type.DataType.JSON;
import static io.phenixdb.storage.column.type.DataType.JSONB;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.HstoreCodec;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Functions and operators of HSTORE. */
public enum HstoreFunction implements ComputedFunction {
  HSTORE_VALUE(takes(HSTORE, VARCHAR).gives(VARCHAR).nullable().named("->")),
  HSTORE_VALUES(takes(HSTORE, TEXTS).gives(TEXTS).named("->")),
  /** The pairs of the second operand replace those of the first. */
  HSTORE_CONCAT(takes(HSTORE, HSTORE).gives(HSTORE).named("||")),
  HSTORE_HAS_KEY(takes(HSTORE, VARCHAR).gives(BOOLEAN).named("?", "EXIST")),
  HSTORE_HAS_ALL(takes(HSTORE, TEXTS).gives(BOOLEAN).named("?&", "EXISTS_ALL")),
  HSTORE_HAS_ANY(takes(HSTORE, TEXTS).gives(BOOLEAN).named("?|", "EXISTS_ANY")),
  /** Whether a key has a value that is not NULL. */
  DEFINED(takes(HSTORE, VARCHAR).gives(BOOLEAN)),
  HSTORE_CONTAINS(takes(HSTORE, HSTORE).gives(BOOLEAN).named("@>")),
  HSTORE_CONTAINED(takes(HSTORE, HSTORE).gives(BOOLEAN).named("<@")),
  HSTORE_DELETE_KEY(takes(HSTORE, VARCHAR).gives(HSTORE).named("-", "DELETE")),
  HSTORE_DELETE_KEYS(takes(HSTORE, TEXTS).gives(HSTORE).named("-", "DELETE")),
  HSTORE_DELETE_PAIRS(takes(HSTORE, HSTORE).gives(HSTORE).named("-", "DELETE")),
  /** The pairs of some keys. */
  SLICE(takes(HSTORE, TEXTS).gives(HSTORE)),
  AKEYS(takes(HSTORE).gives(TEXTS)),
  AVALS(takes(HSTORE).gives(TEXTS)),
  /** Keys and values in turns. */
  HSTORE_TO_ARRAY(takes(HSTORE).gives(TEXTS)),
  HSTORE_TO_JSON(takes(HSTORE).gives(JSON)),
  HSTORE_TO_JSONB(takes(HSTORE).gives(JSONB)),
  HSTORE_OF_PAIR(takes(VARCHAR, VARCHAR).gives(HSTORE).nullable().seesNulls().named("HSTORE")),
  /** Arguments: keys and values in turns, or an array of each. */
  HSTORE_OF_ARRAYS(takes(TEXTS, TEXTS).requiring(1).gives(HSTORE).named("HSTORE"));

  private final Declaration declaration;

  HstoreFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return boxed().appending();
  }

  private BoxedFunction boxed() {
    return switch (this) {
      case HSTORE_VALUE -> (args, row) -> pairs(args, 0, row).get(args.string(1, row));
      case HSTORE_VALUES -> HstoreFunction::values;
      case HSTORE_CONCAT ->
          (args, row) -> changed(args, row, pairs -> pairs.putAll(pairs(args, 1, row)));
      case HSTORE_HAS_KEY -> (args, row) -> pairs(args, 0, row).containsKey(args.string(1, row));
      case HSTORE_HAS_ALL ->
          (args, row) -> pairs(args, 0, row).keySet().containsAll(keys(args, row));
      case HSTORE_HAS_ANY ->
          (args, row) -> !Collections.disjoint(pairs(args, 0, row).keySet(), keys(args, row));
      case DEFINED -> (args, row) -> pairs(args, 0, row).get(args.string(1, row)) != null;
      case HSTORE_CONTAINS ->
          (args, row) -> pairs(args, 0, row).entrySet().containsAll(pairs(args, 1, row).entrySet());
      case HSTORE_CONTAINED ->
          (args, row) -> pairs(args, 1, row).entrySet().containsAll(pairs(args, 0, row).entrySet());
      case HSTORE_DELETE_KEY ->
          (args, row) -> changed(args, row, pairs -> pairs.remove(args.string(1, row)));
      case HSTORE_DELETE_KEYS ->
          (args, row) -> changed(args, row, pairs -> pairs.keySet().removeAll(keys(args, row)));
      case HSTORE_DELETE_PAIRS ->
          (args, row) ->
              changed(
                  args, row, pairs -> pairs.entrySet().removeAll(pairs(args, 1, row).entrySet()));
      case SLICE ->
          (args, row) -> changed(args, row, pairs -> pairs.keySet().retainAll(keys(args, row)));
      case AKEYS -> (args, row) -> new ArrayList<>(pairs(args, 0, row).keySet());
      case AVALS -> (args, row) -> new ArrayList<>(pairs(args, 0, row).values());
      case HSTORE_TO_ARRAY ->
          (args, row) ->
              pairs(args, 0, row).entrySet().stream()
                  .flatMap(pair -> Stream.of(pair.getKey(), pair.getValue()))
                  .toList();
      case HSTORE_TO_JSON, HSTORE_TO_JSONB -> (args, row) -> HstoreCodec.json(args.value(0, row));
      case HSTORE_OF_PAIR -> HstoreFunction::ofPair;
      case HSTORE_OF_ARRAYS -> HstoreFunction::ofArrays;
    };
  }

  private static Map<String, @Nullable String> pairs(Arguments args, int argument, int row) {
    return HstoreCodec.pairs(args.value(argument, row));
  }

  private static Set<String> keys(Arguments args, int row) {
    return args.strings(1, row).stream().filter(Objects::nonNull).collect(Collectors.toSet());
  }

  private static List<@Nullable String> values(Arguments args, int row) {
    Map<String, @Nullable String> pairs = pairs(args, 0, row);
    List<@Nullable String> values = args.strings(1, row);
    values.replaceAll(key -> key == null ? null : pairs.get(key));
    return values;
  }

  private static byte[] changed(
      Arguments args, int row, Consumer<Map<String, @Nullable String>> change) {
    Map<String, @Nullable String> pairs = pairs(args, 0, row);
    change.accept(pairs);
    return HstoreCodec.box(pairs);
  }

  private static byte @Nullable [] ofPair(Arguments args, int row) {
    if (args.isNull(0, row)) {
      return null;
    }
    Map<String, @Nullable String> pairs = HstoreCodec.empty();
    pairs.put(args.string(0, row), args.isNull(1, row) ? null : args.string(1, row));
    return HstoreCodec.box(pairs);
  }

  /** Of two equal keys the first counts. */
  private static byte[] ofArrays(Arguments args, int row) {
    int step = args.count() == 1 ? 2 : 1;
    List<@Nullable String> keys = args.strings(0, row);
    List<@Nullable String> values = args.strings(args.count() - 1, row);
    if (keys.size() != values.size() || keys.size() % step != 0) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR, "HSTORE needs as many values as keys");
    }
    Map<String, @Nullable String> pairs = HstoreCodec.empty();
    for (int i = keys.size() - step; i >= 0; i -= step) {
      String key = keys.get(i);
      if (key == null) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "a key of an HSTORE cannot be NULL");
      }
      pairs.put(key, values.get(i + step - 1));
    }
    return HstoreCodec.box(pairs);
  }
}

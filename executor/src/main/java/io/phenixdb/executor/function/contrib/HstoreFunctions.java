package io.phenixdb.executor.function.contrib;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.value.extended.HstoreCodec;
import io.phenixdb.planner.builtin.HstoreFunction;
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

/** The functions and operators of HSTORE. */
public final class HstoreFunctions {
  private HstoreFunctions() {}

  /** The computation of a function. */
  public static BoxedFunction of(HstoreFunction function) {
    return switch (function) {
      case HSTORE_VALUE -> (args, row) -> pairs(args, 0, row).get(args.string(1, row));
      case HSTORE_VALUES -> HstoreFunctions::values;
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
      case HSTORE_OF_PAIR -> HstoreFunctions::ofPair;
      case HSTORE_OF_ARRAYS -> HstoreFunctions::ofArrays;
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

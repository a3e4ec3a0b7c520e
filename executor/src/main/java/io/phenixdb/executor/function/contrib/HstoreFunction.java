package io.phenixdb.executor.function.contrib;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.SqlType.BOOLEAN;
import static io.phenixdb.executor.udf.SqlType.HSTORE;
import static io.phenixdb.executor.udf.SqlType.JSON;
import static io.phenixdb.executor.udf.SqlType.JSONB;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;

import io.phenixdb.executor.function.registered.Bundle;
import io.phenixdb.executor.function.registered.BundledFunction;
import io.phenixdb.executor.udf.Arguments;
import io.phenixdb.executor.udf.FunctionBody;
import io.phenixdb.executor.udf.SqlType;
import io.phenixdb.executor.value.codec.HstoreCodec;
import io.phenixdb.storage.error.SqlState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Functions and operators of HSTORE. */
public enum HstoreFunction implements BundledFunction {
  HSTORE_VALUE(binary("->", VARCHAR, VARCHAR, Map::get).nullable()),
  HSTORE_VALUES(binary("->", VARCHAR.array(), VARCHAR.array(), HstoreFunction::valuesOf)),
  /** The pairs of the second operand replace those of the first. */
  HSTORE_CONCAT(changing("||", HSTORE, Map::putAll)),
  HSTORE_HAS_KEY(binary("?", VARCHAR, BOOLEAN, Map::containsKey).alsoNamed("exist")),
  HSTORE_HAS_ALL(
      binary(
              "?&",
              VARCHAR.array(),
              BOOLEAN,
              (pairs, keys) -> pairs.keySet().containsAll(known(keys)))
          .alsoNamed("exists_all")),
  HSTORE_HAS_ANY(
      binary(
              "?|",
              VARCHAR.array(),
              BOOLEAN,
              (pairs, keys) -> !Collections.disjoint(pairs.keySet(), known(keys)))
          .alsoNamed("exists_any")),
  /** Whether a key has a value that is not NULL. */
  DEFINED(binary("defined", VARCHAR, BOOLEAN, (pairs, key) -> pairs.get(key) != null)),
  HSTORE_CONTAINS(
      binary(
          "@>", HSTORE, BOOLEAN, (pairs, part) -> pairs.entrySet().containsAll(part.entrySet()))),
  HSTORE_CONTAINED(
      binary(
          "<@", HSTORE, BOOLEAN, (part, pairs) -> pairs.entrySet().containsAll(part.entrySet()))),
  HSTORE_DELETE_KEY(changing("-", VARCHAR, Map::remove).alsoNamed("delete")),
  HSTORE_DELETE_KEYS(
      changing("-", VARCHAR.array(), (pairs, keys) -> pairs.keySet().removeAll(known(keys)))
          .alsoNamed("delete")),
  HSTORE_DELETE_PAIRS(
      changing("-", HSTORE, (pairs, other) -> pairs.entrySet().removeAll(other.entrySet()))
          .alsoNamed("delete")),
  /** The pairs of some keys. */
  SLICE(changing("slice", VARCHAR.array(), (pairs, keys) -> pairs.keySet().retainAll(known(keys)))),
  AKEYS(unary("akeys", VARCHAR.array(), pairs -> new ArrayList<>(pairs.keySet()))),
  AVALS(unary("avals", VARCHAR.array(), pairs -> new ArrayList<>(pairs.values()))),
  /** Keys and values in turns. */
  HSTORE_TO_ARRAY(unary("hstore_to_array", VARCHAR.array(), HstoreFunction::inTurns)),
  HSTORE_TO_JSON(unary("hstore_to_json", JSON, HstoreCodec::json)),
  HSTORE_TO_JSONB(unary("hstore_to_jsonb", JSONB, HstoreCodec::json)),
  HSTORE_OF_PAIR(
      Bundle.of(
              scalar("hstore", List.of(VARCHAR, VARCHAR), HSTORE, HstoreFunction::ofPair)
                  .immutable()
                  .calledOnNullInput())
          .nullable()),
  /** Arguments: keys and values in turns, or an array of each. */
  HSTORE_OF_ARRAYS(
      Bundle.of(
              scalar("hstore", VARCHAR.array(), HSTORE, both -> ofArrays(both, both, 2))
                  .immutable(),
              scalar(
                      "hstore",
                      List.of(VARCHAR.array(), VARCHAR.array()),
                      HSTORE,
                      HstoreFunction::ofKeys)
                  .immutable()
                  .calledOnNullInput())
          .nullable());

  private final Bundle bundle;

  HstoreFunction(Bundle bundle) {
    this.bundle = bundle;
  }

  @Override
  public Bundle bundle() {
    return bundle;
  }

  private static <R> Bundle unary(
      String name, SqlType<R> result, FunctionBody.Unary<Map<String, @Nullable String>, R> body) {
    return Bundle.of(scalar(name, HSTORE, result, body).immutable());
  }

  private static <B, R> Bundle binary(
      String name,
      SqlType<B> second,
      SqlType<R> result,
      FunctionBody.Binary<Map<String, @Nullable String>, B, R> body) {
    return Bundle.of(scalar(name, HSTORE, second, result, body).immutable());
  }

  /** A function that returns its first argument after a change. */
  private static <B> Bundle changing(
      String name, SqlType<B> second, BiConsumer<Map<String, @Nullable String>, B> change) {
    return binary(
        name,
        second,
        HSTORE,
        (pairs, argument) -> {
          change.accept(pairs, argument);
          return pairs;
        });
  }

  private static Set<String> known(List<@Nullable String> keys) {
    return keys.stream().filter(Objects::nonNull).collect(Collectors.toSet());
  }

  private static List<@Nullable String> valuesOf(
      Map<String, @Nullable String> pairs, List<@Nullable String> keys) {
    keys.replaceAll(key -> key == null ? null : pairs.get(key));
    return keys;
  }

  private static List<@Nullable String> inTurns(Map<String, @Nullable String> pairs) {
    List<@Nullable String> texts = new ArrayList<>();
    pairs.forEach((key, value) -> {
      texts.add(key);
      texts.add(value);
    });
    return texts;
  }

  private static @Nullable Map<String, @Nullable String> ofPair(Arguments row) {
    if (row.isNull(0)) {
      return null;
    }
    Map<String, @Nullable String> pairs = new HashMap<>();
    pairs.put(row.get(0, VARCHAR), row.getOrNull(1, VARCHAR));
    return pairs;
  }

  /** Without an array of values, all are NULL. */
  private static @Nullable Map<String, @Nullable String> ofKeys(Arguments row) throws SQLException {
    List<@Nullable String> keys = row.getOrNull(0, VARCHAR.array());
    List<@Nullable String> values = row.getOrNull(1, VARCHAR.array());
    return keys == null
        ? null
        : ofArrays(keys, values == null ? Collections.nCopies(keys.size(), null) : values, 1);
  }

  /** Of two equal keys the first counts. */
  private static Map<String, @Nullable String> ofArrays(
      List<@Nullable String> keys, List<@Nullable String> values, int step) throws SQLException {
    if (keys.size() != values.size() || keys.size() % step != 0) {
      throw new SQLException(
          "HSTORE needs as many values as keys", SqlState.ARRAY_ELEMENT_ERROR.code());
    }
    Map<String, @Nullable String> pairs = new HashMap<>();
    for (int i = keys.size() - step; i >= 0; i -= step) {
      String key = keys.get(i);
      if (key == null) {
        throw new SQLException(
            "a key of an HSTORE cannot be NULL", SqlState.NULL_VALUE_NOT_ALLOWED.code());
      }
      pairs.put(key, values.get(i + step - 1));
    }
    return pairs;
  }
}

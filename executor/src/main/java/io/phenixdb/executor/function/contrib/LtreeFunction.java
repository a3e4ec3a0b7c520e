package io.phenixdb.executor.function.contrib;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.JavaFunction.vectorized;
import static io.phenixdb.executor.udf.SqlType.BOOLEAN;
import static io.phenixdb.executor.udf.SqlType.INTEGER;
import static io.phenixdb.executor.udf.SqlType.LTREE;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;

import io.phenixdb.executor.function.registered.Bundle;
import io.phenixdb.executor.function.registered.BundledFunction;
import io.phenixdb.executor.udf.Arguments;
import io.phenixdb.executor.udf.CallContext;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.SqlType;
import io.phenixdb.executor.value.ltree.LabelPath;
import io.phenixdb.executor.value.ltree.LabelQuery;
import io.phenixdb.executor.value.ltree.PathQuery;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Functions and operators of LTREE. A condition on an array holds if it does for any element. */
public enum LtreeFunction implements BundledFunction {
  LTREE_CONTAINS(ofPaths("@>", (path, other, _) -> path.contains(other))),
  LTREE_CONTAINED(ofPaths("<@", (path, other, _) -> other.contains(path))),
  /** The operator {@code ~}. */
  LTQ_REGEX(
      ofQueries("ltq_regex", SqlType.asText("lquery"), PathQuery::new, LtreeFunction::matches)),
  LTREE_MATCHES_ANY(
      ofQueries("?", SqlType.asText("lquery").array(), PathQuery::new, LtreeFunction::matches)
          .alsoNamed("lt_q_regex")),
  /** The operator {@code @}. */
  LTXTQ_EXEC(
      ofQueries(
          "ltxtq_exec",
          SqlType.asText("ltxtquery"),
          LabelQuery::parse,
          (path, query, _) -> query.matches(path))),
  /** The operator {@code ||}. */
  LTREE_ADDLTREE(
      immutable(
          scalar(
              "ltree_addltree",
              LTREE,
              LTREE,
              LTREE,
              (a, b) -> Stream.concat(a.stream(), b.stream()).toList()))),
  NLEVEL(immutable(scalar("nlevel", LTREE, INTEGER, List::size))),
  /** Arguments: path, start, end; from 0. */
  SUBLTREE(
      immutable(
          scalar(
              "subltree",
              List.of(LTREE, INTEGER, INTEGER),
              LTREE,
              row -> part(row.get(0, LTREE), row.get(1, INTEGER), row.get(2, INTEGER))))),
  /** Arguments: path, offset [, length]; negative ones count from the end. */
  SUBPATH(
      immutable(
          scalar("subpath", List.of(LTREE, INTEGER), LTREE, LtreeFunction::subpath),
          scalar("subpath", List.of(LTREE, INTEGER, INTEGER), LTREE, LtreeFunction::subpath))),
  LTREE_INDEX(
      immutable(
          scalar("index", List.of(LTREE, LTREE), INTEGER, LtreeFunction::index),
          scalar("index", List.of(LTREE, LTREE, INTEGER), INTEGER, LtreeFunction::index))),
  /** The longest common proper ancestor. */
  LCA(
      immutable(
              scalar(
                      "lca",
                      List.of(LTREE, LTREE),
                      LTREE,
                      row ->
                          commonAncestor(
                              IntStream.range(0, row.count())
                                  .mapToObj(i -> new LabelPath(row.get(i, LTREE)))
                                  .toList()))
                  .variadic(),
              scalar(
                  "lca",
                  List.of(LTREE.array()),
                  LTREE,
                  row -> commonAncestor(paths(row, true).toList())))
          .nullable()),
  TEXT2LTREE(
      immutable(scalar("text2ltree", VARCHAR, LTREE, text -> LabelPath.parse(text).labels()))),
  LTREE2TEXT(immutable(scalar("ltree2text", LTREE, VARCHAR, labels -> String.join(".", labels))));

  private final Bundle bundle;

  LtreeFunction(Bundle bundle) {
    this.bundle = bundle;
  }

  @Override
  public Bundle bundle() {
    return bundle;
  }

  /** A condition on a path and an element of the right operand. */
  private interface Test<T> {
    boolean holds(LabelPath path, T right, CallContext context);
  }

  private static Bundle immutable(JavaFunction... overloads) {
    return Bundle.of(
        Stream.of(overloads).map(JavaFunction::immutable).toArray(JavaFunction[]::new));
  }

  private static Bundle ofPaths(String name, Test<LabelPath> test) {
    Function<List<String>, List<LabelPath>> one = labels -> List.of(new LabelPath(labels));
    return immutable(
        anyPair(name, false, LTREE, one, test),
        anyPair(name, true, LTREE, one, test),
        anyPair(name, false, LTREE.array(), array -> elements(array, LabelPath::new), test));
  }

  /** The right operand is the text of a query, or an array of such. */
  private static <R, T> Bundle ofQueries(
      String name, SqlType<R> right, Function<String, T> parse, Test<T> test) {
    Function<R, List<T>> queries =
        value ->
            elements(
                value instanceof List<?> array ? array : List.of(value),
                text -> parse.apply((String) text));
    return immutable(
        anyPair(name, false, right, queries, test), anyPair(name, true, right, queries, test));
  }

  /** The right operand is mostly a constant, so it is decoded only where it changes. */
  private static <R, T> JavaFunction anyPair(
      String name, boolean ofArray, SqlType<R> right, Function<R, List<T>> decode, Test<T> test) {
    return vectorized(
        name,
        List.of(ofArray ? LTREE.array() : LTREE, right),
        BOOLEAN,
        (in, out) -> {
          R previous = null;
          List<T> decoded = List.of();
          for (int row = 0; row < in.size(); row++) {
            in.checkCancelled();
            R value = in.row(row).get(1, right);
            List<T> others = value.equals(previous) ? decoded : decode.apply(value);
            previous = value;
            decoded = others;
            out.set(
                row,
                paths(in.row(row), ofArray)
                    .anyMatch(
                        path -> others.stream().anyMatch(other -> test.holds(path, other, in))));
          }
        });
  }

  private static boolean matches(LabelPath path, PathQuery query, CallContext context) {
    return query.matches(path, context::checkCancelled);
  }

  /** The first argument, or its elements. */
  private static Stream<LabelPath> paths(Arguments row, boolean ofArray) {
    return ofArray
        ? row.get(0, LTREE.array()).stream().map(labels -> new LabelPath(element(labels)))
        : Stream.of(new LabelPath(row.get(0, LTREE)));
  }

  private static <E, T> List<T> elements(List<? extends @Nullable E> array, Function<E, T> decode) {
    List<T> decoded = new ArrayList<>();
    for (E each : array) {
      decoded.add(decode.apply(element(each)));
    }
    return decoded;
  }

  private static <E> E element(@Nullable E value) {
    if (value == null) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "the array must not contain NULL");
    }
    return value;
  }

  private static List<String> subpath(Arguments row) throws SQLException {
    List<String> path = row.get(0, LTREE);
    long offset = row.get(1, INTEGER);
    long start = offset < 0 ? path.size() + offset : offset;
    long length = row.count() > 2 ? row.get(2, INTEGER) : path.size();
    return part(path, start, (length < 0 ? path.size() : start) + length);
  }

  private static List<String> part(List<String> path, long start, long end) throws SQLException {
    if (start < 0 || start >= path.size() || start > end) {
      throw new SQLException(
          "invalid positions " + start + " and " + end + " in a path of " + path.size() + " labels",
          SqlState.INVALID_ARGUMENT.code());
    }
    return path.subList((int) start, (int) Math.min(end, path.size()));
  }

  private static int index(Arguments row) {
    List<String> labels = row.get(0, LTREE);
    List<String> wanted = row.get(1, LTREE);
    long offset = row.count() > 2 ? row.get(2, INTEGER) : 0;
    int start = Math.clamp(offset < 0 ? labels.size() + offset : offset, 0, labels.size());
    int found = Collections.indexOfSubList(labels.subList(start, labels.size()), wanted);
    return found < 0 || wanted.isEmpty() ? -1 : start + found;
  }

  private static @Nullable List<String> commonAncestor(List<LabelPath> paths) {
    int length =
        paths.stream()
            .mapToInt(path -> Math.min(path.size() - 1, path.commonPrefix(paths.getFirst())))
            .min()
            .orElse(-1);
    return length < 0 ? null : paths.getFirst().labels().subList(0, length);
  }
}

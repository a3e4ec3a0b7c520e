package io.phenixdb.executor.function.contrib;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.LQUERY;
import static io.phenixdb.storage.column.type.DataType.LTREE;
import static io.phenixdb.storage.column.type.DataType.LTXTQUERY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.array;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.ltree.LabelPath;
import io.phenixdb.executor.value.ltree.LabelQuery;
import io.phenixdb.executor.value.ltree.PathQuery;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Functions and operators of LTREE. A condition on an array holds if it does for any element. */
public enum LtreeFunction implements ComputedFunction {
  LTREE_CONTAINS(condition(LTREE).or(takes(LTREE, array(LTREE)).gives(BOOLEAN)).named("@>")),
  LTREE_CONTAINED(condition(LTREE).or(takes(LTREE, array(LTREE)).gives(BOOLEAN)).named("<@")),
  /** The operator {@code ~}. */
  LTQ_REGEX(condition(LQUERY)),
  LTREE_MATCHES_ANY(condition(array(LQUERY)).named("?", "LT_Q_REGEX")),
  /** The operator {@code @}. */
  LTXTQ_EXEC(condition(LTXTQUERY)),
  /** The operator {@code ||}. */
  LTREE_ADDLTREE(takes(LTREE, LTREE).gives(LTREE)),
  NLEVEL(takes(LTREE).gives(INTEGER)),
  /** Arguments: path, start, end; from 0. */
  SUBLTREE(takes(LTREE, INTEGER, INTEGER).gives(LTREE)),
  /** Arguments: path, offset [, length]; negative ones count from the end. */
  SUBPATH(takes(LTREE, INTEGER, INTEGER).requiring(2).gives(LTREE)),
  LTREE_INDEX(takes(LTREE, LTREE, INTEGER).requiring(2).gives(INTEGER).named("INDEX")),
  /** The longest common proper ancestor. */
  LCA(
      takes(LTREE, LTREE, LTREE)
          .repeating()
          .gives(LTREE)
          .or(takes(array(LTREE)).gives(LTREE))
          .nullable()),
  TEXT2LTREE(takes(VARCHAR).gives(LTREE)),
  LTREE2TEXT(takes(LTREE).gives(VARCHAR));

  private final Declaration declaration;

  LtreeFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  private static Declaration condition(DataType right) {
    return takes(LTREE, right).gives(BOOLEAN).or(takes(array(LTREE), right).gives(BOOLEAN));
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return args -> boxed(args.context()).appending().open(args);
  }

  /** The function for one batch. */
  private BoxedFunction boxed(EvaluationContext context) {
    return switch (this) {
      case LTREE_CONTAINS -> anyPair(LabelPath::decode, LabelPath::contains);
      case LTREE_CONTAINED -> anyPair(LabelPath::decode, (path, other) -> other.contains(path));
      case LTQ_REGEX, LTREE_MATCHES_ANY ->
          anyPair(
              value -> new PathQuery(text(value)),
              (path, query) -> query.matches(path, context::checkCancelled));
      case LTXTQ_EXEC ->
          anyPair(value -> LabelQuery.parse(text(value)), (path, query) -> query.matches(path));
      case LTREE_ADDLTREE ->
          (args, row) ->
              new LabelPath(
                      paths(args, row).stream().flatMap(path -> path.labels().stream()).toList())
                  .encode();
      case NLEVEL -> (args, row) -> path(args, row).size();
      case SUBLTREE ->
          (args, row) -> part(path(args, row), args.longAt(1, row), args.longAt(2, row));
      case SUBPATH -> LtreeFunction::subpath;
      case LTREE_INDEX -> LtreeFunction::index;
      case LCA -> (args, row) -> commonAncestor(paths(args, row));
      case TEXT2LTREE -> (args, row) -> LabelPath.parse(args.string(0, row)).encode();
      case LTREE2TEXT -> (args, row) -> path(args, row).toString();
    };
  }

  private static String text(byte[] query) {
    return new String(ExtendedValues.key(query), StandardCharsets.UTF_8);
  }

  private static LabelPath path(Arguments args, int row) {
    return LabelPath.decode(args.value(0, row));
  }

  private static List<LabelPath> paths(Arguments args, int row) {
    return IntStream.range(0, args.count())
        .boxed()
        .flatMap(i -> values(args.boxed(i, row)))
        .map(LabelPath::decode)
        .toList();
  }

  /** A value, or the elements of an array. */
  private static Stream<byte[]> values(@Nullable Object value) {
    if (value == null) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "the array must not contain NULL");
    }
    return value instanceof Object[] array
        ? Arrays.stream(array).flatMap(LtreeFunction::values)
        : Stream.of((byte[]) value);
  }

  private static <T> BoxedFunction anyPair(
      Function<byte[], T> decode, BiPredicate<LabelPath, T> test) {
    List<T> right = new ArrayList<>();
    return (args, row) -> {
      if (right.isEmpty() || !args.constant(1)) {
        right.clear();
        values(args.boxed(1, row)).map(decode).forEach(right::add);
      }
      return values(args.boxed(0, row))
          .map(LabelPath::decode)
          .anyMatch(path -> right.stream().anyMatch(other -> test.test(path, other)));
    };
  }

  private static byte[] subpath(Arguments args, int row) {
    LabelPath path = path(args, row);
    long offset = args.longAt(1, row);
    long start = offset < 0 ? path.size() + offset : offset;
    long length = args.count() > 2 ? args.longAt(2, row) : path.size();
    return part(path, start, (length < 0 ? path.size() : start) + length);
  }

  private static byte[] part(LabelPath path, long start, long end) {
    if (start < 0 || start >= path.size() || start > end) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "invalid positions "
              + start
              + " and "
              + end
              + " in a path of "
              + path.size()
              + " labels");
    }
    return new LabelPath(path.labels().subList((int) start, (int) Math.min(end, path.size())))
        .encode();
  }

  private static int index(Arguments args, int row) {
    List<String> labels = path(args, row).labels();
    List<String> wanted = LabelPath.decode(args.value(1, row)).labels();
    long offset = args.count() > 2 ? args.longAt(2, row) : 0;
    int start = Math.clamp(offset < 0 ? labels.size() + offset : offset, 0, labels.size());
    int found = Collections.indexOfSubList(labels.subList(start, labels.size()), wanted);
    return found < 0 || wanted.isEmpty() ? -1 : start + found;
  }

  private static byte @Nullable [] commonAncestor(List<LabelPath> paths) {
    int length =
        paths.stream()
            .mapToInt(path -> Math.min(path.size() - 1, path.commonPrefix(paths.getFirst())))
            .min()
            .orElse(-1);
    return length < 0 ? null : part(paths.getFirst(), 0, length);
  }
}

package io.phenixdb.executor.function.contrib;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.LTREE;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.ltree.LabelPath;
import io.phenixdb.executor.value.ltree.LabelQuery;
import io.phenixdb.executor.value.ltree.PathQuery;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Functions and operators of LTREE. A condition on an array holds if it does for any element. */
public enum LtreeFunction implements ComputedFunction {
  LTREE_CONTAINS(condition(LTREE).or(takes(LTREE, array(LTREE)).gives(BOOLEAN)).named("@>")),
  LTREE_CONTAINED(condition(LTREE).or(takes(LTREE, array(LTREE)).gives(BOOLEAN)).named("<@")),
  /** The operator {@code ~}. */
  LTQ_REGEX(condition(DataType.of(ExtendedKind.LQUERY))),
  LTREE_MATCHES_ANY(condition(array(DataType.of(ExtendedKind.LQUERY))).named("?", "LT_Q_REGEX")),
  /** The operator {@code @}. */
  LTXTQ_EXEC(condition(DataType.of(ExtendedKind.LTXTQUERY))),
  /** The operator {@code ||}. */
  LTREE_ADDLTREE(takes(LTREE, LTREE).gives(LTREE)),
  NLEVEL(takes(LTREE).gives(INTEGER)),
  /** Arguments: path, start, end; from 0. */
  SUBLTREE(takes(LTREE, INTEGER, INTEGER).gives(LTREE)),
  /** Arguments: path, offset [, length]; negative ones count from the end. */
  SUBPATH(takes(LTREE, INTEGER, INTEGER).requiring(2).gives(LTREE)),
  LTREE_INDEX(takes(LTREE, LTREE, INTEGER).requiring(2).gives(INTEGER).named("INDEX")),
  /** The longest common proper ancestor. */
  LCA(takes(LTREE, LTREE).repeating().gives(LTREE).or(takes(array(LTREE)).gives(LTREE)).nullable()),
  TEXT2LTREE(takes(VARCHAR).gives(LTREE)),
  LTREE2TEXT(takes(LTREE).gives(VARCHAR));

  private final Declaration declaration;

  LtreeFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  /** Reads the key of a value between two positions. */
  private interface Decoder<T> {
    T decode(byte[] bytes, int start, int end);
  }

  private static Declaration condition(DataType right) {
    return takes(LTREE, right).gives(BOOLEAN).or(takes(array(LTREE), right).gives(BOOLEAN));
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public boolean mayUseTimeZone() {
    return false;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return switch (this) {
      case LTREE_CONTAINS -> args -> anyPair(args, LabelPath::decode, LabelPath::contains);
      case LTREE_CONTAINED ->
          args -> anyPair(args, LabelPath::decode, (path, other) -> other.contains(path));
      case LTQ_REGEX, LTREE_MATCHES_ANY ->
          args ->
              anyPair(
                  args,
                  queries(PathQuery::new),
                  (path, query) -> query.matches(path, args.context()::checkCancelled));
      case LTXTQ_EXEC ->
          args -> anyPair(args, queries(LabelQuery::parse), (path, query) -> query.matches(path));
      case LTREE_ADDLTREE ->
          boxed((args, row) -> path(args, 0, row).followedBy(path(args, 1, row)).encode());
      case NLEVEL -> args -> (row, out) -> out.appendLong(path(args, 0, row).size());
      case SUBLTREE ->
          boxed((args, row) -> part(path(args, 0, row), args.longAt(1, row), args.longAt(2, row)));
      case SUBPATH -> boxed(LtreeFunction::subpath);
      case LTREE_INDEX -> args -> (row, out) -> out.appendLong(index(args, row));
      case LCA -> boxed(LtreeFunction::commonAncestor);
      case TEXT2LTREE -> boxed((args, row) -> LabelPath.parse(args.string(0, row)).encode());
      case LTREE2TEXT -> args -> (row, out) -> out.appendString(path(args, 0, row).toString());
    };
  }

  private static RowFunction.Factory boxed(BoxedFunction function) {
    return function.appending();
  }

  private static LabelPath path(Arguments args, int argument, int row) {
    return LabelPath.decode(
        args.bytes(argument), args.start(argument, row), args.end(argument, row));
  }

  /** Parses each distinct query of a batch once. */
  private static <T> Decoder<T> queries(Function<String, T> parse) {
    Map<String, T> parsed = new HashMap<>();
    return (bytes, start, end) ->
        parsed.computeIfAbsent(
            new String(bytes, start, end - start, StandardCharsets.UTF_8), parse);
  }

  private static <T> RowFunction anyPair(
      Arguments args, Decoder<T> right, BiPredicate<LabelPath, T> test) {
    return (row, out) -> {
      List<T> others = values(args, 1, row, right);
      boolean found = false;
      for (LabelPath path : values(args, 0, row, LabelPath::decode)) {
        for (int i = 0; i < others.size() && !found; i++) {
          found = test.test(path, others.get(i));
        }
        if (others.size() > 1) {
          args.context().checkCancelled();
        }
      }
      out.appendLong(found ? 1 : 0);
    };
  }

  /** An argument, or its elements if it is an array; 22004 for an element that is NULL. */
  private static <T> List<T> values(Arguments args, int argument, int row, Decoder<T> decoder) {
    if (!(args.column(argument) instanceof ArrayColumn arrays)) {
      return List.of(
          decoder.decode(args.bytes(argument), args.start(argument, row), args.end(argument, row)));
    }
    BytesColumn elements = (BytesColumn) arrays.elements();
    int position = args.position(argument, row);
    List<T> values = new ArrayList<>();
    for (int i = arrays.offsets()[position]; i < arrays.offsets()[position + 1]; i++) {
      if (elements.isNull(i)) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "the array must not contain NULL");
      }
      values.add(decoder.decode(elements.bytes(), elements.start(i), elements.keyEnd(i)));
    }
    return values;
  }

  private static byte[] subpath(Arguments args, int row) {
    LabelPath path = path(args, 0, row);
    int size = path.size();
    long offset = args.intAt(1, row);
    long start = offset < 0 ? size + offset : offset;
    long length = args.count() > 2 ? args.intAt(2, row) : size;
    return part(path, start, (length < 0 ? size : start) + length);
  }

  private static byte[] part(LabelPath path, long start, long end) {
    int size = path.size();
    if (start < 0 || start >= size || start > end) {
      throw Errors.invalidArgument(
          "invalid positions " + start + " and " + end + " in a path of " + size + " labels");
    }
    return path.part((int) start, (int) Math.min(end, size)).encode();
  }

  private static int index(Arguments args, int row) {
    LabelPath path = path(args, 0, row);
    int offset = args.count() > 2 ? args.intAt(2, row) : 0;
    return path.indexOf(path(args, 1, row), offset < 0 ? path.size() + offset : offset);
  }

  private static byte @Nullable [] commonAncestor(Arguments args, int row) {
    LabelPath first = null;
    int length = Integer.MAX_VALUE;
    for (int argument = 0; argument < args.count(); argument++) {
      for (LabelPath path : values(args, argument, row, LabelPath::decode)) {
        first = first == null ? path : first;
        length = Math.min(length, Math.min(path.size() - 1, path.commonPrefix(first)));
      }
    }
    return first == null || length < 0 ? null : first.part(0, length).encode();
  }
}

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
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.Hstore;
import io.phenixdb.executor.value.codec.Hstore.Pair;
import io.phenixdb.executor.value.codec.Hstore.Text;
import io.phenixdb.executor.value.codec.HstoreCodec;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Functions and operators of HSTORE. */
public enum HstoreFunction implements ComputedFunction {
  HSTORE_VALUE(takes(HSTORE, VARCHAR).gives(VARCHAR).named("->").nullable()),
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
  HSTORE_OF_PAIR(takes(VARCHAR, VARCHAR).gives(HSTORE).named("HSTORE").seesNulls().nullable()),
  /** Arguments: keys and values in turns, or an array of each. */
  HSTORE_OF_ARRAYS(
      takes(TEXTS)
          .gives(HSTORE)
          .or(takes(TEXTS, TEXTS).gives(HSTORE))
          .named("HSTORE")
          .seesNulls()
          .nullable());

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
    return switch (this) {
      case HSTORE_VALUE ->
          args -> (row, out) -> append(at(args, 0, row).get(text(args, 1, row)), out);
      case HSTORE_VALUES -> HstoreFunction::valuesOf;
      case HSTORE_CONCAT -> boxed(HstoreFunction::joined);
      case HSTORE_HAS_KEY ->
          boxed((args, row) -> at(args, 0, row).indexOf(text(args, 1, row)) >= 0);
      case HSTORE_HAS_ALL -> boxed((args, row) -> !hasKey(args, row, false));
      case HSTORE_HAS_ANY -> boxed((args, row) -> hasKey(args, row, true));
      case DEFINED -> boxed((args, row) -> at(args, 0, row).get(text(args, 1, row)) != null);
      case HSTORE_CONTAINS -> boxed((args, row) -> contains(at(args, 0, row), at(args, 1, row)));
      case HSTORE_CONTAINED -> boxed((args, row) -> contains(at(args, 1, row), at(args, 0, row)));
      case HSTORE_DELETE_KEY, HSTORE_DELETE_KEYS -> boxed((args, row) -> byKeys(args, row, false));
      case HSTORE_DELETE_PAIRS -> boxed(HstoreFunction::withoutPairs);
      case SLICE -> boxed((args, row) -> byKeys(args, row, true));
      case AKEYS -> args -> parts(args, true, false);
      case AVALS -> args -> parts(args, false, true);
      case HSTORE_TO_ARRAY -> args -> parts(args, true, true);
      case HSTORE_TO_JSON -> boxed(HstoreFunction::json);
      case HSTORE_TO_JSONB ->
          boxed((args, row) -> CastText.parse(json(args, row), type, ZoneOffset.UTC));
      case HSTORE_OF_PAIR -> boxed(HstoreFunction::ofPair);
      case HSTORE_OF_ARRAYS -> boxed(HstoreFunction::ofArrays);
    };
  }

  private static RowFunction.Factory boxed(BoxedFunction function) {
    return function.appending();
  }

  private static Hstore at(Arguments args, int argument, int row) {
    return Hstore.decode(
        args.bytes(argument), args.start(argument, row), args.valueEnd(argument, row));
  }

  private static Text text(Arguments args, int argument, int row) {
    int start = args.start(argument, row);
    return new Text(args.bytes(argument), start, args.end(argument, row) - start);
  }

  /** The elements of an array, or one text. */
  private static @Nullable Text[] texts(Arguments args, int argument, int row) {
    if (!(args.column(argument) instanceof ArrayColumn arrays)) {
      return new Text[] {text(args, argument, row)};
    }
    int first = arrays.offsets()[args.position(argument, row)];
    @Nullable Text[] texts = new Text[arrays.offsets()[args.position(argument, row) + 1] - first];
    for (int i = 0; i < texts.length; i++) {
      if (!arrays.elements().isNull(first + i) && arrays.elements() instanceof BytesColumn all) {
        texts[i] = new Text(all.bytes(), all.start(first + i), all.length(first + i));
      }
    }
    return texts;
  }

  private static void append(@Nullable Text text, ColumnBuilder out) {
    if (text == null) {
      out.appendNull();
    } else {
      out.appendBytes(text.bytes(), text.start(), text.length());
    }
  }

  private static RowFunction valuesOf(Arguments args) {
    return (row, out) -> {
      Hstore all = at(args, 0, row);
      for (Text key : texts(args, 1, row)) {
        append(all.get(key), out.elements());
      }
      out.endArray();
    };
  }

  private static RowFunction parts(Arguments args, boolean keys, boolean values) {
    return (row, out) -> {
      for (Pair pair : at(args, 0, row).pairs()) {
        if (keys) {
          append(pair.name(), out.elements());
        }
        if (values) {
          append(pair.value(), out.elements());
        }
      }
      out.endArray();
    };
  }

  private static String json(Arguments args, int row) {
    return HstoreCodec.json(HstoreCodec.pairs(args.value(0, row)));
  }

  private static byte[] joined(Arguments args, int row) {
    List<Pair> pairs = new ArrayList<>(at(args, 1, row).pairs());
    pairs.addAll(at(args, 0, row).pairs());
    return Hstore.of(pairs).encode();
  }

  /** Whether one of the keys that are not NULL is present, or whether one is missing. */
  private static boolean hasKey(Arguments args, int row, boolean present) {
    Hstore all = at(args, 0, row);
    for (Text key : texts(args, 1, row)) {
      if (key != null && (all.indexOf(key) >= 0) == present) {
        return true;
      }
    }
    return false;
  }

  private static boolean contains(Hstore all, Hstore part) {
    for (Pair pair : part.pairs()) {
      if (!all.contains(pair)) {
        return false;
      }
    }
    return true;
  }

  /** The pairs whose keys the second argument names, or the other ones. */
  private static byte[] byKeys(Arguments args, int row, boolean keepsNamed) {
    Hstore all = at(args, 0, row);
    boolean[] named = new boolean[all.pairs().size()];
    for (Text key : texts(args, 1, row)) {
      int index = all.indexOf(key);
      if (index >= 0) {
        named[index] = true;
      }
    }
    List<Pair> kept = new ArrayList<>(named.length);
    for (int i = 0; i < named.length; i++) {
      if (named[i] == keepsNamed) {
        kept.add(all.pairs().get(i));
      }
    }
    return new Hstore(kept).encode();
  }

  private static byte[] withoutPairs(Arguments args, int row) {
    Hstore removed = at(args, 1, row);
    List<Pair> kept = new ArrayList<>();
    for (Pair pair : at(args, 0, row).pairs()) {
      if (!removed.contains(pair)) {
        kept.add(pair);
      }
    }
    return new Hstore(kept).encode();
  }

  private static byte @Nullable [] ofPair(Arguments args, int row) {
    if (args.isNull(0, row)) {
      return null;
    }
    Text value = args.isNull(1, row) ? null : text(args, 1, row);
    return new Hstore(List.of(new Pair(text(args, 0, row), value))).encode();
  }

  /** If the array of values is NULL, all values are. */
  private static byte @Nullable [] ofArrays(Arguments args, int row) {
    if (args.isNull(0, row)) {
      return null;
    }
    int step = args.count() == 1 ? 2 : 1;
    @Nullable Text[] keys = texts(args, 0, row);
    @Nullable Text[] values =
        step == 2 ? keys : args.isNull(1, row) ? new Text[keys.length] : texts(args, 1, row);
    if (keys.length != values.length || keys.length % step != 0) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR, "HSTORE needs as many values as keys");
    }
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < keys.length; i += step) {
      if (!(keys[i] instanceof Text key)) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "a key of an HSTORE cannot be NULL");
      }
      pairs.add(new Pair(key, values[i + step - 1]));
    }
    return Hstore.of(pairs).encode();
  }
}

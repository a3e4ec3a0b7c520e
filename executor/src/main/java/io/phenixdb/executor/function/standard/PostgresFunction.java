package io.phenixdb.executor.function.standard;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.REAL;
import static io.phenixdb.storage.column.type.DataType.SMALLINT;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsRewrite;
import io.phenixdb.storage.index.text.WordList;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Functions of PostgreSQL that belong to no larger subject. */
public enum PostgresFunction implements ComputedFunction {
  /** These give the bytes of a number, most significant first. */
  INT2SEND(takes(SMALLINT).gives(VARBINARY)),
  INT4SEND(takes(INTEGER).gives(VARBINARY)),
  INT8SEND(takes(BIGINT).gives(VARBINARY)),
  FLOAT4SEND(takes(REAL).gives(VARBINARY)),
  FLOAT8SEND(takes(DOUBLE).gives(VARBINARY)),
  /** The bytes of a value before compression. */
  PG_COLUMN_SIZE(takes(ANY).gives(INTEGER)),
  HASHTEXT(takes(VARCHAR).gives(INTEGER)),
  /** Arguments: text, seed. */
  HASHTEXTEXTENDED(takes(VARCHAR, BIGINT).gives(BIGINT)),
  /** The cast of up to eight bytes to an integer, most significant first. */
  INTEGER_OF_BYTES(takes(VARBINARY, INTEGER).gives(BIGINT).named("$INTEGER_OF_BYTES").hidden()),
  /** The {@code xmin} of a row id: a number in the range of transaction IDs. */
  ROW_VERSION(takes(BIGINT).gives(BIGINT).named("$ROW_VERSION").hidden()),
  /** Arguments: a dictionary such as english_stem, a word. Empty for a stop word. */
  TS_LEXIZE(takes(VARCHAR, VARCHAR).gives(TEXTS)),
  /** Arguments: a text query, a part of it, what replaces that. */
  TS_REWRITE(takes(DataType.TSQUERY, DataType.TSQUERY, DataType.TSQUERY).gives(DataType.TSQUERY)),
  /** Arguments: the number of a row from 1, OFFSET, LIMIT. */
  WITHIN_LIMIT(
      takes(BIGINT, BIGINT, BIGINT)
          .gives(DataType.BOOLEAN)
          .seesNulls()
          .named("$WITHIN_LIMIT")
          .hidden()),
  /** The texts of the elements of an array of {@code int2vector} or {@code oidvector}. */
  VECTOR_TEXTS(takes(ANY).gives(TEXTS).named("$VECTOR_TEXTS").hidden()),
  /** A cast to {@code "char"}: the first byte, in octal beyond ASCII. */
  FIRST_BYTE(takes(VARCHAR).gives(VARCHAR).named("$FIRST_BYTE").hidden()),
  /**
   * Arguments: a type such as {@code regclass}, a name. The name, which a cast to a number looks
   * up.
   */
  NAME_OF_OBJECT(
      takes(VARCHAR, VARCHAR).gives(VARCHAR).named(ReferenceSqlType.NAME_FUNCTION).hidden());

  private static final String STEMMER_SUFFIX = "_stem";
  private static final long FIRST_XID = 3;

  /** A prime far from a power of two, so that ids that differ in their high bits stay far apart. */
  private static final long XID_MODULUS = 2_654_435_761L;

  private final Declaration declaration;

  PostgresFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        switch (this) {
          case INT2SEND -> (args, row) -> bigEndian(args.longAt(0, row), Short.BYTES);
          case INT4SEND -> (args, row) -> bigEndian(args.longAt(0, row), Integer.BYTES);
          case INT8SEND -> (args, row) -> bigEndian(args.longAt(0, row), Long.BYTES);
          case FLOAT4SEND ->
              (args, row) ->
                  bigEndian(Float.floatToIntBits((float) args.doubleAt(0, row)), Float.BYTES);
          case FLOAT8SEND ->
              (args, row) ->
                  bigEndian(Double.doubleToLongBits(args.doubleAt(0, row)), Double.BYTES);
          case PG_COLUMN_SIZE -> (args, row) -> size(args.type(0), args.boxed(0, row));
          case HASHTEXT -> (args, row) -> (int) hash(args.string(0, row), 0);
          case HASHTEXTEXTENDED -> (args, row) -> hash(args.string(0, row), args.longAt(1, row));
          case INTEGER_OF_BYTES -> (args, row) -> integer(args.value(0, row), args.intAt(1, row));
          case ROW_VERSION ->
              (args, row) -> FIRST_XID + Math.floorMod(args.longAt(0, row), XID_MODULUS);
          case WITHIN_LIMIT -> PostgresFunction::isWithinLimit;
          case VECTOR_TEXTS -> PostgresFunction::vectorTexts;
          case FIRST_BYTE -> (args, row) -> firstByte(args.string(0, row));
          case NAME_OF_OBJECT -> (args, row) -> args.string(1, row);
          case TS_REWRITE ->
              (args, row) ->
                  new TsRewrite(
                          args.prepared(1, row, TsQueries::read),
                          args.prepared(2, row, TsQueries::read))
                      .apply(args.prepared(0, row, TsQueries::read))
                      .text();
          case TS_LEXIZE ->
              (args, row) ->
                  WordList.of(
                          args.prepared(0, row, PostgresFunction::dictionary), args.string(1, row))
                      .words();
        };
    return function.appending();
  }

  private static int size(DataType type, @Nullable Object value) {
    if (value != null
        && PostgresType.of(type) instanceof PostgresType fixed
        && fixed.lengthBytes() > 0) {
      return fixed.lengthBytes();
    }
    return switch (value) {
      case null -> 0;
      case byte[] bytes -> bytes.length;
      case float[] vector -> Float.BYTES * vector.length;
      case Object[] elements ->
          Arrays.stream(elements)
              .mapToInt(element -> size(Objects.requireNonNull(type.component()), element))
              .sum();
      default -> Long.BYTES;
    };
  }

  private static long hash(String text, long seed) {
    return Lookup3.hash(text.getBytes(StandardCharsets.UTF_8), seed);
  }

  private static byte[] bigEndian(long bits, int length) {
    byte[] all = ByteBuffer.allocate(Long.BYTES).putLong(bits).array();
    return Arrays.copyOfRange(all, Long.BYTES - length, Long.BYTES);
  }

  /** Bytes that fill the type are in two's complement. */
  private static long integer(byte[] bytes, int width) {
    if (bytes.length > width) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          bytes.length + " bytes are too many for an integer of " + width);
    }
    return (bytes.length == width ? new BigInteger(bytes) : new BigInteger(1, bytes)).longValue();
  }

  private static TextAnalyzer dictionary(String dictionary) {
    int end =
        dictionary.length() - (dictionary.endsWith(STEMMER_SUFFIX) ? STEMMER_SUFFIX.length() : 0);
    return TextLanguage.of(dictionary.substring(0, end)).analyzer();
  }

  private static String firstByte(String text) {
    int value =
        text.startsWith("\\") && text.matches(".[0-3][0-7]{2}")
            ? Integer.parseInt(text.substring(1), 8)
            : text.isEmpty() ? 0 : Byte.toUnsignedInt(text.getBytes(StandardCharsets.UTF_8)[0]);
    return value > Byte.MAX_VALUE
        ? "\\" + Integer.toOctalString(value)
        : value == 0 ? "" : Character.toString(value);
  }

  private static boolean isWithinLimit(Arguments args, int row) {
    long offset = args.isNull(1, row) ? 0 : args.longAt(1, row);
    long limit = args.isNull(2, row) ? Long.MAX_VALUE : args.longAt(2, row);
    if (offset < 0 || limit < 0) {
      throw Errors.invalidArgument("LIMIT and OFFSET must not be negative");
    }
    long number = args.longAt(0, row);
    return number > offset && number - offset <= limit;
  }

  private static List<@Nullable String> vectorTexts(Arguments args, int row) {
    ArrayColumn arrays = args.arrays(0);
    ArrayColumn vectors = (ArrayColumn) arrays.elements();
    LongColumn numbers = (LongColumn) vectors.elements();
    int array = args.position(0, row);
    List<@Nullable String> texts = new ArrayList<>();
    for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
      texts.add(
          vectors.isNull(i)
              ? null
              : IntStream.range(vectors.offsets()[i], vectors.offsets()[i + 1])
                  .mapToObj(at -> Long.toString(numbers.get(at)))
                  .collect(Collectors.joining(" ")));
    }
    return texts;
  }
}

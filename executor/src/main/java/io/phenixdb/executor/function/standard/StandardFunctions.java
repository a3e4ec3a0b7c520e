package io.phenixdb.executor.function.standard;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.contrib.Cryptography;
import io.phenixdb.executor.function.datetime.Truncation;
import io.phenixdb.executor.function.json.JsonClauses;
import io.phenixdb.executor.function.json.JsonDocuments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.planner.catalog.builtin.StandardFunction;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigInteger;
import java.time.LocalDateTime;
import java.time.format.TextStyle;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The computations of {@link StandardFunction}. */
public final class StandardFunctions {
  /** The Soundex digits of A to Z: 0 separates equal digits, and a hyphen does not. */
  private static final String SOUNDEX_DIGITS = "0123012-02245501262301-202";

  private StandardFunctions() {}

  /** The computation of a function whose result has a type. */
  public static BoxedFunction of(StandardFunction function, DataType type) {
    return switch (function) {
      case SOUNDEX -> (args, row) -> soundex(args.string(0, row));
      case DIFFERENCE ->
          (args, row) -> agreement(soundex(args.string(0, row)), soundex(args.string(1, row)));
      case SHA1, SHA1_OF_BYTES ->
          (args, row) -> HexFormat.of().formatHex(Cryptography.digest("sha1", args.value(0, row)));
      case BITCOUNT -> (args, row) -> Long.bitCount(args.longAt(0, row));
      case BITCOUNT_OF_BYTES -> (args, row) -> new BigInteger(1, args.value(0, row)).bitCount();
      case SPACE -> (args, row) -> spaces(args.intAt(0, row));
      case CURRENT_PATH -> (_, _) -> "";
      case COTH -> (args, row) -> 1 / Math.tanh(args.doubleAt(0, row));
      case CSC -> (args, row) -> 1 / Math.sin(args.doubleAt(0, row));
      case CSCH -> (args, row) -> 1 / Math.sinh(args.doubleAt(0, row));
      case SEC -> (args, row) -> 1 / Math.cos(args.doubleAt(0, row));
      case SECH -> (args, row) -> 1 / Math.cosh(args.doubleAt(0, row));
      case RAND -> random(0);
      case RAND_INTEGER -> random(1);
      case DAYNAME ->
          (args, row) ->
              moment(args, row).getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
      case MONTHNAME ->
          (args, row) ->
              moment(args, row).getMonth().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
      case DATE_CEIL -> Truncation::ceiling;
      case IS_JSON -> JsonDocuments::isJson;
      case JSON_VALUE_CLAUSES -> (args, row) -> JsonClauses.value(args, row, type);
      case JSON_QUERY_CLAUSES -> JsonClauses::query;
      case JSON_EXISTS_CLAUSES -> JsonClauses::exists;
      case JSON_DEPTH -> JsonDocuments::depth;
      case JSON_LENGTH -> JsonDocuments::length;
      case JSON_TYPE -> JsonDocuments::type;
      case JSON_STORAGE_SIZE -> JsonDocuments::storageSize;
      case JSON_INDENTED -> JsonDocuments::indented;
      case JSON_WITHOUT -> JsonDocuments::without;
    };
  }

  private static String soundex(String text) {
    char[] code = {'0', '0', '0', '0'};
    int length = 0;
    char last = '0';
    for (int i = 0; i < text.length() && length < code.length; i++) {
      char letter = Character.toUpperCase(text.charAt(i));
      if (letter >= 'A' && letter <= 'Z') {
        char digit = SOUNDEX_DIGITS.charAt(letter - 'A');
        if (length == 0) {
          code[length++] = letter;
        } else if (digit > '0' && digit != last) {
          code[length++] = digit;
        }
        last = digit == '-' ? last : digit;
      }
    }
    return length == 0 ? "" : new String(code);
  }

  private static long agreement(String left, String right) {
    // Texts without letters have no code, and agree in all four places.
    return left.equals(right)
        ? 4
        : IntStream.range(0, Math.min(left.length(), right.length()))
            .filter(i -> left.charAt(i) == right.charAt(i))
            .count();
  }

  private static String spaces(int count) {
    HeapLimits.requireFew(count, "blanks");
    return " ".repeat(Math.max(0, count));
  }

  private static LocalDateTime moment(Arguments args, int row) {
    return DateTimes.local(DateTimes.finite(args.longAt(0, row)));
  }

  /** A call whose arguments are a seed, which may be missing, and this many bounds. */
  private static BoxedFunction random(int bounds) {
    AtomicReference<@Nullable Random> seeded = new AtomicReference<>();
    return (args, row) -> {
      Random random = ThreadLocalRandom.current();
      if (args.count() > bounds) {
        int seed = args.intAt(0, row);
        seeded.compareAndSet(null, new Random(bounds == 0 ? seed ^ (seed << 16) : seed));
        random = Objects.requireNonNull(seeded.get());
      }
      if (bounds == 0) {
        return random.nextDouble();
      }
      int bound = args.intAt(args.count() - 1, row);
      if (bound <= 0) {
        throw Errors.invalidArgument("the bound of RAND_INTEGER must be positive, not " + bound);
      }
      return random.nextInt(bound);
    };
  }
}

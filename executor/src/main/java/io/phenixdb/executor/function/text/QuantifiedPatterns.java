package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.regex.Regex;
import io.phenixdb.executor.function.regex.SimilarPattern;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/**
 * {@code text LIKE ANY (patterns)} and its kin. Patterns stay compiled, up to a limit. Thread-safe.
 */
final class QuantifiedPatterns {
  private static final int COMPILED = 1_000;
  private static final String NEGATED = "NOT ";

  private final Map<String, BiPredicate<String, Runnable>> compiled = new ConcurrentHashMap<>();
  private final String operator;

  private QuantifiedPatterns(String operator) {
    this.operator = operator;
  }

  /** Arguments: text, array of patterns, operator, whether all have to hold. */
  static RowFunction of(Arguments args) {
    return (row, out) -> args.prepared(2, row, QuantifiedPatterns::new).apply(args, row, out);
  }

  private void apply(Arguments args, int row, ColumnBuilder out) {
    ArrayColumn arrays = args.arrays(1);
    BytesColumn patterns = (BytesColumn) arrays.elements();
    int array = args.position(1, row);
    Runnable cancellation = args.context()::checkCancelled;
    String text = args.filledString(0, row);
    boolean all = args.longAt(3, row) != 0;
    boolean sawNull = false;
    for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
      if (patterns.isNull(i)) {
        sawNull = true;
      } else if (compiled(pattern(patterns, i)).test(text, cancellation) != all) {
        out.appendLong(all ? 0 : 1);
        return;
      }
    }
    if (sawNull) {
      out.appendNull();
    } else {
      out.appendLong(all ? 1 : 0);
    }
  }

  private static String pattern(BytesColumn patterns, int element) {
    int start = patterns.offsets()[element];
    int length = patterns.offsets()[element + 1] - start;
    return new String(patterns.bytes(), start, length, StandardCharsets.UTF_8);
  }

  /** A test of a text, which calls its second argument to check for cancellation. */
  private BiPredicate<String, Runnable> compiled(String pattern) {
    BiPredicate<String, Runnable> test = compiled.get(pattern);
    if (test == null) {
      test = compile(pattern);
      if (compiled.size() >= COMPILED) {
        compiled.clear();
      }
      compiled.put(pattern, test);
    }
    return test;
  }

  private BiPredicate<String, Runnable> compile(String pattern) {
    boolean negated = operator.startsWith(NEGATED);
    BiPredicate<String, Runnable> test =
        switch (negated ? operator.substring(NEGATED.length()) : operator) {
          case "ILIKE" -> {
            BiPredicate<String, Runnable> lower = like(pattern.toLowerCase(Locale.ROOT));
            yield (text, cancellation) -> lower.test(text.toLowerCase(Locale.ROOT), cancellation);
          }
          case "SIMILAR TO" -> search(SimilarPattern.compile(pattern, '\\'));
          case "~" -> search(Regex.compile(pattern, ""));
          case "~*" -> search(Regex.compile(pattern, "i"));
          default -> like(pattern);
        };
    return negated ? test.negate() : test;
  }

  private static BiPredicate<String, Runnable> like(String pattern) {
    LikePattern like = LikePattern.compile(pattern, '\\');
    return (text, cancellation) -> {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return like.matches(bytes, 0, bytes.length, cancellation);
    };
  }

  private static BiPredicate<String, Runnable> search(Regex regex) {
    return regex::isFoundIn;
  }
}

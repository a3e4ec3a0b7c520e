package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.regex.Regex;
import io.phenixdb.executor.function.regex.SimilarPattern;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * {@code text LIKE ANY (patterns)} and its kin. Patterns stay compiled, up to a limit. Confined to
 * one evaluation.
 */
final class QuantifiedPatterns {
  private static final int COMPILED = 1_000;
  private static final String NEGATED = "NOT ";

  private final Arguments args;
  private final Map<String, Predicate<String>> compiled = new HashMap<>();
  private String operator = "";

  private QuantifiedPatterns(Arguments args) {
    this.args = args;
  }

  /** Arguments: text, array of patterns, operator, whether all have to hold. */
  static RowFunction of(Arguments args) {
    return new QuantifiedPatterns(args)::apply;
  }

  private void apply(int row, ColumnBuilder out) {
    ArrayColumn arrays = args.arrays(1);
    BytesColumn patterns = (BytesColumn) arrays.elements();
    int array = args.position(1, row);
    String wanted = args.string(2, row);
    if (!wanted.equals(operator)) {
      compiled.clear();
      operator = wanted;
    }
    String text = args.filledString(0, row);
    boolean all = args.longAt(3, row) != 0;
    boolean sawNull = false;
    for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
      if (patterns.isNull(i)) {
        sawNull = true;
      } else if (matches(text, pattern(patterns, i)) != all) {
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

  private boolean matches(String text, String pattern) {
    Predicate<String> test = compiled.get(pattern);
    if (test == null) {
      test = compile(pattern);
      if (compiled.size() == COMPILED) {
        compiled.clear();
      }
      compiled.put(pattern, test);
    }
    return test.test(text);
  }

  private Predicate<String> compile(String pattern) {
    boolean negated = operator.startsWith(NEGATED);
    Predicate<String> test =
        switch (negated ? operator.substring(NEGATED.length()) : operator) {
          case "ILIKE" -> {
            Predicate<String> lower = like(pattern.toLowerCase(Locale.ROOT));
            yield text -> lower.test(text.toLowerCase(Locale.ROOT));
          }
          case "SIMILAR TO" -> search(SimilarPattern.compile(pattern, '\\'));
          case "~" -> search(Regex.compile(pattern, ""));
          case "~*" -> search(Regex.compile(pattern, "i"));
          default -> like(pattern);
        };
    return negated ? test.negate() : test;
  }

  private Predicate<String> like(String pattern) {
    LikePattern like = LikePattern.compile(pattern, '\\', args.context()::checkCancelled);
    return text -> {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return like.matches(bytes, 0, bytes.length);
    };
  }

  private Predicate<String> search(Regex regex) {
    return text -> regex.isFoundIn(text, args.context()::checkCancelled);
  }
}

package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.regex.Regex;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a JSON path (ISO/IEC 9075-2, 9.39): values, what is taken from them, conditions. */
sealed interface PathExpression {

  /** {@code $}. */
  record Root() implements PathExpression {}

  /** {@code @}: the value that a filter looks at. */
  record Current() implements PathExpression {}

  /** {@code last}: the position of an array's last element. */
  record Last() implements PathExpression {}

  /** A scalar as JSON. */
  record Literal(JsonItem value) implements PathExpression {}

  /** {@code $name}. */
  record Variable(String name) implements PathExpression {}

  /** {@code .name}. */
  record Member(PathExpression of, String name) implements PathExpression {}

  /** {@code .*}. */
  record AllMembers(PathExpression of) implements PathExpression {}

  /** {@code .**{1 to 2}}: the values at these levels, of which the value itself is 0. */
  record Descendants(PathExpression of, int minLevel, int maxLevel) implements PathExpression {
    /** The level {@code last}; by itself it selects the scalars at any level. */
    static final int LAST = Integer.MAX_VALUE;
  }

  /** {@code [*]}. */
  record AllElements(PathExpression of) implements PathExpression {}

  /** {@code [0, 2 to last]}. */
  record Elements(PathExpression of, List<Range> ranges) implements PathExpression {}

  /** One position, or those between two. */
  record Range(PathExpression from, @Nullable PathExpression to) {}

  /** {@code ? (condition)}. */
  record Filter(PathExpression of, Condition condition) implements PathExpression {}

  /** {@code .size()} and its kin. */
  record Method(PathExpression of, String name) implements PathExpression {}

  /** {@code + - * / %} of two numbers. */
  record Arithmetic(char operator, PathExpression left, PathExpression right)
      implements PathExpression {}

  /** {@code -x} or {@code +x}. */
  record Signed(PathExpression of, boolean negative) implements PathExpression {}

  /** {@code .integer()}, {@code .timestamp(3)} and the other {@link PathConversions}. */
  record Conversion(PathExpression of, String type, List<BigDecimal> arguments)
      implements PathExpression {}

  /** {@code .datetime("template")}; without a template it reads the forms of ISO 8601. */
  record Datetime(PathExpression of, @Nullable String template) implements PathExpression {}

  /** What is true, false or unknown. */
  sealed interface Condition extends PathExpression {}

  /** Whether any of the values on the left compares to one on the right. */
  record Comparison(String operator, PathExpression left, PathExpression right)
      implements Condition {}

  /** {@code &&}, or {@code ||}. */
  record Junction(boolean and, Condition left, Condition right) implements Condition {}

  /** {@code !}. */
  record Not(Condition of) implements Condition {}

  /** {@code exists (path)}. */
  record Exists(PathExpression of) implements Condition {}

  /** {@code (condition) is unknown}. */
  record IsUnknown(Condition of) implements Condition {}

  /** {@code starts with "text"}. */
  record StartsWith(PathExpression of, PathExpression prefix) implements Condition {}

  /** {@code like_regex "pattern"}. */
  record Matches(PathExpression of, Regex pattern) implements Condition {}
}

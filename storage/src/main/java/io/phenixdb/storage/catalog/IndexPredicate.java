package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.key.KeyRange;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a partial vector or full-text index: those whose key columns have values in some
 * ranges. Storage tests this without evaluating SQL, so the indexes of many tenants need no hidden
 * column each.
 *
 * @param terms at most one for each column; all must hold
 * @param template the predicate in SQL, with a quoted {@link #placeholder} for each term's column
 */
public record IndexPredicate(List<Term> terms, String template) {

  /** What the name of each placeholder begins with. */
  public static final String PLACEHOLDER_PREFIX = "$key_";

  private static final Pattern PLACEHOLDER =
      Pattern.compile('"' + Pattern.quote(PLACEHOLDER_PREFIX) + "(\\d+)\"");

  public IndexPredicate {
    terms = List.copyOf(terms);
  }

  /**
   * The values that one column may have.
   *
   * @param column its ordinal; a hidden column stands for an expression
   * @param bounds the start and the end of each range of encoded keys, ascending, in hexadecimal
   */
  public record Term(int column, List<String> bounds) {
    public Term {
      bounds = List.copyOf(bounds);
      if (bounds.size() % 2 != 0 || !bounds.stream().allMatch(Term::isHexadecimal)) {
        throw new IllegalArgumentException("no ranges of keys: " + bounds);
      }
    }

    private static boolean isHexadecimal(String bound) {
      return bound.length() % 2 == 0 && bound.chars().allMatch(HexFormat::isHexDigit);
    }

    /** The term of a column with the keys in some ranges. */
    public static Term of(int column, List<KeyRange> ranges) {
      return new Term(
          column,
          KeyRange.union(ranges).stream()
              .flatMap(range -> Arrays.stream(range.bounds()))
              .map(HexFormat.of()::formatHex)
              .toList());
    }

    /** The ranges, as a {@link KeyRange#union}. */
    public List<KeyRange> ranges() {
      HexFormat hex = HexFormat.of();
      return IntStream.range(0, bounds.size() / 2)
          .mapToObj(i ->
              new KeyRange(hex.parseHex(bounds.get(2 * i)), hex.parseHex(bounds.get(2 * i + 1))))
          .toList();
    }

    /** Whether it has all values of another term. Hexadecimal texts sort as their bytes do. */
    private boolean contains(Term other) {
      int range = 0;
      for (int i = 0; i < other.bounds.size(); i += 2) {
        while (range < bounds.size()
            && bounds.get(range + 1).compareTo(other.bounds.get(i + 1)) < 0) {
          range += 2;
        }
        if (range == bounds.size() || bounds.get(range).compareTo(other.bounds.get(i)) > 0) {
          return false;
        }
      }
      return true;
    }
  }

  /** The name that stands for the column of the term at a position. */
  public static String placeholder(int position) {
    return PLACEHOLDER_PREFIX + position;
  }

  /** The ordinals of the columns that a predicate reads; none for null. */
  public static List<Integer> columns(@Nullable IndexPredicate predicate) {
    return predicate == null ? List.of() : predicate.terms.stream().map(Term::column).toList();
  }

  /** Whether every row satisfies it that satisfies some terms, given by their columns. */
  public boolean isImpliedBy(Map<Integer, Term> known) {
    for (Term term : terms) {
      if (!(known.get(term.column) instanceof Term values && term.contains(values))) {
        return false;
      }
    }
    return true;
  }

  /** The same over columns at other ordinals. */
  public IndexPredicate moved(IntUnaryOperator ordinals) {
    return new IndexPredicate(
        terms.stream()
            .map(term -> new Term(ordinals.applyAsInt(term.column), term.bounds))
            .toList(),
        template);
  }

  /**
   * The predicate in SQL.
   *
   * @param quoting gives the SQL text of a column's name
   */
  public String sql(TableDefinition table, UnaryOperator<String> quoting) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found -> {
          ColumnDefinition column =
              table.columns().get(terms.get(Integer.parseInt(found.group(1))).column);
          String text = column.isHidden() ? column.title() : quoting.apply(column.name());
          boolean isOperand = column.isHidden() && !found.group().equals(template);
          return Matcher.quoteReplacement(isOperand ? "(" + text + ")" : text);
        });
  }
}

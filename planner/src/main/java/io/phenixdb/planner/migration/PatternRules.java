package io.phenixdb.planner.migration;

import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** Keeps the matches of regular expressions. Stateless. */
final class PatternRules {
  private static final Set<SqlKind> MATCHING =
      Set.of(SqlKind.POSIX_REGEX_CASE_SENSITIVE, SqlKind.POSIX_REGEX_CASE_INSENSITIVE);

  /** A bracket expression or an escape of a regular expression. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\[\\^?+]?+(?:\\[:\\w++:]|\\\\.|[^]])*+]|\\\\.", Pattern.DOTALL);

  /** Alternatives, repeated groups, non-greedy quantifiers and back references. */
  private static final Pattern AMBIGUOUS = Pattern.compile("\\||\\)[*+?{]|[*+?}]\\?|\\\\[1-9]");

  /** An empty group with an inner flag, with which the first match by priority wins. */
  private static final String BY_PRIORITY = "(?i:)";

  private PatternRules() {}

  static boolean takesPattern(Site site) {
    return site.operands.size() >= 2
        && (MATCHING.contains(site.node.getKind())
            || site.name.startsWith("REGEXP_")
            || (site.name.equals("SUBSTRING")
                && site.operands.size() == 2
                && !site.type(1).isNumeric()));
  }

  /** {@code \b} and {@code \B} were ASCII word boundaries. */
  static void wordBoundaries(Site site) {
    if (!takesPattern(site)) {
      return;
    }
    Site.walk(
        site.operands.get(1),
        site.node,
        (part, _) -> {
          if (part instanceof SqlCharStringLiteral literal) {
            String old = literal.getValueAs(String.class);
            String spelled =
                ESCAPE
                    .matcher(old)
                    .replaceAll(found ->
                        found.group().equalsIgnoreCase("\\b")
                                && !old.startsWith("{ascii}", found.end())
                            ? "$0{ascii}"
                            : "$0");
            if (!spelled.equals(old)) {
              site.edit(part, _ -> SqlLiteral.createCharString(spelled, part.getParserPosition()));
            }
          }
        });
  }

  /** A search in a CITEXT respected case. */
  static void caseCounts(Site site) {
    if (takesPattern(site)
        || site.node.getKind() == SqlKind.SIMILAR
        || (site.node.getKind() == SqlKind.LIKE && !site.type(0).is(ExtendedKind.CITEXT))
        || site.name.matches("STRPOS|POSITION|REPLACE|SPLIT_PART|TRANSLATE3?")) {
      site.operands.stream()
          .filter(each -> site.type(each).is(ExtendedKind.CITEXT))
          .forEach(each -> site.cast(each, DataType.VARCHAR));
    }
  }

  /** Each quantifier and alternative decided for itself which text it takes. */
  static void firstMatches(Site site) {
    if (!takesPattern(site)
        || MATCHING.contains(site.node.getKind())
        || site.name.equals("REGEXP_LIKE")
        || isPlainString(site)) {
      return;
    }
    SqlNode pattern = site.operands.get(1);
    if (!(site.text(1) instanceof String text)) {
      site.edit(
          pattern, each -> Trees.apply(SqlStdOperatorTable.CONCAT, each, Trees.text(BY_PRIORITY)));
    } else if (AMBIGUOUS.matcher(text).find()) {
      site.edit(pattern, _ -> Trees.text(text + BY_PRIORITY));
    }
  }

  private static boolean isPlainString(Site site) {
    int firstFlags = site.name.startsWith("REGEXP_REPLACE") ? 3 : 2;
    return site.operands.get(1).toString().matches("(?s)[^']*'(\\*{3}=|\\(\\?\\w*q).*")
        || IntStream.range(firstFlags, site.operands.size())
            .anyMatch(i -> site.text(i) instanceof String flags && flags.contains("q"));
  }
}

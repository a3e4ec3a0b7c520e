package io.phenixdb.benchmarks.tpcds;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The 99 queries of TPC-DS, made from their templates. Four templates hold two statements, so there
 * are 103. All systems get the same text, and a scale factor always gives the same text. Stateless.
 */
public final class TpcdsQueries {
  private static final int COUNT = 99;
  private static final Pattern DEFINITION = Pattern.compile("(?i)define\\s+(\\w+)\\s*=([^;]*);");
  private static final Pattern VARIABLE = Pattern.compile("\\[([\\w.]+)]");
  private static final Pattern DAYS = Pattern.compile("([+-])\\s*(\\d+)\\s+days");

  private TpcdsQueries() {}

  /** The statements in their order, by names such as {@code 13} and {@code 14a}. */
  public static Map<String, String> all(double scaleFactor) {
    Map<String, String> queries = new LinkedHashMap<>();
    for (int number = 1; number <= COUNT; number++) {
      List<String> statements =
          Arrays.stream(text(number, scaleFactor).split(";"))
              .map(String::strip)
              .filter(statement -> !statement.isEmpty())
              .toList();
      for (int i = 0; i < statements.size(); i++) {
        String part = statements.size() == 1 ? "" : Character.toString('a' + i);
        queries.put(number + part, statements.get(i));
      }
    }
    return queries;
  }

  private static String text(int number, double scaleFactor) {
    String template = String.join("\n", Resources.lines("query_templates/query" + number + ".tpl"));
    Substitutions variables = new Substitutions(scaleFactor, number);
    String body =
        DEFINITION
            .matcher(template)
            .replaceAll(definition -> {
              variables.define(definition.group(1), definition.group(2));
              return "";
            })
            .replace("[_LIMITA]", "")
            .replace("[_LIMITB]", "")
            .replace("[_LIMITC]", "limit [_LIMIT]");
    String sql =
        VARIABLE
            .matcher(body)
            .replaceAll(variable -> Matcher.quoteReplacement(variables.value(variable.group(1))));
    return corrected(number, DAYS.matcher(sql).replaceAll("$1 interval '$2' day"));
  }

  /**
   * Corrects a column that the schema names differently, an alias that DuckDB reserves, and a
   * divisor that is zero at small scales.
   */
  private static String corrected(int number, String sql) {
    return switch (number) {
      case 30 -> sql.replace("c_last_review_date", "c_last_review_date_sk");
      case 90 -> sql.replace(") at,", ") am,").replace("cast(pmc as", "cast(nullif(pmc, 0) as");
      default -> sql;
    };
  }
}

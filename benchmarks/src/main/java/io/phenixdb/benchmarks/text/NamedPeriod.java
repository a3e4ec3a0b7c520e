package io.phenixdb.benchmarks.text;

import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The day or month that an English question names with its year.
 *
 * @param to the day behind it
 */
record NamedPeriod(LocalDate from, LocalDate to) {
  private static final String DAY = "(\\d{1,2})(?:st|nd|rd|th)?";
  private static final Pattern DATE =
      Pattern.compile(
          "\\b(?:%s (?:of )?)?(%s),? ?(?:%1$s,? ?)??(\\d{4})\\b"
              .formatted(
                  DAY,
                  Arrays.stream(Month.values()).map(Month::name).collect(Collectors.joining("|"))),
          Pattern.CASE_INSENSITIVE);

  /** The first one, or null. */
  static @Nullable NamedPeriod in(String question) {
    Matcher date = DATE.matcher(question);
    if (!date.find()) {
      return null;
    }
    YearMonth month =
        YearMonth.of(
            Integer.parseInt(date.group(4)), Month.valueOf(date.group(2).toUpperCase(Locale.ROOT)));
    String digits = date.group(1) == null ? date.group(3) : date.group(1);
    int day = digits == null ? 0 : Integer.parseInt(digits);
    return month.isValidDay(day)
        ? new NamedPeriod(month.atDay(day), month.atDay(day).plusDays(1))
        : new NamedPeriod(month.atDay(1), month.plusMonths(1).atDay(1));
  }
}

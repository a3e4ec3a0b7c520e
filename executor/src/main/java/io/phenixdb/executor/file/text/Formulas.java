package io.phenixdb.executor.file.text;

/**
 * The apostrophe that keeps a spreadsheet from evaluating a field. A formula that has apostrophes
 * before it gets one more, so that the escape can be undone. Stateless.
 */
final class Formulas {
  private static final String SIGNS = "=+-@\t\r";

  private Formulas() {}

  static String escaped(String text) {
    return isFormula(text) ? "'" + text : text;
  }

  /** Whether a field begins with an apostrophe that {@link #escaped} adds. */
  static boolean isEscaped(CharSequence field) {
    return !field.isEmpty() && field.charAt(0) == '\'' && isFormula(field);
  }

  private static boolean isFormula(CharSequence text) {
    int at = 0;
    while (at < text.length() && text.charAt(at) == '\'') {
      at++;
    }
    while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\n')) {
      at++;
    }
    return at < text.length() && SIGNS.indexOf(text.charAt(at)) >= 0;
  }
}

package io.phenixdb.sqltests.expression;

import java.util.List;
import java.util.function.IntFunction;

/**
 * An operator, cast or function over edge values.
 *
 * @param template SQL text with {@code {}} in the place of each operand
 * @param zone the session's time zone
 */
record RandomExpression(String template, List<EdgeValue> operands, String zone) {
  /** How the operands are written. */
  enum Form {
    LITERAL,
    COLUMN,
    /** The last operand is a string without a type, and the others are columns. */
    UNTYPED_STRING,
    TYPED_PARAMETER,
    /** The last operand is a parameter without a type, and the others are columns. */
    UNTYPED_PARAMETER
  }

  /** The template with the types of the operands. */
  String shape() {
    return filled(i -> operands.get(i).type());
  }

  /** The text of the expression in a form. */
  String text(Form form) {
    int last = operands.size() - 1;
    return filled(i ->
        switch (form) {
          case LITERAL -> operands.get(i).literal();
          case COLUMN -> operands.get(i).column();
          case UNTYPED_STRING -> i == last ? operands.get(i).untyped() : operands.get(i).column();
          case TYPED_PARAMETER -> "CAST(? AS " + operands.get(i).type() + ")";
          case UNTYPED_PARAMETER -> i == last ? "?" : operands.get(i).column();
        });
  }

  /** The values of the parameters of a form. */
  List<EdgeValue> parameters(Form form) {
    return switch (form) {
      case TYPED_PARAMETER -> operands;
      case UNTYPED_PARAMETER -> List.of(operands.getLast());
      case LITERAL, COLUMN, UNTYPED_STRING -> List.of();
    };
  }

  private String filled(IntFunction<String> operand) {
    String[] parts = template.split("\\{}", -1);
    StringBuilder text = new StringBuilder(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      text.append(operand.apply(i - 1)).append(parts[i]);
    }
    return text.toString();
  }

  @Override
  public String toString() {
    return filled(i -> operands.get(i).literal()) + " in " + zone;
  }
}

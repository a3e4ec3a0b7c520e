package io.phenixdb.sqltests.expression;

import io.phenixdb.sqltests.expression.ExpressionRunner.Outcome;
import io.phenixdb.sqltests.expression.RandomExpression.Form;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs random expressions and collects those whose results differ. Confined to one thread. */
public final class ExpressionCampaign {
  /** How two results differ. */
  public enum Difference {
    INTERNAL_ERROR,
    /** Both have a value. */
    VALUE,
    /** The texts differ, but the reference reads them as equal values. */
    SPELLING,
    /** The texts are equal. */
    TYPE,
    /** Both are errors. */
    SQLSTATE,
    /** Only the reference has a value. */
    REFUSED,
    /** Only the reference has an error. */
    ACCEPTED
  }

  /** So many expressions share a time zone, and if possible a query. */
  private static final int BATCH_SIZE = 24;

  private final ExpressionGenerator generator;
  private final Set<String> meaningless = new HashSet<>();
  private final Map<Difference, Map<String, String>> examples = new EnumMap<>(Difference.class);

  private int equalValues;

  /** A campaign whose expressions follow from a seed, and call none of some functions. */
  public ExpressionCampaign(long seed, Set<String> omitted) {
    this.generator = new ExpressionGenerator(seed, omitted);
  }

  /**
   * The expressions that differed in a way: all whose values or texts did, and otherwise one for
   * each combination of an operation and types.
   */
  public List<String> found(Difference difference) {
    return List.copyOf(examples.getOrDefault(difference, Map.of()).values());
  }

  /** How many expressions gave the same value of the same type, other than NULL. */
  public int equalValues() {
    return equalValues;
  }

  /** Compares this many valid expressions over columns with the same over constants. */
  public void compareConstantsWithColumns(Connection database, int count) throws SQLException {
    ExpressionRunner runner = new ExpressionRunner(database);
    String zone = generator.nextZone();
    for (int done = 0, drawn = 1; done < count; drawn++) {
      zone = drawn % BATCH_SIZE == 0 ? generator.nextZone() : zone;
      RandomExpression expression = next(zone);
      Outcome ofColumns = runner.run(expression, Form.COLUMN);
      if (ofColumns.isRefusal() && !ofColumns.state().equals("0A000")) {
        meaningless.add(expression.shape());
      } else {
        Form form = done++ % 4 == 0 ? Form.TYPED_PARAMETER : Form.LITERAL;
        Outcome ofConstants = runner.run(expression, form);
        // A constant NULL spares the conversion of the other operand, which may fail. The result is
        // then NULL, or for BETWEEN the error of the other bound's conversion.
        boolean spared =
            (ofConstants.failed()
                    ? ofConstants.state().startsWith("22")
                        && expression.toString().contains(" BETWEEN ")
                    : ofConstants.text() == null)
                && ofColumns.state().startsWith("22")
                && expression.toString().contains("NULL AS");
        if (!spared) {
          compare(expression, form, ofConstants, ofColumns, runner);
        }
      }
    }
  }

  /** Compares this many expressions that are valid in PostgreSQL, cycling through all forms. */
  public void compareWithPostgres(Connection database, Connection postgres, int count)
      throws SQLException {
    ExpressionRunner runner = new ExpressionRunner(database);
    ExpressionRunner reference = new ExpressionRunner(postgres);
    Form[] forms = Form.values();
    Set<String> refused = new HashSet<>(); // These would make their batch fail.
    for (int done = 0, batch = 0; done < count; batch++) {
      Form form = forms[batch % forms.length];
      String zone = generator.nextZone();
      List<RandomExpression> valid = new ArrayList<>();
      List<Outcome> values = new ArrayList<>();
      while (valid.size() < BATCH_SIZE && done < count) {
        RandomExpression expression = next(zone);
        Outcome expected = reference.run(expression, form);
        // PostgreSQL fails internally for some arguments, such as a number for a dictionary.
        if (expected.isRefusal() || expected.state().startsWith("XX")) {
          if (form == Form.COLUMN) {
            meaningless.add(expression.shape());
          }
          continue;
        }
        done++;
        if (expected.failed() || refused.contains(expression.shape())) {
          compare(expression, form, runner.run(expression, form), expected, reference);
        } else {
          valid.add(expression);
          values.add(expected);
        }
      }
      List<Outcome> actual = runner.run(valid, form);
      for (int i = 0; i < valid.size(); i++) {
        compare(valid.get(i), form, actual.get(i), values.get(i), reference);
        if (actual.get(i).isRefusal()) {
          refused.add(valid.get(i).shape());
        }
      }
    }
  }

  private RandomExpression next(String zone) {
    RandomExpression expression = generator.next(zone);
    while (meaningless.contains(expression.shape())) {
      expression = generator.next(zone);
    }
    return expression;
  }

  private void compare(
      RandomExpression expression,
      Form form,
      Outcome actual,
      Outcome expected,
      ExpressionRunner reference) {
    Difference difference = difference(actual, expected);
    if (difference != null) {
      String example = expression + " as " + form + " gave " + actual + ", not " + expected;
      boolean ofValue = difference == Difference.VALUE;
      Difference kind =
          ofValue && reference.areEqual(actual, expected) ? Difference.SPELLING : difference;
      examples
          .computeIfAbsent(kind, _ -> new TreeMap<>())
          .putIfAbsent(ofValue ? example : expression.shape(), example);
    } else if (!actual.failed() && actual.text() != null) {
      equalValues++;
    }
  }

  private static @Nullable Difference difference(Outcome actual, Outcome expected) {
    if (actual.state().startsWith("XX") || expected.state().startsWith("XX")) {
      return Difference.INTERNAL_ERROR;
    } else if (actual.failed() != expected.failed()) {
      return actual.failed() ? Difference.REFUSED : Difference.ACCEPTED;
    } else if (actual.failed()) {
      return actual.state().equals(expected.state()) ? null : Difference.SQLSTATE;
    } else if (!Objects.equals(actual.text(), expected.text()) && !areNear(actual, expected)) {
      return Difference.VALUE;
    }
    return actual.type().equals(expected.type()) ? null : Difference.TYPE;
  }

  /** Mathematical libraries differ in the last bits. */
  private static boolean areNear(Outcome actual, Outcome expected) {
    if (!expected.type().equals("float8")
        || !actual.type().equals("float8")
        || actual.text() == null
        || expected.text() == null) {
      return false;
    }
    double wanted = Double.parseDouble(expected.text());
    return Math.abs(Double.parseDouble(actual.text()) - wanted) <= 4 * Math.ulp(wanted)
        && Double.isFinite(wanted);
  }
}

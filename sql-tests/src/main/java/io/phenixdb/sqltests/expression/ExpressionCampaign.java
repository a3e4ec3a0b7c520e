package io.phenixdb.sqltests.expression;

import io.phenixdb.sqltests.expression.ExpressionRunner.Outcome;
import io.phenixdb.sqltests.expression.RandomExpression.Form;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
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

  /** An operation is given up after so many expressions in a row that have no meaning. */
  private static final int MAX_ATTEMPTS = 200;

  /** An expression, and what the reference gave for it. */
  private record Judged(RandomExpression expression, Outcome outcome) {}

  /** What the expressions of one query have in common. */
  private record Batch(Form form, String zone) {}

  private final long seed;
  private final Map<Difference, Map<String, String>> examples = new EnumMap<>(Difference.class);

  private int compared;
  private int equalValues;

  /** A campaign whose expressions follow from a seed. */
  public ExpressionCampaign(long seed) {
    this.seed = seed;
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

  /** How many expressions were compared. */
  public int compared() {
    return compared;
  }

  /** Compares about this many valid expressions over columns with the same over constants. */
  public void compareConstantsWithColumns(Connection database, int count) throws SQLException {
    ExpressionRunner runner = new ExpressionRunner(database);
    Predicate<Outcome> isValid = outcome -> !outcome.isRefusal() || outcome.state().equals("0A000");
    for (ExpressionGenerator generator : ExpressionGenerator.all(seed)) {
      for (int left = generator.nextCount(count); left > 0; left--) {
        Judged ofColumns = nextValid(generator, Form.COLUMN, runner, isValid);
        if (ofColumns == null) {
          break;
        }
        Form form = generator.nextForm();
        form = form == Form.TYPED_PARAMETER ? form : Form.LITERAL;
        Outcome ofConstants = runner.run(ofColumns.expression(), form);
        if (!isSpared(ofConstants, ofColumns)) {
          compare(ofColumns.expression(), form, ofConstants, ofColumns.outcome(), runner);
        }
      }
    }
  }

  /**
   * A constant NULL spares the conversion of the other operand, which may fail. The result is then
   * NULL, or for BETWEEN the error of the other bound's conversion.
   */
  private static boolean isSpared(Outcome ofConstants, Judged ofColumns) {
    String expression = ofColumns.expression().toString();
    return (ofConstants.failed()
            ? ofConstants.state().startsWith("22") && expression.contains(" BETWEEN ")
            : ofConstants.text() == null)
        && ofColumns.outcome().state().startsWith("22")
        && expression.contains("NULL AS");
  }

  /**
   * Draws about this many expressions that are valid in PostgreSQL, in all forms, and compares
   * some.
   *
   * @param wanted chooses the expressions to compare, by their texts with constants
   */
  public void compareWithPostgres(
      Connection database, Connection postgres, int count, Predicate<String> wanted)
      throws SQLException {
    ExpressionRunner runner = new ExpressionRunner(database);
    ExpressionRunner reference = new ExpressionRunner(postgres);
    // PostgreSQL fails internally for some arguments, such as a number for a dictionary.
    Predicate<Outcome> isValid =
        outcome -> !outcome.isRefusal() && !outcome.state().startsWith("XX");
    Map<Batch, List<Judged>> batches = new LinkedHashMap<>();
    for (ExpressionGenerator generator : ExpressionGenerator.all(seed)) {
      for (int left = generator.nextCount(count); left > 0; left--) {
        Form form = generator.nextForm();
        Judged judged = nextValid(generator, form, reference, isValid);
        if (judged == null) {
          break;
        } else if (!wanted.test(judged.expression().toString())) {
          continue;
        } else if (judged.outcome().failed()) {
          compareBatch(List.of(judged), form, runner, reference);
          continue;
        }
        List<Judged> batch =
            batches.computeIfAbsent(
                new Batch(form, judged.expression().zone()), _ -> new ArrayList<>());
        batch.add(judged);
        if (batch.size() == BATCH_SIZE) {
          compareBatch(batch, form, runner, reference);
          batch.clear();
        }
      }
    }
    for (Map.Entry<Batch, List<Judged>> rest : batches.entrySet()) {
      compareBatch(rest.getValue(), rest.getKey().form(), runner, reference);
    }
  }

  /** An operation's next expression that has a meaning for the reference, or null. */
  private @Nullable Judged nextValid(
      ExpressionGenerator generator,
      Form form,
      ExpressionRunner reference,
      Predicate<Outcome> isValid)
      throws SQLException {
    Set<String> meaningless = new HashSet<>();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      RandomExpression expression = generator.next();
      if (meaningless.add(expression.shape())) {
        Outcome outcome = reference.run(expression, form);
        if (isValid.test(outcome)) {
          return new Judged(expression, outcome);
        }
      }
    }
    return null;
  }

  private void compareBatch(
      List<Judged> batch, Form form, ExpressionRunner runner, ExpressionRunner reference)
      throws SQLException {
    List<Outcome> actual = runner.run(batch.stream().map(Judged::expression).toList(), form);
    for (int i = 0; i < batch.size(); i++) {
      compare(batch.get(i).expression(), form, actual.get(i), batch.get(i).outcome(), reference);
    }
  }

  private void compare(
      RandomExpression expression,
      Form form,
      Outcome actual,
      Outcome expected,
      ExpressionRunner reference) {
    compared++;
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

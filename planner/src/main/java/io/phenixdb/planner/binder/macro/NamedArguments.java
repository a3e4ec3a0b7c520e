package io.phenixdb.planner.binder.macro;

import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.jspecify.annotations.Nullable;

/** The arguments of a call that is rewritten: some by their places, others by names. Immutable. */
public final class NamedArguments {
  private final String function;
  private final String usage;
  private final List<SqlNode> placed = new ArrayList<>();
  private final Map<String, SqlNode> named = new HashMap<>();

  /**
   * Reads them.
   *
   * @param names the valid names, in upper case
   * @param usage the hint of errors
   * @throws DatabaseException 42883 for another name, and for one that comes twice
   */
  public NamedArguments(SqlCall call, Set<String> names, String usage) {
    this.function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    this.usage = usage;
    for (SqlNode operand : call.getOperandList()) {
      if (operand.getKind() != SqlKind.ARGUMENT_ASSIGNMENT) {
        placed.add(operand);
        continue;
      }
      SqlCall assignment = (SqlCall) operand;
      String name = ((SqlIdentifier) assignment.operand(1)).getSimple().toUpperCase(Locale.ROOT);
      if (!names.contains(name)) {
        throw wrong(operand, "has no argument " + name);
      } else if (named.put(name, assignment.operand(0)) != null) {
        throw wrong(operand, "takes " + name + " once");
      }
    }
  }

  /** Those without a name. */
  public List<SqlNode> placed() {
    return placed;
  }

  /** That of a name, or null. */
  public @Nullable SqlNode get(String name) {
    return named.get(name);
  }

  /** That at a place, counted from 0, else that of a name, else null; 42883 for both. */
  public @Nullable SqlNode get(int place, String name) {
    SqlNode byName = named.get(name);
    if (place >= placed.size()) {
      return byName;
    }
    if (byName != null) {
      throw wrong(byName, "takes " + name + " once");
    }
    return placed.get(place);
  }

  /** The text that is written for a name; null where it is left out. */
  public @Nullable String text(String name) {
    SqlNode node = named.get(name);
    return node == null ? null : text(node, name);
  }

  /** The text that an argument must be. */
  public String text(SqlNode node, String what) {
    if (!(node instanceof SqlCharStringLiteral literal)) {
      throw wrong(node, "takes a text in quotes for " + what);
    }
    return Objects.requireNonNull(literal.getValueAs(String.class));
  }

  /** The whole number that is written for a name, from a least to a most one. */
  public int number(String name, int otherwise, int least, int most) {
    SqlNode node = named.get(name);
    if (node == null) {
      return otherwise;
    }
    BigDecimal number =
        node instanceof SqlNumericLiteral literal && literal.isInteger()
            ? literal.bigDecimalValue()
            : null;
    if (number == null || number.doubleValue() < least || number.doubleValue() > most) {
      throw invalid(node, "takes a number from " + least + " to " + most + " for " + name);
    }
    return number.intValue();
  }

  /** 42883, with what is said of the function. */
  public DatabaseException wrong(SqlNode place, String what) {
    return StatementErrors.at(place, SqlState.UNDEFINED_FUNCTION, function + " " + what, usage);
  }

  /** 22023, with what is said of the function. */
  public DatabaseException invalid(SqlNode place, String what) {
    return StatementErrors.at(place, SqlState.INVALID_ARGUMENT, function + " " + what, usage);
  }
}

package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A constraint that is checked after rows are written, so that it can be deferred: no two rows
 * satisfy all of its operators. It has the name and the columns of its index.
 *
 * @param operators one for each column of the index, without that of its condition
 * @param deferred whether it is checked at the commit unless SET CONSTRAINTS says otherwise
 * @param disabled whether DISABLE TRIGGER ALL has stopped the checks of a deferrable one
 */
public record IndexConstraint(
    Kind kind,
    List<Operator> operators,
    boolean deferrable,
    boolean deferred,
    @NotSent boolean disabled) {
  public IndexConstraint {
    operators = List.copyOf(operators);
  }

  /** How it was declared. */
  public enum Kind {
    PRIMARY_KEY,
    UNIQUE,
    EXCLUDE;

    /** Its keywords. */
    public String words() {
      return name().replace('_', ' ');
    }
  }

  /** How two values of a column are compared. NULL satisfies no operator. */
  public enum Operator {
    EQUAL("="),
    NOT_EQUAL("<>"),
    /** Two ranges, boxes or circles have a point in common. */
    OVERLAPS("&&");

    private final String symbol;

    Operator(String symbol) {
      this.symbol = symbol;
    }

    /** The operator in SQL. */
    public String symbol() {
      return symbol;
    }
  }

  /** The columns of an index that are compared with an operator; a condition must be equal. */
  public List<Integer> columns(IndexDefinition index, Operator operator) {
    return IntStream.range(0, index.columns().size())
        .filter(i -> (i < operators.size() ? operators.get(i) : Operator.EQUAL) == operator)
        .mapToObj(index.columns()::get)
        .toList();
  }

  /** What follows the column at a position: WITH and its operator, or nothing for a key. */
  public String operatorClause(int position) {
    return kind == Kind.EXCLUDE ? " WITH " + operators.get(position).symbol() : "";
  }

  /** The clauses that say when it is checked, each with a blank before it. */
  public String timing() {
    return (deferrable ? " DEFERRABLE" : "") + (deferred ? " INITIALLY DEFERRED" : "");
  }
}

package io.phenixdb.planner.binder.value;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * A call of a function or an operator with bound arguments.
 *
 * @param name in upper case, or the symbol of an operator
 * @param place where errors point
 */
public record Call(String name, List<RexNode> arguments, SqlNode place) {
  /** Copies the list. */
  public Call {
    arguments = List.copyOf(arguments);
  }

  /** A call of another function at the same place. */
  public Call to(String other, RexNode... others) {
    return new Call(other, List.of(others), place);
  }

  /** The same arguments for another function. */
  public Call renamed(String other) {
    return new Call(other, arguments, place);
  }

  /** The number of arguments. */
  public int size() {
    return arguments.size();
  }

  /** An argument, counted from 0. */
  public RexNode get(int index) {
    return arguments.get(index);
  }

  /** The type of an argument. */
  public DataType type(int index) {
    return Expressions.typeOf(arguments.get(index));
  }

  /** The text of an argument that is a string literal, else null. */
  public @Nullable String text(int index) {
    return Untyped.textOf(arguments.get(index));
  }

  /** The error that no function takes these arguments. */
  public DatabaseException undefined() {
    return OverloadResolver.undefined(name, arguments, place, null);
  }
}

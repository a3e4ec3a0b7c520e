package io.phenixdb.executor.operator;

import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the interpreted functions and the triggers of one statement. Confined to the statement's
 * thread.
 */
public interface Routines {
  /** For work that no session runs: it fires no triggers and cannot call a function. */
  Routines NONE =
      new Routines() {
        @Override
        public @Nullable Object call(
            InterpretedFunction function,
            @Nullable Object[] arguments,
            IntFunction<DataType> types,
            DataType type) {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "function " + function.name() + " cannot run in background work");
        }

        @Override
        public Triggers triggers() {
          return Triggers.NONE;
        }
      };

  /**
   * Calls a function.
   *
   * @param arguments in the layouts of their types
   * @return a value in the layout of {@code type}
   */
  @Nullable Object call(
      InterpretedFunction function,
      @Nullable Object[] arguments,
      IntFunction<DataType> types,
      DataType type);

  /** The triggers for one modification; the caller closes them. */
  Triggers triggers();

  /** How many triggers are running inside each other. */
  default int triggerDepth() {
    return 0;
  }
}

package io.phenixdb.executor.function.standard;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Functions with which a plan refuses to answer from rows that are known to be incomplete. */
public enum CompletenessFunction implements ComputedFunction {
  /** Raises 55000. Argument: the name of a materialized view without data. */
  REFUSE_UNPOPULATED(takes(VARCHAR).gives(BOOLEAN)),

  /**
   * Returns a moment, or raises 55000 if it precedes the complete history. Arguments: the moment,
   * the start of that history, the name of its table.
   */
  WITHIN_HISTORY(takes(TIMESTAMP_TZ, TIMESTAMP_TZ, VARCHAR).gives(TIMESTAMP_TZ));

  private final Declaration declaration;

  CompletenessFunction(Declaration declaration) {
    this.declaration = declaration.hidden().of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        switch (this) {
          case REFUSE_UNPOPULATED ->
              (args, row) -> {
                throw incomplete(
                    "materialized view %s has not been populated; run REFRESH MATERIALIZED VIEW"
                        .formatted(args.string(0, row)));
              };
          case WITHIN_HISTORY -> CompletenessFunction::withinHistory;
        };
    return function.appending();
  }

  private static long withinHistory(Arguments args, int row) {
    long moment = args.longAt(0, row);
    long since = args.longAt(1, row);
    if (moment < since) {
      ZoneId zone = ZoneOffset.UTC;
      throw incomplete(
          "the history of table %s is complete only since %s, so it cannot be read as of %s; FOR SYSTEM_TIME ALL returns the versions that are left"
              .formatted(
                  args.string(2, row),
                  ValueText.standard(TIMESTAMP_TZ, since, zone),
                  ValueText.standard(TIMESTAMP_TZ, moment, zone)));
    }
    return moment;
  }

  private static DatabaseException incomplete(String message) {
    return new DatabaseException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message);
  }
}

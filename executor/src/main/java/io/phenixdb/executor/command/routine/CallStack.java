package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.Step;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The routines that one statement is running. Confined to the statement's thread. */
final class CallStack {
  /** The outermost comes first. */
  final List<Frame> frames = new ArrayList<>(0);

  private @Nullable DatabaseException failure;
  private List<Place> failedAt = List.of();

  /** A routine at one of its steps, or at none while it declares its variables. */
  record Place(FunctionDefinition function, @Nullable Step step, @Nullable String executed) {}

  /** Where the routines are now, the innermost first. */
  List<Place> places() {
    List<Place> places = new ArrayList<>(frames.size());
    for (Frame frame : frames.reversed()) {
      places.add(new Place(frame.definition(), frame.step, frame.executed));
    }
    return places;
  }

  /** Where the routines were when an error was first passed to this method. */
  List<Place> origin(DatabaseException error) {
    failedAt = error.equals(failure) ? failedAt : places();
    failure = error;
    return failedAt;
  }

  /** The text of PG_CONTEXT. */
  static String text(List<Place> places, Statements statements) {
    List<String> lines = new ArrayList<>();
    for (Place place : places) {
      FunctionDefinition function = place.function();
      if (function.language() == FunctionDefinition.Language.SQL) {
        lines.add("SQL function \"" + function.name().name() + '"');
        continue;
      }
      if (place.step() instanceof Step.Run run
          && (run.source().dynamic() ? place.executed() : run.source().sql().text())
              instanceof String sql) {
        lines.add("SQL statement \"" + sql + '"');
      }
      lines.add(
          "PL/pgSQL function "
              + statements.signature(function)
              + " "
              + statements.body(function).placeOf(place.step()));
    }
    return String.join("\n", lines);
  }

  /** Fails with 55006 if a command has altered a table whose trigger is running. */
  void requireUnchanged(Catalog before, Catalog after) {
    for (Frame frame : frames) {
      if (before.trigger(frame.owner()) instanceof TriggerDefinition trigger
          && before.table(trigger.tableId()) instanceof TableDefinition table
          && table.partitioning() == null
          && !(table.equals(after.table(table.id()))
              && before.indexesOf(table.id()).size() == after.indexesOf(table.id()).size())) {
        throw new DatabaseException(
            SqlState.OBJECT_IN_USE,
            "table " + table.name() + " cannot be altered while its trigger runs");
      }
    }
  }
}

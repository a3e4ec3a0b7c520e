package io.phenixdb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A trigger: a function that runs for the changes of a table. Immutable.
 *
 * @param id unique among all catalog objects, never used again
 * @param name unique among the triggers of its table, which run in the order of their names
 * @param before whether it runs before a row is written, and may change it
 * @param columns names of the columns whose assignment makes an UPDATE one that it runs for; empty
 *     for any
 * @param condition what must be true of OLD and NEW, in SQL, or null
 * @param eachRow whether it runs for each row, not once for a statement
 * @param arguments what the function finds in TG_ARGV
 */
public record TriggerDefinition(
    long id,
    String name,
    long tableId,
    boolean before,
    List<Event> events,
    List<String> columns,
    @Nullable String condition,
    boolean eachRow,
    long functionId,
    List<String> arguments) {
  public TriggerDefinition {
    events = List.copyOf(events);
    columns = List.copyOf(columns);
    arguments = List.copyOf(arguments);
  }

  /** The trigger with other columns and another condition. */
  public TriggerDefinition with(List<String> otherColumns, @Nullable String otherCondition) {
    return new TriggerDefinition(
        id,
        name,
        tableId,
        before,
        events,
        otherColumns,
        otherCondition,
        eachRow,
        functionId,
        arguments);
  }

  /** What happens to rows. */
  public enum Event {
    INSERT,
    UPDATE,
    DELETE
  }
}

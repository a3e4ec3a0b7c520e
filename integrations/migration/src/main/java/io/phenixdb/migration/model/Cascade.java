package io.phenixdb.migration.model;

import java.util.List;

/**
 * The referential actions of a foreign key, for a source whose change log omits their effects.
 * Tables have their source names, and columns their target names.
 *
 * @param collations by which the source compares each column; empty for one that is no string
 */
public record Cascade(
    TableName parent,
    List<String> parentColumns,
    TableName child,
    List<String> childColumns,
    List<String> collations,
    Action onDelete,
    Action onUpdate) {

  /** What happens to the referencing rows. */
  public enum Action {
    NONE,
    CASCADE,
    SET_NULL
  }

  public boolean isActive() {
    return onDelete != Action.NONE || onUpdate != Action.NONE;
  }

  /** The action that a change of a row of the parent table sets off. */
  public Action actionFor(Change change) {
    if (change instanceof Change.Insert || !change.table().source().equals(parent)) {
      return Action.NONE;
    }
    int[] referenced = change.table().positions(parentColumns);
    return switch (change) {
      case Change.Delete delete when delete.cascades() -> onDelete;
      case Change.Update update
          when update.cascades()
              && !update.before().select(referenced).equals(update.after().select(referenced)) ->
          onUpdate;
      case Change.Insert _, Change.Update _, Change.Delete _, Change.Truncate _ -> Action.NONE;
    };
  }
}

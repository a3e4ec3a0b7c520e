package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** A statement about functions, procedures or triggers other than CREATE, or DO. */
public final class RoutineStatement extends VerbatimStatement {
  /** What the statement does. */
  public final Action action;

  /** What the statement does. */
  public sealed interface Action {}

  /** DROP FUNCTION, PROCEDURE or ROUTINE. */
  public record Drop(List<RoutineName> names, boolean ifExists, boolean cascade)
      implements Action {}

  /** ALTER FUNCTION with clauses of CREATE FUNCTION. */
  public record Alter(RoutineName name, CreateFunction.Traits traits) implements Action {}

  /** ALTER FUNCTION with RENAME TO or SET SCHEMA; null for the part of the name that stays. */
  public record Rename(RoutineName name, @Nullable String schema, @Nullable String newName)
      implements Action {}

  /** COMMENT ON FUNCTION. */
  public record Comment(RoutineName name, @Nullable String comment) implements Action {}

  /** DROP TRIGGER. */
  public record DropTrigger(String name, List<String> table, boolean ifExists) implements Action {}

  /** ALTER TRIGGER with RENAME TO. */
  public record RenameTrigger(String name, List<String> table, String newName) implements Action {}

  /** CREATE OPERATOR CLASS, with the function that stands for the class. */
  public record CreateHashClass(RoutineName name, CreateFunction function) implements Action {}

  /** DO. */
  public record Do(String body) implements Action {}

  RoutineStatement(SqlParserPos position, String title, Action action, String text) {
    super(position, title, text);
    this.action = action;
  }
}

package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.routine.CreateTrigger;
import io.phenixdb.parser.routine.RoutineStatement;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.WrittenSql;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans CREATE TRIGGER and DROP TRIGGER. */
public record TriggerPlanner(DdlScope scope) {

  /** Plans CREATE TRIGGER. */
  public Command create(CreateTrigger statement) {
    CreateTrigger.Clauses clauses = statement.clauses;
    SqlIdentifier written = new SqlIdentifier(clauses.table(), statement.getParserPosition());
    Subject subject = subject(written);
    TriggerDefinition known = find(subject, clauses.name());
    if (known != null && !clauses.replace()) {
      throw StatementErrors.at(
          statement,
          SqlState.DUPLICATE_OBJECT,
          "trigger \"" + clauses.name() + "\" of table " + subject.name() + " already exists",
          "write CREATE OR REPLACE TRIGGER");
    }
    TableDefinition table = subject.table();
    checkTiming(statement, subject);
    if (table != null) {
      for (String column : clauses.columns()) {
        CatalogNames.column(table, new SqlIdentifier(column, statement.getParserPosition()));
        if (Collections.frequency(clauses.columns(), column) > 1) {
          throw StatementErrors.at(
              statement, SqlState.DUPLICATE_COLUMN, "column \"" + column + "\" is listed twice");
        }
      }
    }
    TriggerDefinition.BuiltIn builtIn = builtIn(statement, table);
    CreateTrigger.Options options = clauses.options();
    TriggerDefinition trigger =
        new TriggerDefinition(
            known == null ? scope.newId() : known.id(),
            clauses.name(),
            table == null ? subject.id() : table.id(),
            clauses.before(),
            clauses.events().stream().map(TriggerDefinition.Event::valueOf).toList(),
            clauses.columns(),
            WrittenSql.storedExpression(clauses.condition()),
            clauses.eachRow(),
            builtIn == null ? function(statement).id() : 0,
            clauses.arguments(),
            new TriggerDefinition.Options(
                options.oldTable(),
                options.newTable(),
                options.deferrable(),
                options.deferred(),
                false,
                table == null || table.id() == subject.id() ? 0 : subject.id(),
                null,
                null,
                builtIn,
                options.from() instanceof List<String> from
                    ? new TriggerDefinition.Constraint(
                        from.isEmpty()
                            ? 0
                            : subject(new SqlIdentifier(from, statement.getParserPosition())).id())
                    : null));
    check(statement, trigger, table);
    return DdlScope.changed(statement.title(), put(statement, trigger, table, clauses.replace()));
  }

  /**
   * The changes that store a trigger; 42710 if a partition would have two of its name.
   *
   * @param replace whether it takes the place of those in the partitions below it
   */
  public List<CatalogChange> put(
      SqlNode place, TriggerDefinition trigger, @Nullable TableDefinition table, boolean replace) {
    List<CatalogChange> changes = new ArrayList<>();
    for (TriggerDefinition other : scope.catalog().triggersOf(trigger.tableId())) {
      boolean replaced = reaches(trigger, other, table);
      if (reaches(other, trigger, table) || (replaced && !replace)) {
        throw StatementErrors.at(
            place,
            SqlState.DUPLICATE_OBJECT,
            "a partition would have two triggers named \"" + trigger.name() + '"');
      } else if (replaced) {
        changes.add(new CatalogChange.DropTrigger(other.id()));
      }
    }
    changes.add(new CatalogChange.PutTrigger(trigger));
    return changes;
  }

  /** Whether a row trigger applies to a partition below it that has a trigger of its name. */
  private static boolean reaches(
      TriggerDefinition upper, TriggerDefinition lower, @Nullable TableDefinition table) {
    long above = upper.traits().partitionId();
    long below = lower.traits().partitionId();
    return upper.eachRow()
        && upper.name().equals(lower.name())
        && below != 0
        && below != above
        && table != null
        && table.partitioning() != null
        && (above == 0
            || table.partitioning().path(below).stream().anyMatch(each -> each.viewId() == above));
  }

  /**
   * What a trigger is for: a table, a partition or a view.
   *
   * @param table that has the rows; null for a view
   */
  private record Subject(long id, String name, @Nullable TableDefinition table) {}

  private Subject subject(SqlIdentifier name) {
    ViewDefinition view =
        scope.names().findTable(name) == null
            ? scope.names().find(name, scope.catalog()::view)
            : null;
    if (view != null) {
      return new Subject(view.id(), view.name().name(), scope.catalog().partitioned(view.id()));
    }
    TableDefinition table = scope.names().allStored(name, "have triggers");
    return new Subject(table.id(), table.name().name(), table);
  }

  /** The rows of a view have INSTEAD OF triggers, and nothing else has. */
  private static void checkTiming(CreateTrigger statement, Subject subject) {
    CreateTrigger.Clauses clauses = statement.clauses;
    if (subject.table() != null) {
      if (clauses.instead()) {
        throw StatementErrors.at(
            statement,
            SqlState.WRONG_OBJECT_TYPE,
            "\"" + subject.name() + "\" is a table, which cannot have INSTEAD OF triggers");
      }
      return;
    }
    CreateTrigger.Options options = clauses.options();
    if ((clauses.eachRow() && !clauses.instead())
        || clauses.events().contains("TRUNCATE")
        || options.oldTable() != null
        || options.newTable() != null
        || options.deferrable()) {
      throw StatementErrors.at(
          statement,
          SqlState.WRONG_OBJECT_TYPE,
          "\""
              + subject.name()
              + "\" is a view, which has INSTEAD OF triggers for rows and plain triggers for statements");
    }
    if (clauses.instead() && !clauses.eachRow()) {
      throw StatementErrors.unsupported(
          statement, "INSTEAD OF triggers must be FOR EACH ROW", null);
    }
    if (clauses.condition() != null || !clauses.columns().isEmpty()) {
      throw StatementErrors.unsupported(
          statement, "the triggers of a view cannot have a WHEN condition or a column list", null);
    }
  }

  private void check(SqlNode place, TriggerDefinition trigger, @Nullable TableDefinition table) {
    TriggerDefinition.Options options = trigger.traits();
    boolean tables = options.oldTable() != null || options.newTable() != null;
    if (trigger.before() && (tables || options.deferrable())) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_OBJECT_DEFINITION,
          "only an AFTER trigger has transition tables or can be deferred");
    }
    if (trigger.events().contains(TriggerDefinition.Event.TRUNCATE)
        && (trigger.eachRow() || tables)) {
      throw StatementErrors.unsupported(
          place,
          "a TRUNCATE trigger sees no rows",
          "write FOR EACH STATEMENT, without REFERENCING");
    }
    if (trigger.events().contains(TriggerDefinition.Event.TRUNCATE) && options.partitionId() != 0) {
      throw StatementErrors.unsupported(place, "a partition has no TRUNCATE triggers", null);
    }
    boolean hasOld = !trigger.events().equals(List.of(TriggerDefinition.Event.INSERT));
    boolean hasNew = !trigger.events().equals(List.of(TriggerDefinition.Event.DELETE));
    if ((options.oldTable() != null && !hasOld) || (options.newTable() != null && !hasNew)) {
      throw missingRow(place);
    }
    if (table != null && trigger.condition() instanceof String condition) {
      scope
          .definitions()
          .validate(
              new StoredText(
                  StoredText.Kind.TRIGGER, table.id(), trigger.id(), trigger.name(), condition));
      List<String> rows =
          Stream.of(TriggerFunctions.NEW, TriggerFunctions.OLD)
              .filter(
                  row -> trigger.eachRow() && (row.equals(TriggerFunctions.OLD) ? hasOld : hasNew))
              .toList();
      try {
        scope.definitions().validateOver(rows, table, condition);
      } catch (DatabaseException _) {
        throw missingRow(place);
      }
    }
  }

  private static DatabaseException missingRow(SqlNode place) {
    return StatementErrors.at(
        place,
        SqlState.INVALID_OBJECT_DEFINITION,
        "the trigger reads an old or a new row that it never has");
  }

  /** The built-in function that the statement names, unless a user has defined one of that name. */
  private TriggerDefinition.@Nullable BuiltIn builtIn(
      CreateTrigger statement, @Nullable TableDefinition table) {
    CreateTrigger.Clauses clauses = statement.clauses;
    TriggerDefinition.BuiltIn function = TriggerFunctions.named(clauses.function());
    if (function == null
        || !UserFunctionNames.named(clauses.function(), scope.context()).isEmpty()) {
      return null;
    }
    boolean ofWords = function != TriggerDefinition.BuiltIn.SUPPRESS_REDUNDANT_UPDATES_TRIGGER;
    List<String> events = ofWords ? List.of("INSERT", "UPDATE") : List.of("UPDATE");
    String name = clauses.function().getLast();
    if (table == null
        || !clauses.before()
        || !clauses.eachRow()
        || !events.containsAll(clauses.events())) {
      throw StatementErrors.at(
          statement,
          SqlState.INVALID_OBJECT_DEFINITION,
          "%s must run BEFORE %s, FOR EACH ROW".formatted(name, String.join(" or ", events)));
    } else if (ofWords && clauses.arguments().size() <= TriggerFunctions.BEFORE_TEXTS) {
      throw StatementErrors.at(
          statement,
          SqlState.INVALID_ARGUMENT,
          name + " takes a tsvector column, a configuration and at least one text column");
    }
    return function;
  }

  private FunctionDefinition function(CreateTrigger statement) {
    List<String> name = statement.clauses.function();
    FunctionDefinition function =
        UserFunctionNames.named(name, scope.context()).stream()
            .filter(each -> each.inputs().isEmpty())
            .findFirst()
            .orElse(null);
    if (function == null) {
      throw StatementErrors.at(
          statement,
          SqlState.UNDEFINED_FUNCTION,
          "function " + String.join(".", name) + "() does not exist");
    }
    if (!function.isOfTriggers()) {
      throw StatementErrors.at(
          statement,
          SqlState.INVALID_OBJECT_DEFINITION,
          "function " + function.name().name() + " must return type trigger");
    }
    return function;
  }

  private @Nullable TriggerDefinition find(Subject table, String name) {
    return scope
        .catalog()
        .triggersOf(table.table() == null ? table.id() : table.table().id())
        .stream()
        .filter(trigger -> trigger.relationId() == table.id() && trigger.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Plans DROP TRIGGER. */
  Command drop(RoutineStatement statement, RoutineStatement.DropTrigger drop) {
    SqlIdentifier written = new SqlIdentifier(drop.table(), statement.getParserPosition());
    boolean exists =
        scope.names().findTable(written) != null
            || scope.names().find(written, scope.catalog()::view) != null;
    Subject table = drop.ifExists() && !exists ? null : subject(written);
    if (table == null || (drop.ifExists() && find(table, drop.name()) == null)) {
      return DdlScope.skipped(statement.title(), missing(drop.name(), drop.table().getLast()));
    }
    return DdlScope.changed(
        statement.title(),
        List.of(new CatalogChange.DropTrigger(required(statement, table, drop.name()).id())));
  }

  /** Plans ALTER TRIGGER. */
  Command rename(RoutineStatement statement, RoutineStatement.RenameTrigger rename) {
    Subject table = subject(new SqlIdentifier(rename.table(), statement.getParserPosition()));
    if (!rename.newName().equals(rename.name()) && find(table, rename.newName()) != null) {
      throw StatementErrors.at(
          statement,
          SqlState.DUPLICATE_OBJECT,
          "trigger \"" + rename.newName() + "\" already exists");
    }
    TriggerDefinition renamed = required(statement, table, rename.name()).named(rename.newName());
    return DdlScope.changed(statement.title(), put(statement, renamed, table.table(), false));
  }

  /** A trigger of a table; 42704 for an unknown name. */
  private TriggerDefinition required(SqlNode place, Subject table, String name) {
    TriggerDefinition trigger = find(table, name);
    if (trigger == null) {
      throw StatementErrors.at(place, SqlState.UNDEFINED_OBJECT, missing(name, table.name()));
    }
    return trigger;
  }

  private static String missing(String trigger, String table) {
    return "trigger \"" + trigger + "\" for table \"" + table + "\" does not exist";
  }
}

package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.routine.CreateTrigger;
import io.phenixdb.parser.routine.DropRoutine;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.planner.routine.TriggerBody;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** Plans CREATE TRIGGER and DROP TRIGGER. */
public final class TriggerPlanner {
  private final DdlScope scope;

  /** Plans with the catalog and the names of a statement. */
  public TriggerPlanner(DdlScope scope) {
    this.scope = scope;
  }

  /** Plans CREATE TRIGGER. */
  public Command create(CreateTrigger statement) {
    CreateTrigger.Clauses clauses = statement.clauses();
    TableDefinition table =
        scope
            .names()
            .allStored(
                new SqlIdentifier(clauses.table(), statement.getParserPosition()), "have triggers");
    TriggerDefinition known = find(table, clauses.name());
    if (known != null && !clauses.replace()) {
      throw StatementErrors.at(
          statement,
          SqlState.DUPLICATE_OBJECT,
          "trigger \"" + clauses.name() + "\" of table " + table.name().name() + " already exists",
          "write CREATE OR REPLACE TRIGGER");
    }
    for (String column : clauses.columns()) {
      CatalogNames.column(table, new SqlIdentifier(column, statement.getParserPosition()));
    }
    FunctionDefinition function = function(statement);
    TriggerDefinition trigger =
        new TriggerDefinition(
            known == null ? scope.newId() : known.id(),
            clauses.name(),
            table.id(),
            clauses.before(),
            clauses.events().stream().map(TriggerDefinition.Event::valueOf).toList(),
            clauses.columns(),
            clauses.condition(),
            clauses.eachRow(),
            function.id(),
            clauses.arguments());
    // What a body cannot do is told now, not at the first change of the table.
    trigger.events().forEach(event -> TriggerBody.of(trigger, function, table, event));
    return DdlScope.changed(statement.title(), List.of(new CatalogChange.PutTrigger(trigger)));
  }

  private FunctionDefinition function(CreateTrigger statement) {
    List<String> name = statement.clauses().function();
    FunctionDefinition function = new FunctionPlanner(scope).find(name);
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

  private @Nullable TriggerDefinition find(TableDefinition table, String name) {
    return scope.catalog().triggersOf(table.id()).stream()
        .filter(trigger -> trigger.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Plans DROP TRIGGER. */
  public Command drop(DropRoutine statement) {
    String name = statement.names().getFirst().getLast();
    SqlIdentifier written = new SqlIdentifier(statement.table(), statement.getParserPosition());
    TableDefinition table =
        statement.ifExists() ? scope.names().findTable(written) : scope.names().table(written);
    TriggerDefinition trigger = table == null ? null : find(table, name);
    if (trigger != null) {
      return DdlScope.changed(
          statement.title(), List.of(new CatalogChange.DropTrigger(trigger.id())));
    }
    String missing =
        table == null
            ? "relation \"" + String.join(".", statement.table()) + "\" does not exist"
            : "trigger \"" + name + "\" for table \"" + table.name().name() + "\" does not exist";
    if (!statement.ifExists()) {
      throw StatementErrors.at(statement, SqlState.UNDEFINED_OBJECT, missing);
    }
    return DdlScope.skipped(statement.title(), missing);
  }
}

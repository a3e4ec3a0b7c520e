package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.error.SqlState;

/** Plans VALIDATE CONSTRAINT and ALTER CONSTRAINT. */
final class ConstraintStates {
  private final Alteration alteration;
  private final NamedAction action;
  private final String name;

  /** Plans an action; 42704 when the table has no constraint of its name. */
  ConstraintStates(Alteration alteration, NamedAction action) {
    this.alteration = alteration;
    this.action = action;
    this.name = CatalogNames.last(action.name);
    if (!alteration.draft.isConstraint(name)) {
      throw StatementErrors.at(
          action,
          SqlState.UNDEFINED_OBJECT,
          "constraint \"%s\" of table \"%s\" does not exist"
              .formatted(name, alteration.draft.name.name()));
    }
  }

  /** Checks the rows that are older than the constraint. */
  void validate() {
    TableDraft draft = alteration.draft;
    draft.foreignKeys.replaceAll(key -> key.name().equals(name) ? key.validated() : key);
    for (int i = 0; i < draft.checks.size(); i++) {
      CheckDefinition check = draft.checks.get(i);
      if (check.name().equals(name) && check.notValid()) {
        draft.checks.set(i, check.withNotValid(false));
        alteration.verify(action, check, null);
      }
    }
  }

  /** Changes when a foreign key is checked. */
  void time(boolean deferrable, boolean deferred) {
    if (alteration.draft.foreignKeys.stream().noneMatch(key -> key.name().equals(name))) {
      throw StatementErrors.at(
          action, SqlState.WRONG_OBJECT_TYPE, "constraint \"" + name + "\" is not a foreign key");
    }
    alteration.draft.foreignKeys.replaceAll(
        key -> key.name().equals(name) ? key.timed(deferrable, deferred) : key);
  }
}

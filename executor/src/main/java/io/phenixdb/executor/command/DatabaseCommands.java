package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * CREATE DATABASE and DROP DATABASE. Neither can be undone, so neither runs in a transaction.
 * Stateless.
 */
final class DatabaseCommands {
  private DatabaseCommands() {}

  static Outcome create(Command.CreateDatabase create, CommandContext context) {
    requireNoTransaction("CREATE DATABASE", context);
    if (create.ifNotExists() && context.databases().names().contains(create.name())) {
      context.skipped("database \"" + create.name() + "\" already exists");
      return Outcome.DONE;
    }
    context
        .databases()
        .create(
            create.name(),
            create.template(),
            create.owner(),
            context.activity().cancellation()::check);
    audit("CREATE DATABASE " + create.name(), context);
    return Outcome.DONE;
  }

  static Outcome drop(Command.DropDatabase drop, CommandContext context) {
    requireNoTransaction("DROP DATABASE", context);
    if (drop.ifExists() && !context.databases().names().contains(drop.name())) {
      context.skipped("database \"" + drop.name() + "\" does not exist");
      return Outcome.DONE;
    }
    if (drop.name().equals(context.databaseName())) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE, "cannot drop the currently open database");
    }
    context.databases().drop(drop.name(), drop.force(), context.activity().cancellation()::check);
    audit("DROP DATABASE " + drop.name(), context);
    return Outcome.DONE;
  }

  private static void audit(String statement, CommandContext context) {
    context.engine().journal().audit("DDL", context.session().user(), statement);
  }

  static void requireNoTransaction(String what, CommandContext context) {
    if (context.session().inTransaction()) {
      throw new DatabaseException(
          SqlState.ACTIVE_TRANSACTION, what + " cannot run inside a transaction block");
    }
  }
}

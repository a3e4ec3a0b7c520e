package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** BEGIN, COMMIT, ROLLBACK and LOCK TABLE. */
final class TransactionCommands {

  static Outcome begin(Command.Begin begin, CommandContext context) {
    Outcome outcome = context.begin(begin.isolation(), begin.readOnly());
    if (begin.deferrable()) {
      context.setOption(SettingDefinition.TRANSACTION_DEFERRABLE, "on", true);
    }
    return outcome;
  }

  Outcome commit(Command.Commit commit, CommandContext context) {
    return end("COMMIT", commit.chain(), context, context.session()::commit);
  }

  Outcome rollback(Command.Rollback rollback, CommandContext context) {
    return end("ROLLBACK", rollback.chain(), context, context.session()::rollback);
  }

  private static Outcome end(String name, boolean chain, CommandContext context, Runnable end) {
    Session session = context.session();
    boolean open = session.inTransaction();
    if (chain) {
      requireTransaction(name + " AND CHAIN", session);
      boolean deferrable = session.option(SettingDefinition.TRANSACTION_DEFERRABLE).equals("on");
      Command.Begin modes = new Command.Begin(session.isolation(), session.readOnly(), deferrable);
      return begin(context.endAndChain(modes, end), context);
    }
    end.run();
    return open
        ? Outcome.DONE
        : Outcome.warning("no transaction is open; " + name + " did nothing");
  }

  Outcome savepoint(Command.Savepoint savepoint, CommandContext context) {
    inBlock("SAVEPOINT", context).savepoint(savepoint.name());
    return Outcome.DONE;
  }

  Outcome release(Command.ReleaseSavepoint savepoint, CommandContext context) {
    inBlock("RELEASE SAVEPOINT", context).releaseSavepoint(savepoint.name());
    return Outcome.DONE;
  }

  Outcome rollbackTo(Command.RollbackToSavepoint savepoint, CommandContext context) {
    inBlock("ROLLBACK TO SAVEPOINT", context).rollbackToSavepoint(savepoint.name());
    return Outcome.DONE;
  }

  /** The session, which in auto-commit mode must have begun a transaction. */
  private static Session inBlock(String what, CommandContext context) {
    if (context.session().autoCommit()) {
      requireTransaction(what, context.session());
    }
    return context.session();
  }

  Outcome lock(Command.LockTables lock, CommandContext context) {
    if (lock.explicit() && context.session().autoCommit()) {
      requireTransaction("LOCK TABLE", context.session());
    }
    // A transaction that cannot write has its snapshot, which protects it as an intention lock
    // would.
    boolean onlyReads =
        context.session().readOnly()
            || !(context.engine().mayWrite() || context.engine().writesOnEveryNode());
    if (!onlyReads || !lock.mode().isIntention()) {
      for (TableDefinition table : lock.tables()) {
        if (lock.explicit()) {
          context.transaction().lockExplicitly(table, lock.mode(), lock.atOnce());
        } else {
          context.transaction().lock(table, lock.mode(), lock.atOnce());
        }
      }
    }
    return Outcome.DONE;
  }

  private static void requireTransaction(String what, Session session) {
    if (!session.inTransaction()) {
      throw new DatabaseException(
          SqlState.NO_ACTIVE_TRANSACTION, what + " needs an open transaction; write BEGIN first");
    }
  }
}

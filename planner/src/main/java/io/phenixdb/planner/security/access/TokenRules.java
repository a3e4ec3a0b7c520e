package io.phenixdb.planner.security.access;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.TokenLimits;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the restrictions that a session's token places on its role. The rules also hold for
 * superusers and in SECURITY DEFINER functions. Each check raises 42501.
 *
 * <p>Views, policies, defaults and constraints may read tables that the token does not list: the
 * holder of a narrowed token cannot write such definitions.
 */
final class TokenRules {
  private final @Nullable TokenLimits token;
  private final boolean inDefinition;

  TokenRules(PlanningContext context) {
    this.token = context.token();
    this.inDefinition = context.definition() != null;
  }

  /** Checks the use of a privilege on an object. */
  void require(Privilege privilege, SecuredObject.Kind kind, QualifiedName name) {
    if (token == null) {
      return;
    }
    boolean allowed =
        switch (kind) {
          case TABLE, VIEW ->
              (inDefinition && privilege == Privilege.SELECT)
                  || token.allows(privilege, name.schema(), name.name());
          case SEQUENCE ->
              inDefinition || token.allows(Privilege.INSERT, name.schema(), name.name());
          // The tables of a graph and the statements of a function are checked by themselves.
          case GRAPH, FUNCTION, SCHEMA, SERVER, TYPE, COLLATION, DATABASE, PUBLICATION -> true;
        };
    if (!allowed) {
      throw AccessCheck.refused(
          "the token does not allow " + privilege + " on " + kind.words() + " " + name);
    }
  }

  /** Checks something that only superusers may do. */
  void requireUnlimited(String what) {
    if (token != null && token.isNarrowed() && !inDefinition) {
      throw AccessCheck.refused("a narrowed token may not " + what);
    }
  }

  /** Checks the kind of a statement. */
  void require(PlannedStatement statement) {
    if (token != null
        && statement instanceof Command command
        && (changesRoles(command) || (token.isNarrowed() && !isForNarrowedTokens(command)))) {
      throw AccessCheck.refused("the token does not allow " + StatementTag.of(command));
    }
  }

  /** A password or a new role would outlive the token. */
  private static boolean changesRoles(Command command) {
    return command instanceof Command.ChangeCatalog change
        && change.changes().stream()
            .anyMatch(each ->
                each instanceof CatalogChange.PutRole || each instanceof CatalogChange.DropRole);
  }

  /** An allow-list, so that a new kind of command is refused. */
  private static boolean isForNarrowedTokens(Command command) {
    return switch (command) {
      case Command.CopyFrom _,
          Command.Truncate _,
          Command.LockTables _,
          Command.RunProcedure _,
          Command.TeachEdges _,
          Command.Begin _,
          Command.Commit _,
          Command.Rollback _,
          Command.Savepoint _,
          Command.ReleaseSavepoint _,
          Command.RollbackToSavepoint _,
          Command.SetTransaction _,
          Command.SetSnapshot _,
          Command.SetConstraints _,
          Command.SetOption _,
          Command.SetLocal _,
          Command.SetSchema _,
          Command.SetRole _,
          Command.ShowOption _,
          Command.Discard _,
          Command.Unlisten _,
          Command.PrepareNamed _,
          Command.ExecuteNamed _,
          Command.DeallocateNamed _,
          Command.CreateToken _,
          Command.RevokeToken _ ->
          true;
      default -> false;
    };
  }
}

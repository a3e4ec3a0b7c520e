package io.phenixdb.planner.security.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.DependencyGraph;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.column.type.DataType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the user may do what a planned statement does. The switches name every kind of statement
 * and change, so that a new one cannot pass unseen. Read privileges are checked during planning.
 */
public final class StatementAuthorization {
  private final AccessCheck check;
  private final Catalog catalog;
  private final AccessControl access;
  private final Predicate<ModifyPlan> authorized;
  private final String user;
  private final String temporarySchema;

  private StatementAuthorization(PlanningContext context, Predicate<ModifyPlan> authorized) {
    this.authorized = authorized;
    this.check = new AccessCheck(context);
    this.catalog = context.catalog();
    this.access = catalog.access();
    this.user = context.user();
    this.temporarySchema = context.temporarySchema();
  }

  /**
   * The statement, when the user may run it; objects that it creates become {@link NewObjects}.
   *
   * @param authorized tells changes that were checked before: those through views
   * @throws io.phenixdb.storage.error.DatabaseException 42501 when the user may not
   */
  public static PlannedStatement authorize(
      PlannedStatement statement, PlanningContext context, Predicate<ModifyPlan> authorized) {
    return authorize(statement, context, authorized, false);
  }

  /**
   * The same for a part of a statement. One of ALTER creates tables and schemas only as copies of
   * others.
   */
  private static PlannedStatement authorize(
      PlannedStatement statement,
      PlanningContext context,
      Predicate<ModifyPlan> authorized,
      boolean inAlter) {
    boolean copies =
        inAlter
            || (statement instanceof Command command
                && StatementTag.of(command).startsWith("ALTER"));
    new TokenRules(context).require(statement);
    if (statement instanceof Command.Stages all) {
      return new Command.Stages(
          all.tag(),
          all.stages().stream()
              .<Function<PlanningContext, Command>>map(
                  stage -> now -> (Command) authorize(stage.apply(now), now, authorized, copies))
              .toList());
    }
    if (statement instanceof Command.CopyRows(var definition, var rows, var target, var strays)) {
      return new Command.CopyRows(
          (Command.ChangeAndFill) authorize(definition, context, authorized, true),
          rows,
          target,
          strays);
    }
    if (statement instanceof Command.InSteps all) {
      return new Command.InSteps(
          all.tag(),
          all.values(),
          values ->
              all.steps().apply(values).stream()
                  .map(step -> (Command) authorize(step, context, authorized, copies))
                  .toList());
    }
    StatementAuthorization authorization = new StatementAuthorization(context, authorized);
    if (!context.catalog().access().isSuperuser(context.user())
        || !context.externalAccess()
        || context.token() != null) {
      authorization.require(statement);
    }
    return new NewObjects(context, copies).owned(statement);
  }

  private void require(PlannedStatement statement) {
    switch (statement) {
      case PlannedStatement.Query ignored -> {}
      case PlannedStatement.Explain ignored -> {} // its statement was authorized by itself
      case PlannedStatement.Modification modification -> modification(modification.plan());
      case Command command -> command(command);
    }
  }

  private void modification(ModifyPlan plan) {
    if (authorized.test(plan)) {
      return;
    }
    switch (plan) {
      case ModifyPlan.Insert insert -> {
        check.require(Privilege.INSERT, insert.table());
        ModifyPlan.OnConflict conflict = insert.onConflict();
        if (conflict != null) {
          check.require(Privilege.SELECT, insert.table());
          if (conflict.update() != null) {
            check.require(Privilege.UPDATE, insert.table());
          }
        }
      }
      case ModifyPlan.Update update -> check.require(Privilege.UPDATE, update.table());

      case ModifyPlan.Delete delete -> check.require(Privilege.DELETE, delete.table());
      case ModifyPlan.Merge merge -> {
        check.require(Privilege.INSERT, merge.table());
        check.require(Privilege.UPDATE, merge.table());
        check.require(Privilege.DELETE, merge.table());
      }

      case ModifyPlan.WithModifications all -> {
        for (PhysicalPlan part : all.inputs()) {
          if (part instanceof ModifyPlan inner) {
            modification(inner);
          }
        }
      }
    }
  }

  private void command(Command command) {
    switch (command) {
      case Command.ChangeCatalog change -> changes(change.changes());
      case Command.ChangeAndFill change -> {
        changes(change.changes());
        changes(change.after());
      }
      case Command.CreateTableAs create -> changes(create.changes());
      case Command.Cluster cluster -> owner(cluster.table());
      case Command.SetTier move -> move.parts().forEach(part -> owner(part.table()));
      case Command.RefreshView refresh -> owner(refresh.view());
      case Command.RefreshContinuous refresh -> owner(refresh.view());
      case Command.SetFinalBefore set -> owner(set.view());
      case Command.PrepareNamed ignored -> {} // what it names is planned when it is executed
      case Command.ExecuteNamed ignored -> {}
      case Command.DeallocateNamed ignored -> {}
      case Command.Truncate truncate -> {
        truncate.tables().forEach(table -> check.require(Privilege.TRUNCATE, table));
        truncate.partitions().forEach(rows -> check.require(Privilege.TRUNCATE, rows.table()));
      }
      case Command.InSteps _, Command.CopyRows _ -> {} // their parts are authorized
      case Command.RestartSequence restart -> sequence(restart.sequence(), Set.of());
      case Command.CopyFrom copy -> {
        if (copy.file() != null) { // else the INSERT is checked when it is planned
          check.requireExternalAccess(PredefinedRole.READ_SERVER_FILES, "read files of the server");
        }
      }
      case Command.CopyTo ignored ->
          check.requireExternalAccess(
              PredefinedRole.WRITE_SERVER_FILES, "write files of the server");
      case Command.Checkpoint ignored ->
          check.requireRole(PredefinedRole.CHECKPOINT, "make a checkpoint");
      case Command.RotateEncryptionKey ignored ->
          check.requireSuperuser("rotate the encryption key");
      case Command.ChangeShards _, Command.PlaceShards _ ->
          check.requireSuperuser("change the shards");
      case Command.ChangeNodes ignored -> check.requireSuperuser("change the nodes of the cluster");
      case Command.CheckDatabase ignored -> check.requireSuperuser("check the database");
      case Command.BackupDatabase ignored -> check.requireExternalAccess("back the database up");
      case Command.VerifyBackup ignored -> check.requireExternalAccess("read backups");
      case Command.RestoreDatabase ignored -> check.requireExternalAccess("restore a database");
      case Command.AlterSystem ignored -> check.requireSuperuser("change settings of the system");
      case Command.Analyze analyze -> ownerOfAll(analyze.tables(), "analyze");
      case Command.Erase erase -> ownerOfAll(erase.tables(), "vacuum");
      case Command.AnalyzeCompression analyze -> owner(analyze.table());
      case Command.LockTables lock ->
          lock.tables()
              .forEach(table ->
                  check.require(
                      lock.mode().isIntention() ? Privilege.SELECT : Privilege.UPDATE, table));
      case Command.Discard ignored -> {}
      case Command.CreateToken _, Command.RevokeToken _ -> {} // checked against the session's token
      case Command.CreateDatabase create -> database(create);
      case Command.DropDatabase drop -> {
        check.requireCreateDb("drop databases");
        check.requireDatabaseOwner(drop.name(), "drop");
        if (drop.force()) {
          check.requireRole(PredefinedRole.SIGNAL_BACKEND, "end the sessions of a database");
        }
      }
      case Command.Stages ignored -> {} // each is authorized when it is planned

      case Command.SetConstraints ignored -> {}
      case Command.TeachEdges _ -> {} // checked with the arguments
      case Command.RunProcedure ignored -> {} // its statements are checked as they run
      case Command.Begin ignored -> {}
      case Command.Commit ignored -> {}
      case Command.Rollback ignored -> {}
      case Command.TwoPhase _ -> {} // the owner is known when it runs
      case Command.Savepoint ignored -> {}
      case Command.ReleaseSavepoint ignored -> {}
      case Command.RollbackToSavepoint ignored -> {}
      case Command.SetOption ignored -> {}
      case Command.ShowOption ignored -> {}
      case Command.SetSchema ignored -> {}
      case Command.SetRole ignored -> {} // the session knows the user whose role it becomes
      case Command.SetLocal ignored -> {}
      case Command.Listen ignored -> {}
      case Command.Unlisten ignored -> {}
      case Command.Notify ignored -> {}
      case Command.SetTransaction _, Command.SetSnapshot _ -> {}
    }
  }

  private void database(Command.CreateDatabase create) {
    check.requireCreateDb("create databases");
    if (create.template() instanceof String template) {
      check.requireDatabaseOwner(template, "copy");
    }
    if (create.owner() == null || !access.withSettable(user).contains(create.owner())) {
      check.requireSuperuser("create a database for another role");
    }
  }

  /** The owner of an identity column's sequence is that of its table. */
  private void sequence(SequenceDefinition sequence, Set<Long> created) {
    if (sequence.ownerTableId() != 0) {
      owner(sequence.ownerTableId(), created);
    } else {
      owner(Kind.SEQUENCE, sequence.id());
    }
  }

  private void changes(List<CatalogChange> changes) {
    Set<Long> created = new HashSet<>();
    for (CatalogChange change : changes) {
      if (change instanceof CatalogChange.CreateTable create) {
        created.add(create.table().id());
      }
    }
    changes.forEach(change -> change(change, created));
  }

  private void change(CatalogChange change, Set<Long> created) {
    switch (change) {
      case CatalogChange.CreateSchema create -> {
        if (!create.name().equals(temporarySchema)) {
          check.requireCreateSchema();
        }
      }
      case CatalogChange.DropSchema drop when drop.destroysKey() ->
          check.requireSuperuser("destroy an encryption key");
      case CatalogChange.DropSchema drop ->
          check.requireOwner(SecuredObject.schema(drop.name()), drop.name());
      case CatalogChange.CreateTable create -> {
        check.requireCreate(create.table().name().schema());
        references(create.table(), null);
      }
      case CatalogChange.AlterTable alter -> {
        TableDefinition before = catalog.table(alter.table().id());
        if (before != null) {
          owner(before);
          references(alter.table(), before);
          // Another name reaches another table of the source.
          if (before.isForeign()
              && !ForeignOption.sourceName(before)
                  .equals(ForeignOption.sourceName(alter.table()))) {
            check.requireServer(catalog.serverOf(before));
          }
          if (!before.name().equals(alter.table().name())
              || alter.table().declaredKeys().size() > before.declaredKeys().size()) {
            check.requireCreate(alter.table().name().schema());
          }
        }
      }
      case CatalogChange.DropTable drop -> owner(drop.tableId(), created);
      case CatalogChange.CreateView create -> {
        ViewDefinition replaced = NewObjects.replaced(create.view(), catalog);
        if (replaced != null) {
          owner(Kind.VIEW, replaced.id());
        }
        check.requireCreate(create.view().name().schema());
      }
      case CatalogChange.DropView drop -> owner(Kind.VIEW, drop.viewId());
      case CatalogChange.CreateIndex(var index) -> index(index.name(), index.tableId(), created);
      case CatalogChange.CreateVectorIndex(var index) ->
          index(index.name(), index.tableId(), created);
      case CatalogChange.CreateTextIndex(var index) ->
          index(index.name(), index.tableId(), created);
      case CatalogChange.DropIndex drop ->
          owner(
              catalog.tableOfIndex(drop.indexId()) instanceof TableDefinition table
                  ? table.id()
                  : 0,
              created);
      case CatalogChange.CreateSequence create ->
          check.requireCreate(create.sequence().name().schema());
      case CatalogChange.AlterSequence alter -> {
        SequenceDefinition before = catalog.sequence(alter.sequence().id());
        if (before != null) {
          sequence(before, created);
          if (!before.name().equals(alter.sequence().name())) {
            check.requireCreate(alter.sequence().name().schema());
          }
        }
        if (alter.sequence().ownerTableId() != 0) {
          owner(alter.sequence().ownerTableId(), created);
        }
      }
      case CatalogChange.DropSequence drop -> {
        SequenceDefinition sequence = catalog.sequence(drop.sequenceId());
        if (sequence != null) {
          sequence(sequence, created);
        }
      }
      case CatalogChange.CreateGraph create -> {
        if (DependencyGraph.replacedBy(create, catalog) instanceof SchemaMember replaced) {
          owner(Kind.GRAPH, replaced.id());
        }
        check.requireCreate(create.graph().name().schema());
      }
      case CatalogChange.DropGraph drop -> owner(Kind.GRAPH, drop.graphId());
      case CatalogChange.PutType put -> type(put.type());
      case CatalogChange.DropType drop ->
          ownerOrSchemaOwner(SecuredObject.of(Kind.TYPE, drop.typeId()));
      case CatalogChange.PutFunction put -> {
        check.requireCreate(put.function().name().schema());
        function(put.function().id(), put.function().traits().definer());
      }
      case CatalogChange.DropFunction drop -> function(drop.functionId(), false);
      case CatalogChange.PutTrigger put -> {
        trigger(put.trigger(), created);
        if (put.trigger().traits().builtIn() == null) {
          check.requireFunction(requireNonNull(catalog.function(put.trigger().functionId())));
        }
      }
      case CatalogChange.DropTrigger drop -> trigger(catalog.trigger(drop.triggerId()), created);
      // RolePlanner and GrantPlanner make these after checks of their own.
      case CatalogChange.PutRole _, CatalogChange.PutDefaultPrivileges _ -> {}
      case CatalogChange.DropRole ignored -> {}
      case CatalogChange.Bind _, CatalogChange.SetMigration _ -> {}
      case CatalogChange.CreatePreparedTable _ -> {} // no statement is planned to it
      case CatalogChange.SetRoles _, CatalogChange.AddMissingRoles _ -> {}
      case CatalogChange.PutToken _, CatalogChange.DropToken _ -> {}
      case CatalogChange.GrantPrivilege ignored -> {}
      case CatalogChange.RevokePrivilege ignored -> {}
      case CatalogChange.SetOwner ignored -> {}
      case CatalogChange.SetRowSecurity set -> owner(set.security().tableId(), created);
      case CatalogChange.PutPolicy put -> owner(put.policy().tableId(), created);
      case CatalogChange.DropPolicy drop -> owner(drop.tableId(), created);
      case CatalogChange.PutTierPolicy put -> owner(put.policy().tableId(), created);
      case CatalogChange.DropTierPolicy drop -> owner(drop.tableId(), created);
      case CatalogChange.PutComment put -> comment(put.comment(), created);
      case CatalogChange.CreateCollation create ->
          check.requireCreate(create.collation().name().schema());
      case CatalogChange.DropCollation drop ->
          ownerOrSchemaOwner(SecuredObject.collation(drop.name().schema(), drop.name().name()));
      case CatalogChange.PutExtension _, CatalogChange.DropExtension _ ->
          check.requireCreateSchema();
      // The planners of publications and of ALTER TABLE check the owners.
      case CatalogChange.Replicate _ -> {}
      case CatalogChange.CreateTier ignored -> check.requireExternalAccess("create a tier");
      case CatalogChange.AlterTier ignored -> check.requireExternalAccess("change a tier");
      case CatalogChange.DropTier ignored -> check.requireSuperuser("drop a tier");
      case CatalogChange.PutServer ignored -> check.requireExternalAccess("change a server");
      case CatalogChange.DropServer ignored -> check.requireSuperuser("drop a server");
      case CatalogChange.SetShardMap _, CatalogChange.SetShardSetting _ ->
          check.requireSuperuser("change the shards");
      case CatalogChange.SetDistribution set -> owner(set.distribution().tableId(), created);
    }
  }

  /** An index needs CREATE on its schema, unless it is only built again. */
  private void index(QualifiedName name, long tableId, Set<Long> created) {
    owner(tableId, created);
    if (catalog.tableOfIndex(name) == null) {
      check.requireCreate(name.schema());
    }
  }

  private void trigger(@Nullable TriggerDefinition trigger, Set<Long> created) {
    if (trigger != null && catalog.view(trigger.tableId()) != null) {
      owner(Kind.VIEW, trigger.tableId());
    } else if (trigger != null) {
      owner(trigger.tableId(), created);
    }
  }

  private void comment(Comment comment, Set<Long> created) {
    if (catalog.sequence(comment.ownerId()) instanceof SequenceDefinition sequence) {
      sequence(sequence, created);
    } else if (comment.object() instanceof SecuredObject object) {
      check.requireOwner(object);
    } else {
      trigger(catalog.trigger(comment.ownerId()), created);
    }
  }

  private void type(TypeDefinition type) {
    TypeDefinition before = catalog.type(type.id());
    check.requireOwner(type.secured());
    if (before == null || !before.name().equals(type.name())) {
      check.requireCreate(type.name().schema());
    }
    usage(type.type(), type.baseId(), id -> before != null && before.uses(id));
  }

  /** Requires USAGE on the types in a declaration, except on those that it had before. */
  private void usage(DataType type, long domainId, Predicate<Long> hadBefore) {
    Stream.of(Stream.of(domainId), type.fieldDomains(), type.parts().map(DataType::definedId))
        .flatMap(ids -> ids)
        .filter(hadBefore.negate())
        .forEach(id -> check.requireType(catalog.type(id)));
  }

  private void ownerOrSchemaOwner(SecuredObject object) {
    if (new SecuredObjects(catalog).find(object) instanceof QualifiedName name
        && !access.owns(user, SecuredObject.schema(name.schema()))) {
      check.requireOwner(object);
    }
  }

  /**
   * The owner of a schema may change its functions too, but none that runs with the privileges of
   * another user.
   */
  private void function(long id, boolean becomesDefiner) {
    FunctionDefinition function = catalog.function(id);
    if (function == null) {
      return;
    }
    boolean definer = becomesDefiner || function.traits().definer();
    if (definer || !access.owns(user, SecuredObject.schema(function.name().schema()))) {
      owner(Kind.FUNCTION, id);
    }
  }

  /**
   * New columns need USAGE on their types. A new foreign key tells whether a key exists, so the
   * table that it refers to must allow it.
   */
  private void references(TableDefinition table, @Nullable TableDefinition before) {
    for (ColumnDefinition column : table.visibleColumns()) {
      int old = before == null ? -1 : before.ordinalOf(column.id());
      usage(
          column.type(),
          column.domainId(),
          id -> before != null && old >= 0 && before.columns().get(old).uses(id));
    }
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      TableDefinition referenced = catalog.table(key.referencedTableId());
      boolean known = before != null && before.foreignKeys().contains(key);
      if (!known && referenced != null && referenced.id() != table.id()) {
        check.require(Privilege.REFERENCES, referenced);
      }
    }
  }

  private void owner(TableDefinition table) {
    check.requireOwner(SecuredObject.of(Kind.TABLE, table.id()), table.name());
  }

  private void owner(long tableId, Set<Long> created) {
    TableDefinition table = catalog.table(tableId);
    if (table != null) {
      owner(table);
    } else if (!created.contains(tableId)) {
      check.requireSuperuser("change a table that does not exist");
    }
  }

  private void owner(Kind kind, long id) {
    check.requireOwner(SecuredObject.of(kind, id));
  }

  /** An empty list stands for all tables. */
  private void ownerOfAll(List<TableDefinition> tables, String action) {
    if (tables.isEmpty()) {
      check.requireSuperuser(action + " all tables");
    }
    tables.forEach(this::owner);
  }
}

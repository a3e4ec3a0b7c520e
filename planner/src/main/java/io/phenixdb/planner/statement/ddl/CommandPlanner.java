package io.phenixdb.planner.statement.ddl;

import io.phenixdb.parser.access.AlterDefaultPrivileges;
import io.phenixdb.parser.access.AlterOwner;
import io.phenixdb.parser.access.AlterRoleSetting;
import io.phenixdb.parser.access.CreateToken;
import io.phenixdb.parser.access.DropPolicy;
import io.phenixdb.parser.access.DropRole;
import io.phenixdb.parser.access.GrantStatement;
import io.phenixdb.parser.access.OwnedStatement;
import io.phenixdb.parser.access.PolicyStatement;
import io.phenixdb.parser.access.RevokeToken;
import io.phenixdb.parser.access.RoleStatement;
import io.phenixdb.parser.ddl.AlterSequence;
import io.phenixdb.parser.ddl.AlterType;
import io.phenixdb.parser.ddl.CommentOn;
import io.phenixdb.parser.ddl.CreateCollation;
import io.phenixdb.parser.ddl.CreateComposite;
import io.phenixdb.parser.ddl.CreateDomain;
import io.phenixdb.parser.ddl.CreateEnum;
import io.phenixdb.parser.ddl.CreateIndex;
import io.phenixdb.parser.ddl.CreateMaterializedView;
import io.phenixdb.parser.ddl.CreateSchema;
import io.phenixdb.parser.ddl.CreateSequence;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.CreateTextIndex;
import io.phenixdb.parser.ddl.CreateVectorIndex;
import io.phenixdb.parser.ddl.CreateView;
import io.phenixdb.parser.ddl.DropStatement;
import io.phenixdb.parser.ddl.RefreshMaterializedView;
import io.phenixdb.parser.ddl.Reindex;
import io.phenixdb.parser.ddl.RenameSchema;
import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.ddl.TruncateTable;
import io.phenixdb.parser.ddl.alter.AlterAttributes;
import io.phenixdb.parser.ddl.alter.AlterDomain;
import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.dml.CopyStatement;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.foreign.AlterServer;
import io.phenixdb.parser.foreign.CreateForeignTable;
import io.phenixdb.parser.foreign.CreateServer;
import io.phenixdb.parser.foreign.ImportForeignSchema;
import io.phenixdb.parser.foreign.UserMappingStatement;
import io.phenixdb.parser.graph.AlterElementTable;
import io.phenixdb.parser.graph.AlterPropertyGraph;
import io.phenixdb.parser.graph.CreatePropertyGraph;
import io.phenixdb.parser.replication.PublicationStatement;
import io.phenixdb.parser.routine.CallProcedure;
import io.phenixdb.parser.routine.CreateAggregate;
import io.phenixdb.parser.routine.CreateFunction;
import io.phenixdb.parser.routine.CreateTrigger;
import io.phenixdb.parser.routine.RoutineStatement;
import io.phenixdb.parser.statement.AlterNodes;
import io.phenixdb.parser.statement.AlterShards;
import io.phenixdb.parser.statement.AlterSystem;
import io.phenixdb.parser.statement.AnalyzeCompression;
import io.phenixdb.parser.statement.AnalyzeTable;
import io.phenixdb.parser.statement.BackupDatabase;
import io.phenixdb.parser.statement.BeginTransaction;
import io.phenixdb.parser.statement.ChannelStatement;
import io.phenixdb.parser.statement.CheckDatabase;
import io.phenixdb.parser.statement.Checkpoint;
import io.phenixdb.parser.statement.CommitTransaction;
import io.phenixdb.parser.statement.CreateSavepoint;
import io.phenixdb.parser.statement.DatabaseStatement;
import io.phenixdb.parser.statement.DeallocateNamed;
import io.phenixdb.parser.statement.DescribeQuery;
import io.phenixdb.parser.statement.DescribeTable;
import io.phenixdb.parser.statement.DestroySchemaKey;
import io.phenixdb.parser.statement.DiscardState;
import io.phenixdb.parser.statement.ExecuteNamed;
import io.phenixdb.parser.statement.ExplainStatement;
import io.phenixdb.parser.statement.ExtensionStatement;
import io.phenixdb.parser.statement.LockTables;
import io.phenixdb.parser.statement.MoveShard;
import io.phenixdb.parser.statement.NoEffect;
import io.phenixdb.parser.statement.PrepareNamed;
import io.phenixdb.parser.statement.ReleaseSavepoint;
import io.phenixdb.parser.statement.ResetAll;
import io.phenixdb.parser.statement.RestoreDatabase;
import io.phenixdb.parser.statement.RollbackTransaction;
import io.phenixdb.parser.statement.RotateEncryptionKey;
import io.phenixdb.parser.statement.SetConstraints;
import io.phenixdb.parser.statement.SetDatabaseOption;
import io.phenixdb.parser.statement.SetParameter;
import io.phenixdb.parser.statement.SetSnapshot;
import io.phenixdb.parser.statement.SetTransaction;
import io.phenixdb.parser.statement.ShowCreate;
import io.phenixdb.parser.statement.ShowObjects;
import io.phenixdb.parser.statement.ShowParameter;
import io.phenixdb.parser.statement.TwoPhaseStatement;
import io.phenixdb.parser.statement.UseSchema;
import io.phenixdb.parser.statement.VerifyBackup;
import io.phenixdb.parser.tier.AlterTier;
import io.phenixdb.parser.tier.ClusterTable;
import io.phenixdb.parser.tier.CreateTier;
import io.phenixdb.parser.tier.ExplainTierPolicy;
import io.phenixdb.parser.time.AdvanceConsumer;
import io.phenixdb.parser.time.PartitionStatement;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SettingNames;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.rewrite.changes.Consumers;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.access.CommentPlanner;
import io.phenixdb.planner.statement.ddl.access.DefaultPrivilegesPlanner;
import io.phenixdb.planner.statement.ddl.access.GrantPlanner;
import io.phenixdb.planner.statement.ddl.access.OwnerPlanner;
import io.phenixdb.planner.statement.ddl.access.PolicyPlanner;
import io.phenixdb.planner.statement.ddl.access.RolePlanner;
import io.phenixdb.planner.statement.ddl.access.TokenPlanner;
import io.phenixdb.planner.statement.ddl.alter.AlterTablePlanner;
import io.phenixdb.planner.statement.ddl.alter.ClusterPlanner;
import io.phenixdb.planner.statement.ddl.alter.CompositePlanner;
import io.phenixdb.planner.statement.ddl.alter.IndexRenewal;
import io.phenixdb.planner.statement.ddl.alter.TierPolicyPlanner;
import io.phenixdb.planner.statement.ddl.alter.TypePlanner;
import io.phenixdb.planner.statement.ddl.foreign.ForeignTablePlanner;
import io.phenixdb.planner.statement.ddl.foreign.ServerPlanner;
import io.phenixdb.planner.statement.ddl.graph.AlterGraphPlanner;
import io.phenixdb.planner.statement.ddl.graph.EdgeProcedures;
import io.phenixdb.planner.statement.ddl.graph.GraphPlanner;
import io.phenixdb.planner.statement.ddl.replication.PublicationPlanner;
import io.phenixdb.planner.statement.ddl.routine.AggregatePlanner;
import io.phenixdb.planner.statement.ddl.routine.CallPlanner;
import io.phenixdb.planner.statement.ddl.routine.FunctionPlanner;
import io.phenixdb.planner.statement.ddl.routine.TimescaleCalls;
import io.phenixdb.planner.statement.ddl.routine.TriggerPlanner;
import io.phenixdb.planner.statement.ddl.schema.AggregateRevisions;
import io.phenixdb.planner.statement.ddl.schema.CollationPlanner;
import io.phenixdb.planner.statement.ddl.schema.DomainPlanner;
import io.phenixdb.planner.statement.ddl.schema.DropPlanner;
import io.phenixdb.planner.statement.ddl.schema.ExtensionPlanner;
import io.phenixdb.planner.statement.ddl.schema.MaterializedViewPlanner;
import io.phenixdb.planner.statement.ddl.schema.PartitionPlanner;
import io.phenixdb.planner.statement.ddl.schema.Partitions;
import io.phenixdb.planner.statement.ddl.schema.RenameSchemaPlanner;
import io.phenixdb.planner.statement.ddl.schema.SchemaPlanner;
import io.phenixdb.planner.statement.ddl.schema.TierPlanner;
import io.phenixdb.planner.statement.ddl.schema.ViewPlanner;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.session.BackupPlanner;
import io.phenixdb.planner.statement.ddl.session.CopyPlanner;
import io.phenixdb.planner.statement.ddl.session.DatabasePlanner;
import io.phenixdb.planner.statement.ddl.session.NamedStatementPlanner;
import io.phenixdb.planner.statement.ddl.session.SessionPlanner;
import io.phenixdb.planner.statement.ddl.session.ShowPlanner;
import io.phenixdb.planner.statement.ddl.table.CreateTablePlanner;
import io.phenixdb.planner.statement.ddl.table.IndexPlanner;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.planner.statement.ddl.table.SequencePlanner;
import io.phenixdb.planner.statement.ddl.table.TextIndexPlanner;
import io.phenixdb.planner.statement.ddl.table.VectorIndexPlanner;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans every statement that is neither a query nor a modification of rows. Stateless and
 * thread-safe.
 */
public final class CommandPlanner {
  /**
   * Plans a statement.
   *
   * @return null for queries, modifications and EXPLAIN
   * @throws io.phenixdb.storage.error.DatabaseException with SQLSTATE and position of whatever is
   *     wrong; 0A000 for what is recognised and not supported
   */
  public @Nullable PlannedStatement plan(
      SqlNode statement, PlanningContext context, QueryPlanning queries) {
    DdlScope scope = DdlScope.of(context, queries);
    if (TimescaleCalls.plan(statement, scope) instanceof Command call) {
      return call;
    }
    return switch (statement) {
      case ExplainStatement explain -> null;
      case DeleteStatement delete -> new AggregateRevisions(scope).delete(delete);
      case CreateTable create when create.query() instanceof ExecuteNamed execute ->
          NamedStatementPlanner.execute(execute);
      case CreateTable create -> new CreateTablePlanner(scope).plan(create);
      case AlterTable alter -> new AlterTablePlanner(scope).plan(alter);
      case PartitionStatement partition -> new PartitionPlanner(scope, partition).plan();
      case AdvanceConsumer advance -> firstConsumer(advance, scope);
      case ClusterTable cluster -> ClusterPlanner.plan(cluster, scope);
      case Reindex reindex -> new IndexRenewal(scope).plan(reindex);
      case DatabaseStatement database -> DatabasePlanner.plan(database, scope);
      case CreateIndex create ->
          InheritedIndexes.plan(
              scope,
              create,
              create.clauses.table(),
              create.clauses.name(),
              new IndexPlanner(scope)::plan);
      case CreateVectorIndex create ->
          InheritedIndexes.plan(
              scope,
              create,
              create.clauses.table(),
              create.clauses.name(),
              new VectorIndexPlanner(scope)::plan);
      case CreateTextIndex create ->
          InheritedIndexes.plan(
              scope, create, create.table, create.name, new TextIndexPlanner(scope)::plan);
      case CreateView create -> new ViewPlanner(scope).plan(create);
      case CreateMaterializedView create -> new MaterializedViewPlanner(scope).create(create);
      case RefreshMaterializedView refresh -> new MaterializedViewPlanner(scope).refresh(refresh);
      case CreateSequence create -> new SequencePlanner(scope).plan(create);
      case AlterSequence alter -> new SequencePlanner(scope).alter(alter);
      case CreateSchema create ->
          schema(
              create.forUser(context.user().isEmpty() ? context.session().user() : context.user()),
              scope);
      case AlterPropertyGraph alter -> new AlterGraphPlanner(scope).plan(alter);
      case AlterElementTable alter -> new AlterGraphPlanner(scope).plan(alter);
      case CreatePropertyGraph create -> new GraphPlanner(scope).plan(create);
      case CreateEnum create -> new TypePlanner(scope).create(create);
      case CreateComposite create -> new CompositePlanner(scope).create(create);
      case CreateDomain create -> new DomainPlanner(scope).create(create);
      case AlterDomain alter -> new DomainPlanner(scope).alter(alter);
      case AlterAttributes alter -> new CompositePlanner(scope).alter(alter);
      case AlterType alter -> new TypePlanner(scope).alter(alter);
      case CreateAggregate create -> new AggregatePlanner(scope, create).plan();
      case CreateFunction create -> new FunctionPlanner(scope).create(create);
      case RoutineStatement routine -> new FunctionPlanner(scope).plan(routine);
      case CallProcedure call when EdgeProcedures.isOne(call.call, scope) ->
          new EdgeProcedures(call.call, scope).plan();
      case CallProcedure call -> CallPlanner.plan(call, scope);
      case CreateTrigger create -> new TriggerPlanner(scope).create(create);

      case ExtensionStatement extension -> new ExtensionPlanner(scope).plan(extension);
      case CreateCollation create -> new CollationPlanner(scope).create(create);

      case PublicationStatement publication -> new PublicationPlanner(scope).plan(publication);
      case CreateServer create -> new ServerPlanner(scope).create(create);
      case AlterServer alter -> new ServerPlanner(scope).alter(alter);
      case DropStatement drop when drop.object == SchemaObject.SERVER ->
          new ServerPlanner(scope).drop(drop);
      case UserMappingStatement mapping -> new ServerPlanner(scope).mapping(mapping);
      case CreateForeignTable create -> new ForeignTablePlanner(scope).create(create);
      case ImportForeignSchema foreign -> new ForeignTablePlanner(scope).importSchema(foreign);
      case DropStatement drop -> new DropPlanner(scope).plan(drop);
      case RoleStatement role -> new RolePlanner(scope).plan(role);
      case AlterRoleSetting setting -> new RolePlanner(scope).plan(setting);
      case AlterDefaultPrivileges defaults -> new DefaultPrivilegesPlanner(scope).plan(defaults);
      case CreateToken create -> TokenPlanner.plan(create, scope);
      case RevokeToken revoke -> new Command.RevokeToken(CatalogNames.last(revoke.name));
      case DropRole drop -> new RolePlanner(scope).drop(drop);
      case GrantStatement grant -> new GrantPlanner(scope).plan(grant);
      case RenameSchema rename -> new RenameSchemaPlanner(scope, rename).plan();
      case OwnedStatement owned -> new OwnerPlanner(scope).plan(owned);
      case AlterOwner alter -> new OwnerPlanner(scope).plan(alter);
      case PolicyStatement policy -> new PolicyPlanner(scope).plan(policy);
      case DropPolicy drop -> new PolicyPlanner(scope).drop(drop);
      case TruncateTable truncate -> truncate(truncate, scope);
      case CommentOn comment -> new CommentPlanner(scope, comment).plan();
      case CopyStatement copy -> new CopyPlanner(scope).plan(copy);
      case BeginTransaction begin -> SessionPlanner.begin(begin);
      case CommitTransaction commit -> new Command.Commit(commit.chain);
      case RollbackTransaction rollback -> SessionPlanner.rollback(rollback);
      case TwoPhaseStatement step -> new Command.TwoPhase(step.title(), step.name);
      case LockTables lock -> SessionPlanner.lock(lock, scope);
      case ChannelStatement channel -> SessionPlanner.channel(channel);
      case DiscardState discard -> SessionPlanner.discard(discard);
      case CreateSavepoint savepoint -> new Command.Savepoint(CatalogNames.last(savepoint.name));
      case ReleaseSavepoint release ->
          new Command.ReleaseSavepoint(CatalogNames.last(release.name));
      case SetConstraints set -> new SessionPlanner(scope).constraints(set);
      case SetSnapshot set -> new Command.SetSnapshot(set.id);
      case SetTransaction set -> SessionPlanner.transaction(set);
      case SetParameter set -> new SessionPlanner(scope).set(set);
      case ResetAll reset -> new Command.SetOption("all", null);
      case AlterSystem alter -> SessionPlanner.system(alter);
      case UseSchema use -> new SessionPlanner(scope).use(use);
      case ShowParameter show ->
          new Command.ShowOption(SettingNames.ofPostgres(SessionPlanner.optionName(show.name)));
      case ShowObjects show -> new ShowPlanner(scope).show(show);
      case ShowCreate show -> new ShowPlanner(scope).showCreate(show);
      case DescribeTable describe -> new ShowPlanner(scope).describe(describe);
      case DescribeQuery describe -> new ShowPlanner(scope).describe(describe);
      case PrepareNamed prepare -> NamedStatementPlanner.prepare(prepare);
      case ExecuteNamed execute -> NamedStatementPlanner.execute(execute);
      case DeallocateNamed deallocate -> {
        SqlIdentifier name = deallocate.name;
        yield new Command.DeallocateNamed(name == null ? null : CatalogNames.last(name));
      }
      case NoEffect none -> new MentionedNames(scope).plan(none);
      case Checkpoint checkpoint -> new Command.Checkpoint();
      case CheckDatabase check -> new Command.CheckDatabase();
      case RotateEncryptionKey rotate -> new Command.RotateEncryptionKey();
      case DestroySchemaKey destroy -> SchemaPlanner.destroyKey(destroy, scope);
      case AlterShards alter -> new Command.ChangeShards(alter.action, alter.numbers);
      case MoveShard move -> SessionPlanner.moveShard(move);
      case SetDatabaseOption set -> SessionPlanner.databaseOption(set);
      case AlterNodes alter -> SessionPlanner.nodes(alter);
      case AnalyzeTable analyze -> new MentionedNames(scope).plan(analyze);
      case AnalyzeCompression analyze ->
          new Command.AnalyzeCompression(scope.names().table(analyze.table));
      case CreateTier create -> new TierPlanner(scope).plan(create);
      case AlterTier alter -> new TierPlanner(scope).plan(alter);
      case ExplainTierPolicy policy -> new TierPolicyPlanner(scope).explain(policy);
      case BackupDatabase backup -> BackupPlanner.backup(backup);
      case VerifyBackup verify -> BackupPlanner.verify(verify);
      case RestoreDatabase restore -> BackupPlanner.restore(restore);
      case Statement other ->
          throw StatementErrors.unsupported(other, other.title() + " is not supported", null);
      default -> null;
    };
  }

  /** Whether a statement is CREATE, ALTER or DROP. The queries that those run are planned later. */
  public static boolean onlyDefines(SqlNode node) {
    return node instanceof Statement statement
        && Stream.of("CREATE ", "ALTER ", "DROP ").anyMatch(statement.title()::startsWith);
  }

  /** CREATE SCHEMA, then its elements with the new schema at the front of the search path. */
  private Command schema(CreateSchema statement, DdlScope scope) {
    Command create = SchemaPlanner.create(statement, scope);
    SqlIdentifier owner =
        scope.catalog().hasSchema(scope.context().schemaNamed(statement.name().getSimple()))
            ? null
            : statement.owner;
    if (statement.elements.isEmpty() && owner == null) {
      return create;
    }
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    stages.add(_ -> create);
    for (SqlNode element : SchemaPlanner.elements(statement)) {
      stages.add(now -> {
        PlanningContext inside =
            now.context()
                .preferring(now.context().schemaNamed(CatalogNames.last(statement.name())));
        return (Command) Objects.requireNonNull(plan(element, inside, now.queries().in(inside)));
      });
    }
    if (owner != null) {
      stages.add(now -> new OwnerPlanner(now).giveSchema(statement, owner));
    }
    return scope.inStages(statement.title(), stages);
  }

  /** ADVANCE CONSUMER in a schema that has no table for consumers yet. */
  private static Command firstConsumer(AdvanceConsumer advance, DdlScope scope) {
    Consumers consumers = Consumers.of(advance.table, scope.context());
    CreateTable create = consumers.create();
    var unused = scope.queries().columns(consumers.given(advance));
    return new Command.CreateTableAs(
        ((Command.ChangeCatalog) new CreateTablePlanner(scope).plan(create)).changes(),
        StatementTree.of(consumers.advance(advance)),
        scope.queries().parameters());
  }

  /** With CASCADE the tables that refer to a truncated one are emptied too. */
  private static Command truncate(TruncateTable statement, DdlScope scope) {
    Map<Long, TableDefinition> tables = new LinkedHashMap<>();
    List<Command.SomeRows> partitions = new ArrayList<>();
    for (SqlNode node : statement.tables) {
      Partitions.refuseOnly((SqlIdentifier) node, scope);
      Command.SomeRows partition = Partitions.rows((SqlIdentifier) node, statement.cascade, scope);
      if (partition != null) {
        partitions.add(partition);
      } else {
        TableDefinition table = scope.names().filledByUsers((SqlIdentifier) node);
        CatalogNames.requireLocal(table, node, "be truncated; write DELETE");
        (node instanceof OnlyName ? List.of(table) : new Inheritance(scope.catalog()).family(table))
            .forEach(each -> tables.put(each.id(), each));
      }
    }

    List<TableDefinition> open = new ArrayList<>(tables.values());
    if (statement.cascade) {
      for (Command.SomeRows partition : partitions) {
        for (TableDefinition other : scope.referring(partition.table().id())) {
          if (tables.putIfAbsent(other.id(), other) == null) {
            open.add(other);
          }
        }
      }
    }
    for (int i = 0; i < open.size(); i++) {
      for (TableDefinition other : scope.referring(open.get(i).id())) {
        if (tables.containsKey(other.id())) {
          continue;
        }
        if (!statement.cascade) {
          throw StatementErrors.at(
              statement,
              SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
              "table " + open.get(i).name() + " is referred to by a foreign key of " + other.name(),
              "truncate both, or write CASCADE");
        }
        tables.put(other.id(), other);
        open.add(other);
      }
    }
    return new Command.Truncate(
        List.copyOf(tables.values()),
        statement.restartIdentity
            ? SequencePlanner.restartOwned(scope.catalog(), tables.keySet())
            : List.of(),
        partitions);
  }
}

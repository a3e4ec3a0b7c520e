package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One change of the catalog, with every id and name resolved: what DDL commits through the log.
 * Applying a change that does not fit (a name taken or missing) raises 42P07, 42710, 42P01 or
 * 42704.
 */
public sealed interface CatalogChange {
  @WireName("CreateSchema")
  record CreateSchema(String name) implements CatalogChange {}

  /**
   * Refused with 2BP01 while the schema holds objects.
   *
   * @param destroysKey whether the encryption key for schemas of that name is destroyed too
   */
  @WireName("DropSchema")
  record DropSchema(String name, boolean destroysKey) implements CatalogChange {
    /** A drop that keeps the key, so that backups stay readable. */
    public DropSchema(String name) {
      this(name, false);
    }
  }

  @WireName("CreateTable")
  record CreateTable(TableDefinition table) implements CatalogChange {}

  /** Replaces the definition of the table with the same id: ALTER TABLE, COMMENT ON. */
  @WireName("AlterTable")
  record AlterTable(TableDefinition table) implements CatalogChange {}

  /**
   * Drops the table with its indexes and owned sequences; refused with 2BP01 while a foreign key of
   * another table, or a graph, needs it.
   */
  @WireName("DropTable")
  record DropTable(long tableId) implements CatalogChange {}

  @WireName("CreateView")
  record CreateView(ViewDefinition view, boolean replace) implements CatalogChange {}

  @WireName("DropView")
  record DropView(long viewId) implements CatalogChange {}

  @WireName("CreateIndex")
  record CreateIndex(IndexDefinition index) implements CatalogChange {}

  @WireName("CreateVectorIndex")
  record CreateVectorIndex(VectorIndexDefinition index) implements CatalogChange {}

  @WireName("CreateTextIndex")
  record CreateTextIndex(TextIndexDefinition index) implements CatalogChange {}

  /** Drops a secondary, vector or full-text index. */
  @WireName("DropIndex")
  record DropIndex(long indexId) implements CatalogChange {}

  @WireName("CreateSequence")
  record CreateSequence(SequenceDefinition sequence) implements CatalogChange {}

  /** Replaces the definition of the sequence with the same id, which continues where it is. */
  @WireName("AlterSequence")
  record AlterSequence(SequenceDefinition sequence) implements CatalogChange {}

  @WireName("DropSequence")
  record DropSequence(long sequenceId) implements CatalogChange {}

  /** Makes a type, or replaces the one with its id; columns of an enumeration follow it. */
  @WireName("PutType")
  record PutType(TypeDefinition type) implements CatalogChange {}

  /** Refused with 2BP01 while a column or a domain is of the type. */
  @WireName("DropType")
  record DropType(long typeId) implements CatalogChange {}

  /** Makes a function, or replaces the one with its id. */
  @WireName("PutFunction")
  record PutFunction(FunctionDefinition function) implements CatalogChange {}

  /** Refused with 2BP01 while a trigger calls the function. */
  @WireName("DropFunction")
  record DropFunction(long functionId) implements CatalogChange {}

  /** Makes a trigger, or replaces the one of that table and name. */
  @WireName("PutTrigger")
  record PutTrigger(TriggerDefinition trigger) implements CatalogChange {}

  @WireName("DropTrigger")
  record DropTrigger(long triggerId) implements CatalogChange {}

  @WireName("CreateGraph")
  record CreateGraph(PropertyGraphDefinition graph, boolean replace) implements CatalogChange {}

  @WireName("DropGraph")
  record DropGraph(long graphId) implements CatalogChange {}

  /** Makes a role, or replaces the one of that name. */
  @WireName("PutRole")
  record PutRole(RoleDefinition role) implements CatalogChange {}

  /** Replaces the default privileges of one owner, schema and kind. */
  @WireName("PutDefaultPrivileges")
  record PutDefaultPrivileges(DefaultPrivileges defaults) implements CatalogChange {}

  /** Refused with 2BP01 while the role owns something or privileges hang on it. */
  @WireName("DropRole")
  record DropRole(String name) implements CatalogChange {}

  /**
   * Gives a database the roles that its server has, without any validation. A dropped role loses
   * its tokens. If the database still uses it, it stays without its attributes.
   *
   * @param roles those that are new or different
   */
  @WireName("SetRoles")
  record SetRoles(List<RoleDefinition> roles, List<String> dropped) implements CatalogChange {
    public SetRoles {
      roles = List.copyOf(roles);
      dropped = List.copyOf(dropped);
    }

    /** The change that turns some roles into others. */
    public static SetRoles between(AccessControl before, AccessControl after) {
      return new SetRoles(
          after.roles().stream().filter(role -> !role.equals(before.role(role.name()))).toList(),
          before.roles().stream()
              .map(RoleDefinition::name)
              .filter(name -> after.role(name) == null || after.predefined(name) != null)
              .toList());
    }
  }

  /** Adds a role without attributes for each name that is no role yet. */
  @WireName("AddMissingRoles")
  record AddMissingRoles(List<String> names) implements CatalogChange {
    public AddMissingRoles {
      names = List.copyOf(names);
    }
  }

  /** Adds a token. */
  @WireName("PutToken")
  record PutToken(TokenDefinition token) implements CatalogChange {}

  /** Removes a token and the tokens that derive from it. */
  @WireName("DropToken")
  record DropToken(String name) implements CatalogChange {}

  @WireName("GrantPrivilege")
  record GrantPrivilege(PrivilegeGrant grant) implements CatalogChange {}

  /** Takes a privilege away; one that is grantable loses the right to be granted alone. */
  @WireName("RevokePrivilege")
  record RevokePrivilege(PrivilegeGrant grant) implements CatalogChange {}

  @WireName("SetOwner")
  record SetOwner(ObjectOwner owner) implements CatalogChange {}

  /** Puts the policies of a table in force, or out of it. */
  @WireName("SetRowSecurity")
  record SetRowSecurity(RowSecurity security) implements CatalogChange {}

  /** Makes a policy, or replaces the one of that table and name. */
  @WireName("PutPolicy")
  record PutPolicy(RowPolicy policy) implements CatalogChange {}

  @WireName("DropPolicy")
  record DropPolicy(long tableId, String name) implements CatalogChange {}

  /** Makes a rule of moving between tiers, or replaces the one of that table and name. */
  @WireName("PutTierPolicy")
  record PutTierPolicy(TierPolicy policy) implements CatalogChange {}

  @WireName("DropTierPolicy")
  record DropTierPolicy(long tableId, String name) implements CatalogChange {}

  /** Sets the comment of an object; an empty text removes it. */
  @WireName("PutComment")
  record PutComment(Comment comment) implements CatalogChange {}

  @WireName("CreateCollation")
  record CreateCollation(Collation collation) implements CatalogChange {}

  /** Refused with 2BP01 while a column has the collation. */
  @WireName("DropCollation")
  record DropCollation(QualifiedName name) implements CatalogChange {}

  /** Records an extension, or replaces the record of that name. */
  @WireName("PutExtension")
  record PutExtension(InstalledExtension extension) implements CatalogChange {}

  /** Removes the record of an extension, if there is one. */
  @WireName("DropExtension")
  record DropExtension(String name) implements CatalogChange {}

  /** Changes a publication, a replica identity or a replication slot. */
  @WireName("Replicate")
  record Replicate(ReplicationChange change) implements CatalogChange {}

  /** Records that the migrations up to a number are applied. */
  @WireName("SetMigration")
  record SetMigration(int number) implements CatalogChange {}

  @WireName("CreateTier")
  record CreateTier(TierDefinition tier) implements CatalogChange {}

  /** Replaces the definition of the tier with the same id and name. */
  @WireName("AlterTier")
  record AlterTier(TierDefinition tier) implements CatalogChange {}

  /** Refused with 2BP01 while a policy moves rows there. */
  @WireName("DropTier")
  record DropTier(String name) implements CatalogChange {}

  /** Makes a foreign server with its user mappings, or replaces the one with its id. */
  @WireName("PutServer")
  record PutServer(ForeignServer server) implements CatalogChange {}

  /** Refused with 2BP01 while the server has foreign tables. */
  @WireName("DropServer")
  record DropServer(long serverId) implements CatalogChange {}

  /**
   * Replaces the shard map. The rows of all distributed tables may have to move afterwards.
   *
   * @param reason for {@code sys.shard_moves}
   */
  @WireName("SetShardMap")
  record SetShardMap(ShardMap map, String reason, @NotSent ShardLayout.@Nullable Grouping grouping)
      implements CatalogChange {
    public SetShardMap(ShardLayout layout, String reason) {
      this(layout.groups(), reason, layout.grouping());
    }

    /** The shards and their groups. */
    public ShardLayout layout() {
      return new ShardLayout(map, grouping);
    }
  }

  /** Sets how a table is distributed. It moves no rows. */
  @WireName("SetDistribution")
  record SetDistribution(Distribution distribution) implements CatalogChange {}

  /** Changes a setting of the balancer. */
  @WireName("SetShardSetting")
  record SetShardSetting(ShardSetting setting, int value) implements CatalogChange {}

  /**
   * Records what stored texts mean. A binding of a text that its owner does not have is ignored.
   */
  @WireName("Bind")
  record Bind(List<Binding> bindings) implements CatalogChange {
    public Bind {
      bindings = List.copyOf(bindings);
    }
  }

  /** Gives a schema its {@link PreparedTable}, unless it has one. */
  @WireName("CreatePreparedTable")
  record CreatePreparedTable(TableDefinition table) implements CatalogChange {}
}

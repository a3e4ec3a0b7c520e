package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything in a catalog version as plain data, for the manifest.
 *
 * @param schemas names, the default schema included
 * @param sharding null for a database without shards
 * @param restricted the objects, other than functions, whose default privilege was revoked from
 *     PUBLIC
 * @param allOwners whether migration 1 is applied, as manifests before version 19 say it
 * @param migration the number of the last migration that was applied
 * @param preparedTables the {@link PreparedTable}s of the schemas that have one
 * @param replication null if logical replication was never used
 */
public record CatalogContents(
    long version,
    List<String> schemas,
    List<TableDefinition> tables,
    List<ViewDefinition> views,
    List<SequenceDefinition> sequences,
    List<PropertyGraphDefinition> graphs,
    List<IndexDefinition> indexes,
    List<VectorIndexDefinition> vectorIndexes,
    List<TextIndexDefinition> textIndexes,
    List<RoleDefinition> roles,
    List<PrivilegeGrant> grants,
    List<ObjectOwner> owners,
    List<RowSecurity> rowSecurity,
    List<RowPolicy> policies,
    List<TypeDefinition> types,
    List<FunctionDefinition> functions,
    List<TriggerDefinition> triggers,
    List<TierPolicy> tierPolicies,
    List<TierDefinition> tiers,
    List<Comment> comments,
    List<Collation> collations,
    List<ForeignServer> servers,
    List<TokenDefinition> tokens,
    @Nullable Sharding sharding,
    List<SecuredObject> restricted,
    boolean allOwners,
    List<Binding> bindings,
    List<DefaultPrivileges> defaultPrivileges,
    List<InstalledExtension> extensions,
    int migration,
    List<TableDefinition> preparedTables,
    @Nullable Replication replication) {
  public CatalogContents {
    schemas = List.copyOf(schemas);
    tables = List.copyOf(tables);
    preparedTables = List.copyOf(preparedTables);
    views = List.copyOf(views);
    sequences = List.copyOf(sequences);
    graphs = List.copyOf(graphs);
    indexes = List.copyOf(indexes);
    vectorIndexes = List.copyOf(vectorIndexes);
    textIndexes = List.copyOf(textIndexes);
    roles = List.copyOf(roles);
    grants = List.copyOf(grants);
    owners = List.copyOf(owners);
    rowSecurity = List.copyOf(rowSecurity);
    policies = List.copyOf(policies);
    types = List.copyOf(types);
    functions = List.copyOf(functions);
    triggers = List.copyOf(triggers);
    tierPolicies = List.copyOf(tierPolicies);
    tiers = List.copyOf(tiers);
    comments = List.copyOf(comments);
    collations = List.copyOf(collations);
    servers = List.copyOf(servers);
    extensions = List.copyOf(extensions);
    tokens = List.copyOf(tokens);
    bindings = List.copyOf(bindings);
    restricted = List.copyOf(restricted);
    defaultPrivileges = List.copyOf(defaultPrivileges);
  }
}

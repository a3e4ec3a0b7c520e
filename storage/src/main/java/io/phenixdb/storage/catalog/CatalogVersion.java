package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.ServerRoles;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The catalog as persistent sorted maps; a change makes a new version with {@link CatalogEditor}
 * and shares what it does not touch. Lookups and changes are logarithmic. Thread-safe.
 */
public final class CatalogVersion implements Catalog {
  private final long version;
  final PersistentMap<String, String> schemas;
  final ObjectIndex<QualifiedName, TableDefinition> tables;
  final ObjectIndex<QualifiedName, ViewDefinition> views;
  final ObjectIndex<QualifiedName, SequenceDefinition> sequences;
  final ObjectIndex<QualifiedName, TypeDefinition> types;
  final ObjectIndex<QualifiedName, PropertyGraphDefinition> graphs;
  final ObjectIndex<QualifiedName, IndexDefinition> indexes;
  final ObjectIndex<QualifiedName, VectorIndexDefinition> vectorIndexes;
  final ObjectIndex<QualifiedName, TextIndexDefinition> textIndexes;
  final ObjectIndex<Overload, FunctionDefinition> functions;
  final ObjectIndex<Long, TriggerDefinition> triggers;
  final StoredTables stored;
  final PersistentMap<String, TableDefinition> preparedTables;
  final List<TierPolicy> tierPolicies;
  final List<TierDefinition> tiers;
  final PersistentMap<Comment.Key, Comment> comments;
  final List<ForeignServer> servers;
  final PersistentMap<QualifiedName, Collation> collations;
  final PersistentMap<String, InstalledExtension> extensions;
  final AccessControl access;
  final RowPolicies rowPolicies;
  final Sharding sharding;

  /** Null until logical replication is used. */
  final @Nullable Replication replication;

  private final DependencyGraph dependencies;

  /** A direct-mapped cache of {@link #stored}. Races are harmless: tables are immutable. */
  private final @Nullable TableDefinition[] recentTables = new TableDefinition[64];

  /**
   * The continuous aggregates that follow a table, by its id. Computed on first use, and immutable.
   */
  private @Nullable Map<Long, List<StaleTable.Follower>> followers;

  /** Computed on first use. */
  private @Nullable Boolean hasVectorExpressions;

  /** The results of {@link #tenantColumn} for tables that exist, by their ids. */
  private final Map<Long, Optional<ColumnDefinition>> tenantColumns = new ConcurrentHashMap<>();

  private final int migration;

  private final boolean changesRoles;

  /** Null unless this is the result of {@link #migrated} or {@link #withRoles}. */
  private final @Nullable Origin origin;

  /** The result of {@link #migrated}. Computed on first use. */
  private volatile @Nullable CatalogVersion migrated;

  /** The latest result of {@link #withRoles}. */
  private volatile @Nullable WithRoles withRoles;

  /**
   * The uncommitted version that was made from this one last. A commit repeats the changes of its
   * transaction to validate, prepare and publish them, and finds their results here.
   */
  private volatile @Nullable WeakReference<CatalogVersion> successor;

  /** The change that led to an uncommitted version. It is set before {@link #successor} is. */
  private @Nullable CatalogChange madeBy;

  private record WithRoles(long rolesNumber, CatalogVersion catalog) {}

  private record Origin(CatalogVersion stored, UnaryOperator<CatalogChange> storable) {}

  CatalogVersion(long version, CatalogEditor from) {
    this(version, from, null);
  }

  private CatalogVersion(long version, CatalogEditor from, @Nullable Origin origin) {
    this.origin = origin;
    this.migration = from.migration;
    this.changesRoles = version < 0 && from.changesRoles;
    this.version = version;
    this.schemas = from.schemas;
    this.tables = from.tables;
    this.views = from.views;
    this.sequences = from.sequences;
    this.types = from.types;
    this.graphs = from.graphs;
    this.indexes = from.indexes;
    this.vectorIndexes = from.vectorIndexes;
    this.textIndexes = from.textIndexes;
    this.functions = from.functions;
    this.triggers = from.triggers;
    this.stored = from.stored;
    this.preparedTables = from.preparedTables;
    this.collations = from.collations;
    this.extensions = from.extensions;
    this.access = from.access;
    this.rowPolicies = from.rowPolicies;
    this.sharding = from.sharding;
    this.replication = from.replication;
    this.tierPolicies = List.copyOf(from.tierPolicies);
    this.tiers = List.copyOf(from.tiers);
    this.servers = List.copyOf(from.servers);
    PersistentMap<Comment.Key, Comment> kept = from.comments;
    for (Comment.Key key : from.commentsToCheck) {
      if (kept.get(key) instanceof Comment comment && !comment.exists(this)) {
        kept = kept.without(key);
      }
    }
    this.comments = kept;
    this.dependencies = from.dependenciesIn(this);
  }

  /** The catalog of a new database: the default schema alone. */
  public static CatalogVersion empty() {
    CatalogEditor editor = new CatalogEditor();
    editor.apply(new CatalogChange.CreateSchema(DEFAULT_SCHEMA));
    return new CatalogVersion(0, editor);
  }

  /** The catalog that {@link #contents} described. */
  public static CatalogVersion of(CatalogContents contents) {
    return CatalogLoader.load(contents);
  }

  /** Whether any foreign key is checked at the end of a transaction. */
  public boolean defersForeignKeys() {
    return tables.has(Link.Kind.HAS_DEFERRED_KEY);
  }

  /** Everything in this version. */
  public CatalogContents contents() {
    return new CatalogContents(
        version,
        schemas.valueList(),
        tables.values(),
        views.values(),
        sequences.values(),
        graphs.values(),
        indexes.values(),
        vectorIndexes.values(),
        textIndexes.values(),
        access.roles(),
        access.grants(),
        access.owners(),
        rowPolicies.tables(),
        rowPolicies.policies(),
        types.values(),
        functions.values(),
        triggers.values(),
        tierPolicies,
        tiers,
        comments(),
        collations.valueList(),
        servers,
        access.tokens(),
        sharding.equals(Sharding.NONE) ? null : sharding,
        access.restricted().stream()
            .filter(each -> each.kind() != SecuredObject.Kind.FUNCTION)
            .toList(),
        migration > 0,
        dependencies.all(),
        access.defaults(),
        extensions.valueList(),
        migration,
        preparedTables.valueList(),
        replication);
  }

  /**
   * This catalog after a change, numbered {@code newVersion}.
   *
   * @throws io.phenixdb.storage.error.DatabaseException as {@link CatalogChange} says
   */
  @SuppressWarnings("ReferenceEquality") // A commit has the very changes of its transaction.
  public CatalogVersion apply(CatalogChange change, long newVersion) {
    WeakReference<CatalogVersion> last = successor;
    if (newVersion >= 0
        && last != null
        && last.get() instanceof CatalogVersion known
        && known.madeBy == change) {
      CatalogVersion renumbered = new CatalogVersion(newVersion, new CatalogEditor(known));
      renumbered.successor = known.successor;
      return renumbered;
    }
    CatalogEditor editor = new CatalogEditor(this);
    editor.apply(change);
    CatalogVersion result = new CatalogVersion(newVersion, editor);
    if (newVersion < 0) {
      result.madeBy = change;
      successor = new WeakReference<>(result);
    }
    return result;
  }

  /** This version with its pending migrations applied in memory. */
  public CatalogVersion migrated(Function<Catalog, PendingMigrations> migrations) {
    if (migration >= LAST_MIGRATION) {
      return this;
    }
    return migrated instanceof CatalogVersion known ? known : migrate(migrations);
  }

  private synchronized CatalogVersion migrate(Function<Catalog, PendingMigrations> migrations) {
    if (migrated instanceof CatalogVersion known) {
      return known;
    }
    PendingMigrations pending = migrations.apply(this);
    CatalogEditor editor = new CatalogEditor(this);
    pending.changes().forEach(editor::apply);
    CatalogVersion result =
        new CatalogVersion(version, editor, new Origin(this, pending.storable()));
    migrated = result;
    return result;
  }

  /**
   * This version with the roles of its server, and with a number that tells it from the same
   * version with other roles. A transaction that changes roles sees its own.
   *
   * @param roles null for a server with one database, whose catalog has the roles
   */
  public CatalogVersion withRoles(@Nullable ServerRoles roles) {
    if (roles == null || changesRoles) {
      return this;
    }
    if (withRoles instanceof WithRoles known && known.rolesNumber() == roles.number()) {
      return known.catalog();
    }
    CatalogEditor editor = new CatalogEditor(this);
    if (!access.hasRolesOf(roles.source())) {
      editor.setRoles(roles.source());
    }
    CatalogVersion result =
        new CatalogVersion(
            version < 0 ? version : version + (roles.number() << Integer.SIZE),
            editor,
            origin == null ? new Origin(this, UnaryOperator.identity()) : origin);
    withRoles = new WithRoles(roles.number(), result);
    return result;
  }

  @Override
  public boolean changesRoles() {
    return changesRoles;
  }

  @Override
  public int migration() {
    return migration;
  }

  @Override
  public CatalogVersion stored() {
    return origin == null ? this : origin.stored();
  }

  @Override
  public CatalogChange storable(CatalogChange change) {
    return origin == null || change instanceof CatalogChange.SetMigration
        ? change
        : origin.storable().apply(change);
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public Set<String> schemas() {
    return schemas.keySet();
  }

  @Override
  public @Nullable TableDefinition table(QualifiedName name) {
    return tables.get(name);
  }

  @Override
  public @Nullable TableDefinition table(long id) {
    int slot = (int) id & (recentTables.length - 1);
    TableDefinition table = recentTables[slot];
    if (table == null || table.id() != id) {
      table = stored.byId().get(id);
      recentTables[slot] = table;
    }
    return table;
  }

  @Override
  public @Nullable ViewDefinition view(QualifiedName name) {
    return views.get(name);
  }

  @Override
  public @Nullable SequenceDefinition sequence(QualifiedName name) {
    return sequences.get(name);
  }

  @Override
  public @Nullable SequenceDefinition sequence(long id) {
    return sequences.get(id);
  }

  @Override
  public @Nullable TypeDefinition type(QualifiedName name) {
    return types.get(name);
  }

  @Override
  public @Nullable PropertyGraphDefinition graph(QualifiedName name) {
    return graphs.get(name);
  }

  @Override
  public @Nullable IndexDefinition index(QualifiedName name) {
    return indexes.get(name);
  }

  @Override
  public @Nullable VectorIndexDefinition vectorIndex(QualifiedName name) {
    return vectorIndexes.get(name);
  }

  @Override
  public @Nullable TextIndexDefinition textIndex(QualifiedName name) {
    return textIndexes.get(name);
  }

  @Override
  public Collection<IndexDefinition> indexesOf(long tableId) {
    return indexes.ofTable(tableId);
  }

  @Override
  public Collection<VectorIndexDefinition> vectorIndexesOf(long tableId) {
    return vectorIndexes.ofTable(tableId);
  }

  @Override
  public Collection<TextIndexDefinition> textIndexesOf(long tableId) {
    return textIndexes.ofTable(tableId);
  }

  /**
   * All tables that have rows: those that are listed, each {@link LearnedTable}, {@link
   * HistoryTable}, {@link StaleTable} and {@link PreparedTable}.
   */
  public Collection<TableDefinition> storedTables() {
    return stored.byId().values();
  }

  /** The {@link PreparedTable}s, by the names of the schemas that have one. */
  public Map<String, TableDefinition> preparedTables() {
    return preparedTables;
  }

  /** What has changed since another version. */
  public VersionDifference since(CatalogVersion earlier) {
    return new VersionDifference(earlier, this);
  }

  /** The highest id of an object, not counting columns and the tables that follow from others. */
  public long maxObjectId() {
    return Stream.of(
            Stream.of(
                    tables,
                    views,
                    sequences,
                    types,
                    graphs,
                    indexes,
                    vectorIndexes,
                    textIndexes,
                    functions,
                    triggers)
                .map(ObjectIndex::maxId),
            tiers.stream().map(TierDefinition::id),
            preparedTables.values().stream().map(TableDefinition::id),
            servers.stream().map(ForeignServer::id),
            servers.stream()
                .flatMap(server -> server.mappings().stream())
                .map(ForeignServer.UserMapping::id))
        .flatMap(ids -> ids)
        .reduce(0L, Math::max);
  }

  /** How the table keeps its history whose history table has an id; null for other tables. */
  public @Nullable SystemVersioning versioningOfHistory(long tableId) {
    return ownerOfHistory(tableId) instanceof TableDefinition owner ? owner.versioning() : null;
  }

  /** The table whose history table has an id; null for other tables. */
  public @Nullable TableDefinition ownerOfHistory(long tableId) {
    List<TableDefinition> owners = tables.linked(Link.Kind.HISTORY_TABLE, tableId);
    return owners.isEmpty() ? null : owners.getFirst();
  }

  /** Whether an id is that of a {@link StaleTable}. */
  public boolean isStaleTable(long tableId) {
    return !tables.linked(Link.Kind.STALE_TABLE, tableId).isEmpty();
  }

  @Override
  public @Nullable ColumnDefinition tenantColumn(long tableId) {
    return table(tableId) instanceof TableDefinition table
        ? tenantColumns
            .computeIfAbsent(tableId, _ -> Optional.ofNullable(TenantColumns.of(table, this)))
            .orElse(null)
        : null;
  }

  /** The continuous aggregates that follow a table. */
  public List<StaleTable.Follower> followersOf(long tableId) {
    Map<Long, List<StaleTable.Follower>> all = followers;
    if (all == null) {
      all = StaleTable.followers(this);
      followers = all;
    }
    return all.isEmpty() ? List.of() : all.getOrDefault(tableId, List.of());
  }

  @Override
  public boolean isLearnedFrom(long tableId) {
    return !graphs.linked(Link.Kind.LEARNED_FROM, tableId).isEmpty();
  }

  /** All vector indexes. */
  public SortedMap<QualifiedName, VectorIndexDefinition> vectorIndexes() {
    return vectorIndexes.byName();
  }

  /** All full-text indexes. */
  public SortedMap<QualifiedName, TextIndexDefinition> textIndexes() {
    return textIndexes.byName();
  }

  @Override
  public SortedMap<QualifiedName, TableDefinition> tables() {
    return tables.byName();
  }

  @Override
  public SortedMap<QualifiedName, ViewDefinition> views() {
    return views.byName();
  }

  @Override
  public SortedMap<QualifiedName, SequenceDefinition> sequences() {
    return sequences.byName();
  }

  @Override
  public SortedMap<QualifiedName, TypeDefinition> types() {
    return types.byName();
  }

  @Override
  public SortedMap<QualifiedName, PropertyGraphDefinition> graphs() {
    return graphs.byName();
  }

  @Override
  public List<FunctionDefinition> functions() {
    return functions.values();
  }

  @Override
  public List<FunctionDefinition> overloads(QualifiedName name) {
    return Overload.named(functions, name);
  }

  @Override
  public @Nullable FunctionDefinition function(long id) {
    return functions.get(id);
  }

  @Override
  public Collection<TriggerDefinition> triggers() {
    return triggers.values();
  }

  @Override
  public AccessControl access() {
    return access;
  }

  @Override
  public List<TierDefinition> tiers() {
    return tiers;
  }

  @Override
  public List<TierPolicy> tierPolicies() {
    return tierPolicies;
  }

  @Override
  public RowPolicies rowPolicies() {
    return rowPolicies;
  }

  @Override
  public Catalog after(List<CatalogChange> changes) {
    CatalogEditor editor = new CatalogEditor(this);
    changes.forEach(editor::apply);
    return new CatalogVersion(-1, editor);
  }

  @Override
  public List<Comment> comments() {
    return comments.valueList();
  }

  @Override
  public SortedMap<QualifiedName, Collation> collations() {
    return collations;
  }

  @Override
  public SortedMap<String, InstalledExtension> extensions() {
    return extensions;
  }

  @Override
  public boolean hasLinguisticColumns() {
    return tables.has(Link.Kind.HAS_LINGUISTIC_COLUMN);
  }

  /** Whether any index stands for a constraint. */
  public boolean hasConstraintIndexes() {
    return indexes.has(Link.Kind.CONSTRAINED_TABLE);
  }

  /** The indexes of a table that stand for constraints. */
  public List<IndexDefinition> constraintIndexesOf(long tableId) {
    return indexes.linked(Link.Kind.CONSTRAINED_TABLE, tableId);
  }

  @Override
  public boolean hasVectorExpressions() {
    Boolean known = hasVectorExpressions;
    if (known == null) {
      known =
          tables.has(Link.Kind.HAS_GENERATED_COLUMN)
              && vectorIndexes.values().stream()
                  .anyMatch(index ->
                      table(index.tableId()) instanceof TableDefinition table
                          && table.columns().get(index.column()).isHidden());
      hasVectorExpressions = known;
    }
    return known;
  }

  @Override
  public List<ForeignServer> servers() {
    return servers;
  }

  @Override
  public Replication replication() {
    return replication == null ? Replication.NONE : replication;
  }

  /** Whether there is a publication. */
  public boolean publishes() {
    return replication != null && !replication.publications().isEmpty();
  }

  @Override
  public Sharding sharding() {
    return sharding;
  }

  @Override
  public @Nullable TypeDefinition type(long id) {
    return types.get(id);
  }

  @Override
  public @Nullable ViewDefinition view(long id) {
    return views.get(id);
  }

  @Override
  public @Nullable PropertyGraphDefinition graph(long id) {
    return graphs.get(id);
  }

  @Override
  public @Nullable TriggerDefinition trigger(long id) {
    return triggers.get(id);
  }

  @Override
  public @Nullable IndexDefinition index(long id) {
    return indexes.get(id);
  }

  @Override
  public @Nullable TableDefinition tableOfIndex(long id) {
    if (indexes.get(id) instanceof IndexDefinition index) {
      return table(index.tableId());
    }
    if (vectorIndexes.get(id) instanceof VectorIndexDefinition index) {
      return table(index.tableId());
    }
    return textIndexes.get(id) instanceof TextIndexDefinition index ? table(index.tableId()) : null;
  }

  @Override
  public @Nullable TableDefinition tableOfIndex(QualifiedName name) {
    for (var kind : List.of(indexes, vectorIndexes, textIndexes)) {
      if (kind.idOf(name) instanceof Long id) {
        return tableOfIndex(id);
      }
    }
    return tables.linked(Link.Kind.KEY_NAME, name.hashCode()).stream()
        .filter(
            table -> table.name().schema().equals(name.schema()) && hasIndex(table, name.name()))
        .findFirst()
        .orElse(null);
  }

  @Override
  public @Nullable TableDefinition partitioned(long viewId) {
    return stored.ofPartitions().get(viewId) instanceof Long id ? table(id) : null;
  }

  @Override
  public List<TriggerDefinition> triggersOf(long tableId) {
    return triggers.ofTable(tableId).stream()
        .sorted(Comparator.comparing(TriggerDefinition::name))
        .toList();
  }

  @Override
  public List<TableDefinition> childrenOf(long tableId) {
    return tables.linked(Link.Kind.FOREIGN_KEY, tableId);
  }

  @Override
  public List<TableDefinition> heirsOf(long tableId) {
    return tables.linked(Link.Kind.PARENT, tableId);
  }

  @Override
  public List<TableDefinition> tablesUsing(long typeId) {
    return tables.linked(Link.Kind.TYPE, typeId);
  }

  @Override
  public List<TypeDefinition> typesUsing(long typeId) {
    return types.linked(Link.Kind.TYPE, typeId);
  }

  @Override
  public List<TableDefinition> tablesWithExpressions() {
    return tables.linked(Link.Kind.HAS_GENERATED_COLUMN, 0);
  }

  @Override
  public List<TableDefinition> continuousAggregates() {
    return tables.linked(Link.Kind.IS_CONTINUOUS, 0);
  }

  @Override
  public List<SequenceDefinition> sequencesOf(long tableId) {
    return sequences.ofTable(tableId);
  }

  @Override
  public List<PropertyGraphDefinition> graphsOf(long tableId) {
    return graphs.ofTable(tableId);
  }

  @Override
  public List<FunctionDefinition> functionsIn(String schema) {
    return Overload.inSchema(functions, schema);
  }

  @Override
  public List<Comment> commentsOf(long id) {
    return Comment.of(comments, id);
  }

  @Override
  public Catalog withDraft(TableDefinition table) {
    CatalogEditor editor = new CatalogEditor(this);
    editor.stored = stored.withTable(table.id(), tables.get(table.id()), table);
    editor.tables = tables.with(table);
    return new CatalogVersion(-1, editor);
  }

  @Override
  public List<TriggerDefinition> triggersCalling(long functionId) {
    return triggers.linked(Link.Kind.FUNCTION, functionId);
  }

  @Override
  public @Nullable Binding binding(long ownerId, String sql) {
    return dependencies.binding(ownerId, sql);
  }

  @Override
  public DependencyGraph dependencies() {
    return dependencies;
  }

  @Override
  public List<FunctionDefinition> aggregatesCalling(long functionId) {
    return functions.linked(Link.Kind.FUNCTION, functionId);
  }

  @Override
  public List<TableDefinition> tablesDrawingFrom(long sequenceId) {
    return tables.linked(Link.Kind.SEQUENCE, sequenceId);
  }

  @Override
  public List<TableDefinition> tablesOfType(long typeId) {
    return tables.linked(Link.Kind.ROW_TYPE, typeId);
  }
}

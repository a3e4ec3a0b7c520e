package io.phenixdb.storage.catalog;

import io.phenixdb.storage.access.AccessControl;
import io.phenixdb.storage.access.RowPolicies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The catalog as immutable sorted maps; a change makes a new version with {@link CatalogEditor} and
 * shares what it does not touch. Lookups by name are logarithmic. Thread-safe.
 */
public final class CatalogVersion implements Catalog {
  private final long version;
  final SortedSet<String> schemas;
  final SortedMap<QualifiedName, TableDefinition> tables;
  final SortedMap<Long, TableDefinition> tablesById;

  /** A direct-mapped cache of {@link #tablesById}. Races are harmless: tables are immutable. */
  private final @Nullable TableDefinition[] recentTables = new TableDefinition[64];

  final SortedMap<QualifiedName, ViewDefinition> views;
  final SortedMap<QualifiedName, SequenceDefinition> sequences;
  final SortedMap<QualifiedName, TypeDefinition> types;
  final SortedMap<QualifiedName, PropertyGraphDefinition> graphs;
  final SortedMap<QualifiedName, IndexDefinition> indexes;
  final SortedMap<QualifiedName, VectorIndexDefinition> vectorIndexes;
  final SortedMap<QualifiedName, TextIndexDefinition> textIndexes;
  final SortedMap<Long, FunctionDefinition> functions;
  private final List<FunctionDefinition> functionsByName;
  private final Map<QualifiedName, List<FunctionDefinition>> overloads;
  final SortedMap<Long, TriggerDefinition> triggers;
  final List<TierPolicy> tierPolicies;
  final List<TierDefinition> tiers;
  final List<Comment> comments;
  final List<ForeignServer> servers;
  final SortedMap<QualifiedName, Collation> collations;
  final AccessControl access;
  final RowPolicies rowPolicies;
  final Sharding sharding;

  /** Tables whose rows are vertices that edges with learned probabilities lead to or from. */
  private final Set<Long> learnedFrom;

  /** How tables keep their history, by the ids of their history tables. */
  private final Map<Long, SystemVersioning> histories;

  /** The continuous aggregates that follow a table, by its id. */
  private final Map<Long, List<StaleTable.Follower>> followers;

  /** The tables whose foreign keys refer to a table, by its id. */
  private final Map<Long, List<TableDefinition>> children = new HashMap<>();

  /** The indexes that stand for constraints, by the id of their table. */
  private final Map<Long, List<IndexDefinition>> constraintIndexes;

  private final boolean defersForeignKeys;
  private final boolean hasLinguisticColumns;
  private final boolean hasVectorExpressions;

  CatalogVersion(long version, CatalogEditor from) {
    this.version = version;
    this.schemas = Collections.unmodifiableSortedSet(from.schemas);
    this.tables = Collections.unmodifiableSortedMap(from.tables);
    this.views = Collections.unmodifiableSortedMap(from.views);
    this.sequences = Collections.unmodifiableSortedMap(from.sequences);
    this.types = Collections.unmodifiableSortedMap(from.types);
    this.graphs = Collections.unmodifiableSortedMap(from.graphs);
    this.indexes = Collections.unmodifiableSortedMap(from.indexes);
    this.vectorIndexes = Collections.unmodifiableSortedMap(from.vectorIndexes);
    this.textIndexes = Collections.unmodifiableSortedMap(from.textIndexes);
    this.functions = Collections.unmodifiableSortedMap(from.functions);
    this.functionsByName =
        functions.values().stream().sorted(Comparator.comparing(FunctionDefinition::name)).toList();
    this.overloads =
        functionsByName.stream()
            .collect(
                Collectors.groupingBy(FunctionDefinition::name, Collectors.toUnmodifiableList()));
    this.triggers = Collections.unmodifiableSortedMap(from.triggers);
    this.tierPolicies = List.copyOf(from.tierPolicies);
    this.tiers = List.copyOf(from.tiers);
    this.servers = List.copyOf(from.servers);
    this.access = from.access;
    this.rowPolicies = from.rowPolicies;
    this.sharding = from.sharding;
    SortedMap<Long, TableDefinition> byId = new TreeMap<>();
    Map<Long, SystemVersioning> kept = new HashMap<>();
    for (TableDefinition table : from.tables.values()) {
      byId.put(table.id(), table);
      TableDefinition history = HistoryTable.of(table);
      if (history != null) {
        byId.put(history.id(), history);
        kept.put(history.id(), table.versioning());
      }
      TableDefinition stale = StaleTable.of(table);
      if (stale != null) {
        byId.put(stale.id(), stale);
      }
    }
    Set<Long> learned = new HashSet<>();
    for (PropertyGraphDefinition graph : from.graphs.values()) {
      for (PropertyGraphDefinition.EdgeTable edges : graph.edgeTables()) {
        if (edges.isLearned()) {
          byId.put(edges.learnedTableId(), LearnedTable.of(graph, edges));
          learned.add(graph.vertexTables().get(edges.sourceVertexTable()).tableId());
          learned.add(graph.vertexTables().get(edges.destinationVertexTable()).tableId());
        }
      }
    }
    this.tablesById = byId;
    this.learnedFrom = Set.copyOf(learned);
    this.histories = Map.copyOf(kept);
    this.followers = StaleTable.followers(from.tables.values(), sharding);
    boolean defers = false;
    for (TableDefinition table : from.tables.values()) {
      Set<Long> parents = new HashSet<>();
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        defers |= key.deferred();
        if (parents.add(key.referencedTableId())) {
          children.computeIfAbsent(key.referencedTableId(), id -> new ArrayList<>()).add(table);
        }
      }
    }
    children.replaceAll((id, referring) -> List.copyOf(referring));
    this.defersForeignKeys = defers;
    this.constraintIndexes =
        indexes.values().stream()
            .filter(index -> index.constraint() != null)
            .collect(
                Collectors.groupingBy(IndexDefinition::tableId, Collectors.toUnmodifiableList()));
    this.collations = Collections.unmodifiableSortedMap(from.collations);
    this.hasLinguisticColumns =
        tables.values().stream().anyMatch(TableDefinition::hasLinguisticColumns);
    this.hasVectorExpressions =
        vectorIndexes.values().stream()
            .anyMatch(index ->
                byId.get(index.tableId()) instanceof TableDefinition table
                    && table.columns().get(index.column()).isHidden());
    this.comments = Comment.ofExisting(from.comments, this);
  }

  /** The catalog of a new database: the default schema alone. */
  public static CatalogVersion empty() {
    CatalogEditor editor = new CatalogEditor();
    editor.schemas.add(DEFAULT_SCHEMA);
    return new CatalogVersion(0, editor);
  }

  /** The catalog that {@link #contents} described. */
  public static CatalogVersion of(CatalogContents contents) {
    CatalogEditor editor = new CatalogEditor();
    editor.schemas.addAll(contents.schemas());
    contents
        .tables()
        .forEach(
            table -> editor.tables.put(table.name(), TypeUses.current(table, contents.types())));
    contents.views().forEach(view -> editor.views.put(view.name(), view));
    contents.sequences().forEach(sequence -> editor.sequences.put(sequence.name(), sequence));
    contents.types().forEach(type -> editor.types.put(type.name(), type));
    contents.graphs().forEach(graph -> editor.graphs.put(graph.name(), graph));
    contents.indexes().forEach(index -> editor.indexes.put(index.name(), index));
    contents.vectorIndexes().forEach(index -> editor.vectorIndexes.put(index.name(), index));
    contents.textIndexes().forEach(index -> editor.textIndexes.put(index.name(), index));
    contents.functions().forEach(function -> editor.functions.put(function.id(), function));
    contents.triggers().forEach(trigger -> editor.triggers.put(trigger.id(), trigger));
    editor.tierPolicies.addAll(contents.tierPolicies());
    editor.tiers.addAll(contents.tiers());
    editor.servers.addAll(contents.servers());
    editor.comments.addAll(contents.comments());
    contents.collations().forEach(collation -> editor.collations.put(collation.name(), collation));
    editor.access =
        new AccessControl(
            contents.roles(),
            contents.grants(),
            contents.owners(),
            contents.tokens(),
            contents.defaultSchemaRestricted());
    editor.rowPolicies = new RowPolicies(contents.rowSecurity(), contents.policies());
    editor.sharding = Objects.requireNonNullElse(contents.sharding(), Sharding.NONE);
    return new CatalogVersion(contents.version(), editor);
  }

  /** The tables that have a foreign key to a table, in the order of their names. */
  public List<TableDefinition> childrenOf(long tableId) {
    return children.isEmpty() ? List.of() : children.getOrDefault(tableId, List.of());
  }

  /** Whether any foreign key is checked at the end of a transaction. */
  public boolean defersForeignKeys() {
    return defersForeignKeys;
  }

  /** Everything in this version. */
  public CatalogContents contents() {
    return new CatalogContents(
        version,
        List.copyOf(schemas),
        List.copyOf(tables.values()),
        List.copyOf(views.values()),
        List.copyOf(sequences.values()),
        List.copyOf(graphs.values()),
        List.copyOf(indexes.values()),
        List.copyOf(vectorIndexes.values()),
        List.copyOf(textIndexes.values()),
        access.roles(),
        access.grants(),
        access.owners(),
        rowPolicies.tables(),
        rowPolicies.policies(),
        List.copyOf(types.values()),
        functionsByName,
        List.copyOf(triggers.values()),
        tierPolicies,
        tiers,
        comments,
        List.copyOf(collations.values()),
        servers,
        access.tokens(),
        sharding.hasShards() ? sharding : null,
        access.defaultSchemaRestricted());
  }

  /**
   * This catalog after a change, numbered {@code newVersion}.
   *
   * @throws io.phenixdb.storage.error.DatabaseException as {@link CatalogChange} says
   */
  public CatalogVersion apply(CatalogChange change, long newVersion) {
    CatalogEditor editor = new CatalogEditor(this);
    editor.apply(change);
    return new CatalogVersion(newVersion, editor);
  }

  /** The same content under another number. */
  public CatalogVersion numbered(long newVersion) {
    return new CatalogVersion(newVersion, new CatalogEditor(this));
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public SortedSet<String> schemas() {
    return schemas;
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
      table = tablesById.get(id);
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
    for (SequenceDefinition sequence : sequences.values()) {
      if (sequence.id() == id) {
        return sequence;
      }
    }
    return null;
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
    List<IndexDefinition> found = new ArrayList<>();
    for (IndexDefinition index : indexes.values()) {
      if (index.tableId() == tableId) {
        found.add(index);
      }
    }
    return found;
  }

  @Override
  public Collection<VectorIndexDefinition> vectorIndexesOf(long tableId) {
    List<VectorIndexDefinition> found = new ArrayList<>();
    for (VectorIndexDefinition index : vectorIndexes.values()) {
      if (index.tableId() == tableId) {
        found.add(index);
      }
    }
    return found;
  }

  @Override
  public Collection<TextIndexDefinition> textIndexesOf(long tableId) {
    return textIndexes.values().stream().filter(index -> index.tableId() == tableId).toList();
  }

  /**
   * All tables that have rows: those that are listed, each {@link LearnedTable}, {@link
   * HistoryTable} and {@link StaleTable}.
   */
  public Collection<TableDefinition> storedTables() {
    return Collections.unmodifiableCollection(tablesById.values());
  }

  /** How the table keeps its history whose history table has an id; null for other tables. */
  public @Nullable SystemVersioning versioningOfHistory(long tableId) {
    return histories.isEmpty() ? null : histories.get(tableId);
  }

  /** The table whose history table has an id; null for other tables. */
  public @Nullable TableDefinition ownerOfHistory(long tableId) {
    SystemVersioning versioning = versioningOfHistory(tableId);
    return versioning == null
        ? null
        : tables.values().stream()
            .filter(table -> versioning.equals(table.versioning()))
            .findAny()
            .orElseThrow();
  }

  /** Whether an id is that of a {@link StaleTable}. */
  public boolean isStaleTable(long tableId) {
    return !followers.isEmpty()
        && followers.values().stream()
            .flatMap(List::stream)
            .anyMatch(follower -> follower.stale().id() == tableId);
  }

  /** The continuous aggregates that follow a table. */
  public List<StaleTable.Follower> followersOf(long tableId) {
    return followers.isEmpty() ? List.of() : followers.getOrDefault(tableId, List.of());
  }

  @Override
  public boolean isLearnedFrom(long tableId) {
    return !learnedFrom.isEmpty() && learnedFrom.contains(tableId);
  }

  /** Whether it is learned from what is read of any table. */
  public boolean learnsFromReads() {
    return !learnedFrom.isEmpty();
  }

  /** All ordered indexes. */
  public SortedMap<QualifiedName, IndexDefinition> indexes() {
    return indexes;
  }

  /** All vector indexes. */
  public SortedMap<QualifiedName, VectorIndexDefinition> vectorIndexes() {
    return vectorIndexes;
  }

  /** All full-text indexes. */
  public SortedMap<QualifiedName, TextIndexDefinition> textIndexes() {
    return textIndexes;
  }

  @Override
  public SortedMap<QualifiedName, TableDefinition> tables() {
    return tables;
  }

  @Override
  public SortedMap<QualifiedName, ViewDefinition> views() {
    return views;
  }

  @Override
  public SortedMap<QualifiedName, SequenceDefinition> sequences() {
    return sequences;
  }

  @Override
  public SortedMap<QualifiedName, TypeDefinition> types() {
    return types;
  }

  @Override
  public SortedMap<QualifiedName, PropertyGraphDefinition> graphs() {
    return graphs;
  }

  @Override
  public List<FunctionDefinition> functions() {
    return functionsByName;
  }

  @Override
  public List<FunctionDefinition> overloads(QualifiedName name) {
    return overloads.getOrDefault(name, List.of());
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
    return comments;
  }

  @Override
  public SortedMap<QualifiedName, Collation> collations() {
    return collations;
  }

  @Override
  public boolean hasLinguisticColumns() {
    return hasLinguisticColumns;
  }

  /** Whether any index stands for a constraint. */
  public boolean hasConstraintIndexes() {
    return !constraintIndexes.isEmpty();
  }

  /** The indexes of a table that stand for constraints. */
  public List<IndexDefinition> constraintIndexesOf(long tableId) {
    return constraintIndexes.isEmpty()
        ? List.of()
        : constraintIndexes.getOrDefault(tableId, List.of());
  }

  @Override
  public boolean hasVectorExpressions() {
    return hasVectorExpressions;
  }

  @Override
  public List<ForeignServer> servers() {
    return servers;
  }

  @Override
  public Sharding sharding() {
    return sharding;
  }
}

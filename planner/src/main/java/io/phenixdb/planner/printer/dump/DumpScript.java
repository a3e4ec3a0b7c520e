package io.phenixdb.planner.printer.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.session.DdlText;
import io.phenixdb.planner.statement.ddl.session.PartitionText;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.InstalledExtension;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.SequencePlace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The script that makes an equal database of an empty one. Used once.
 *
 * <ol>
 *   <li>Schemas, tiers, sequences, types, functions, and tables with their keys and partitions. A
 *       materialized view is a plain table at first.
 *   <li>The rows.
 *   <li>Indexes, graphs and views.
 *   <li>What would act on rows while they are loaded, or may need all of the above: identities,
 *       foreign keys, defaults and checks that call functions, triggers and retention.
 *   <li>Roles, policies, owners and privileges.
 * </ol>
 */
public final class DumpScript {
  private final Catalog catalog;
  private final DumpState state;
  private final DdlText text;
  private final List<TableDefinition> tables;
  private final List<DumpStep> steps = new ArrayList<>();

  /** The ids of the types and tables that are created already. */
  private final Set<Long> written = new HashSet<>();

  /** The current schema; empty for an empty search path, and null at first. */
  private @Nullable String schema;

  /** Whether the default schema has an object with the name of a built-in one. */
  private final boolean hidesBuiltIns;

  private DumpScript(Catalog catalog, DumpState state) {
    this.catalog = catalog;
    this.state = state;
    this.text = new DdlText(catalog);
    this.hidesBuiltIns =
        Stream.concat(
                StoredTexts.owners(catalog).stream()
                    .flatMap(id -> Stream.ofNullable(SchemaMember.of(catalog, id))),
                catalog.sequences().values().stream())
            .filter(each -> each.name().schema().equals(Catalog.DEFAULT_SCHEMA))
            .anyMatch(each ->
                each instanceof FunctionDefinition
                    ? BuiltInNames.contains(each.name().name())
                    : PlanningContext.hasBuiltInName(each));
    this.tables = permanent(catalog.tables());
  }

  /**
   * The steps for a catalog, in their order. Temporary objects are not among them.
   *
   * @param counts gives what the edge table of an end has learned
   */
  public static List<DumpStep> of(
      Catalog catalog, DumpState state, Function<EdgeEnd, List<byte[]>> counts) {
    DumpScript script = new DumpScript(catalog, state);
    script.definitions();
    script.tables.forEach(script::table);
    permanent(catalog.types()).forEach(script::type);
    script.tables.forEach(table -> script.steps.addAll(RowSteps.of(table, catalog, state)));
    script.indexesAndViews();
    permanent(catalog.graphs()).forEach(graph -> script.counts(graph, counts));
    script.rules();
    new ReplicationText(catalog).statements().forEach(script::add);
    script.access();
    new CommentText(catalog).statements().forEach(script::add);
    return script.steps;
  }

  static boolean isPermanent(String schema) {
    return !schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX);
  }

  private static <T> List<T> permanent(Map<QualifiedName, T> objects) {
    return objects.entrySet().stream()
        .filter(each -> isPermanent(each.getKey().schema()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private void add(String statement) {
    use(usualSchema());
    steps.add(DumpStep.of(statement));
  }

  /** A statement with texts of an object. An unbound text may need its owner's schema. */
  private void add(SchemaMember object, String statement) {
    List<StoredText> texts =
        (object instanceof PropertyGraphDefinition graph ? graph.tableIds() : List.of(object.id()))
            .stream()
                .flatMap(id -> StoredTexts.of(catalog, id).stream())
                .filter(each -> statement.contains(each.sql()))
                .toList();
    use(
        texts.stream().anyMatch(each -> catalog.binding(each.ownerId(), each.sql()) == null)
            ? object.name().schema()
            : usualSchema());
    steps.add(DumpStep.of(statement));
  }

  private String usualSchema() {
    return hidesBuiltIns ? "" : Catalog.DEFAULT_SCHEMA;
  }

  private void use(String wanted) {
    if (!wanted.equals(schema)) {
      schema = wanted;
      steps.add(
          DumpStep.of(
              wanted.isEmpty()
                  ? "SET search_path = ''"
                  : "SET SCHEMA " + Identifiers.text(wanted)));
    }
  }

  /** Whether a default or a check needs a statement of its own, when everything else exists. */
  private boolean isLate(SchemaMember owner, @Nullable String sql) {
    if (sql == null) {
      return false;
    }
    return catalog.binding(owner.id(), sql) instanceof Binding binding
        ? binding.references().stream()
            .map(Reference::objectId)
            .anyMatch(id ->
                id > 0
                    && id != owner.id()
                    && catalog.sequence(id) == null
                    && (catalog.type(id) == null || owner instanceof TypeDefinition))
        : catalog.functions().stream()
            .anyMatch(each -> FunctionBodies.mentions(sql, each.name().name()));
  }

  private void definitions() {
    int groups = ShardSetting.SHARD_GROUPS.in(catalog.sharding().settings());
    if (groups > 0) {
      add("ALTER DATABASE SET shard_groups = " + groups);
    }

    if (catalog.sharding().hasShards()) {
      add(
          "ALTER DATABASE ADD SHARDS IF NOT EXISTS "
              + catalog.sharding().layout().shards().owners().length);
    }
    for (String name : catalog.schemas()) {
      if (name.equals(PlanningContext.POSTGRES_DEFAULT_SCHEMA)) {
        // CREATE SCHEMA would take this name for the default schema.
        add("CREATE SCHEMA \"public$\"");
        add("ALTER SCHEMA \"public$\" RENAME TO public");
      } else if (isPermanent(name) && !name.equals(Catalog.DEFAULT_SCHEMA)) {
        add("CREATE SCHEMA " + Identifiers.text(name));
      }
    }
    for (InstalledExtension extension : catalog.extensions().values()) {
      String name = Identifiers.text(extension.name());
      add("CREATE EXTENSION IF NOT EXISTS " + name);
      if (extension.comment() instanceof String comment) {
        add("COMMENT ON EXTENSION " + name + " IS " + ObjectText.literal(comment));
      }
    }
    catalog.tiers().stream()
        .sorted(Comparator.comparing(TierDefinition::name))
        .forEach(tier -> add(DdlText.of(tier)));
    catalog.servers().forEach(server -> add(new ServerText(server).creation()));
    permanent(catalog.collations()).forEach(collation -> add(DdlText.of(collation)));
    Set<Long> identities =
        tables.stream()
            .flatMap(table -> table.columns().stream())
            .filter(column -> column.identity().isDeclared())
            .map(ColumnDefinition::sequenceId)
            .collect(Collectors.toSet());
    permanent(catalog.sequences()).stream()
        .filter(sequence -> !identities.contains(sequence.id()))
        .forEach(sequence -> add(text.of(sequence)));
    permanent(catalog.types()).stream().filter(type -> !usesTable(type)).forEach(this::type);
    catalog.functions().stream()
        .filter(function -> isPermanent(function.name().schema()))
        .sorted(Comparator.comparing(function -> function.traits().aggregate() != null))
        .forEach(function -> add(function, RoutineText.of(function, catalog, false)));
  }

  private boolean usesTable(TypeDefinition type) {
    return type.type().parts().anyMatch(part -> catalog.table(part.definedId()) != null);
  }

  /** Creates the types that a column or a type uses, and the tables whose row types it uses. */
  private void used(DataType type, long domainId) {
    Stream.of(Stream.of(domainId), type.fieldDomains(), type.parts().map(DataType::definedId))
        .flatMap(ids -> ids)
        .forEach(id -> {
          if (catalog.type(id) instanceof TypeDefinition other) {
            type(other);
          } else if (catalog.table(id) instanceof TableDefinition table) {
            table(table);
          }
        });
  }

  private void type(TypeDefinition type) {
    if (!written.add(type.id())) {
      return;
    }
    used(type.type(), type.baseId());
    String defaultSql = isLate(type, type.defaultSql()) ? null : type.defaultSql();
    add(type, text.of(type.with(type.nullable(), defaultSql, checks(type, type.checks(), false))));
  }

  private List<CheckDefinition> checks(
      SchemaMember owner, List<CheckDefinition> all, boolean late) {
    return all.stream()
        .filter(check -> (check.notValid() || isLate(owner, check.sql())) == late)
        .sorted(Comparator.comparing(CheckDefinition::name))
        .toList();
  }

  private void table(TableDefinition table) {
    if (!written.add(table.id())) {
      return;
    }
    table.columns().forEach(column -> used(column.type(), column.domainId()));
    TableDraft plain = new TableDraft(table);
    plain.columns.replaceAll(column ->
        (isLate(table, column.defaultSql()) ? column.withDefault(null) : column)
            .withIdentity(IdentityKind.NONE, 0));
    plain.uniqueKeys.sort(Comparator.comparing(KeyDefinition::name));
    plain.foreignKeys.clear();
    plain.checks.clear();
    plain.checks.addAll(checks(table, table.checks(), false));
    plain.tiering = null;
    plain.validTime = null;
    plain.query = null;
    plain.lineage = Lineage.NONE;
    add(table, text.of(plain.definition()));
    TableStatements statements = new TableStatements(table, catalog);
    statements.period().forEach(this::add);
    statements.comments().forEach(this::add);
    partitions(table)
        .forEach(partition -> partition.creation().forEach(statement -> add(table, statement)));
  }

  /** The partitions of a table: those of each level by name, each before its own. */
  private List<PartitionText> partitions(TableDefinition table) {
    return table.partitioning() instanceof Partitioning all
        ? catalog.views().values().stream()
            .filter(view -> all.ofView(view.id()) != null)
            .sorted(Comparator.comparingInt(view -> all.path(view.id()).size()))
            .map(view -> new PartitionText(new PartitionedRelation(table, view), catalog))
            .toList()
        : List.of();
  }

  private void indexesAndViews() {
    tables.stream().filter(table -> table.continuous() == null).forEach(this::indexes);
    for (QualifiedName name : DumpOrder.ofGraphsAndViews(catalog)) {
      switch (requireNonNull(SchemaMember.relation(catalog, name))) {
        case PropertyGraphDefinition graph -> add(graph, text.of(graph));
        case TableDefinition table -> materializedView(table);
        case SchemaMember view -> add(view, text.of((ViewDefinition) view));
      }
    }
    tables.stream().filter(table -> table.continuous() != null).forEach(this::indexes);
  }

  private void materializedView(TableDefinition view) {
    add(view, new TableStatements(view, catalog).materialization(state));
    if (view.unpopulated()) {
      add("REFRESH MATERIALIZED VIEW " + ObjectText.name(view.name()) + " WITH NO DATA");
    }
  }

  private void counts(PropertyGraphDefinition graph, Function<EdgeEnd, List<byte[]>> counts) {
    for (EdgeEnd end : graph.ends()) {
      if (end.isSource() && end.definition().isLearned()) {
        for (byte[] piece : counts.apply(end)) {
          add(
              "CALL restore_edge_counts(%s, %s, decode('%s', 'hex'))"
                  .formatted(
                      ObjectText.literal(ObjectText.name(graph.name())),
                      ObjectText.literal(end.definition().alias()),
                      HexFormat.of().formatHex(piece)));
        }
      }
    }
  }

  private void indexes(TableDefinition table) {
    new TableStatements(table, catalog).indexes().forEach(statement -> add(table, statement));
  }

  private void rules() {
    // A function is bound by a second definition, since it may use anything that came after the
    // first.
    catalog.functions().stream()
        .filter(function ->
            isPermanent(function.name().schema()) && function.traits().aggregate() == null)
        .filter(function ->
            function.traits().standardBody()
                || catalog.dependencies().bindingsOf(function.id()).stream()
                    .flatMap(each -> each.references().stream())
                    .anyMatch(each -> each.objectId() > 0 && catalog.type(each.objectId()) == null))
        .forEach(function -> add(function, RoutineText.of(function, catalog, true)));
    for (TypeDefinition domain : permanent(catalog.types())) {
      String alter = "ALTER DOMAIN " + ObjectText.name(domain.name());
      if (isLate(domain, domain.defaultSql())) {
        add(domain, alter + " SET DEFAULT " + domain.defaultSql());
      }
      checks(domain, domain.checks(), true)
          .forEach(check -> add(domain, alter + " " + added(check)));
    }
    tables.forEach(this::constraints);
    tables.forEach(table -> new TableStatements(table, catalog).lineage().forEach(this::add));
    permanent(catalog.sequences()).forEach(this::sequenceState);
    for (ViewDefinition view : permanent(catalog.views())) {
      catalog.triggersOf(view.id()).forEach(trigger -> add(view, RoutineText.of(trigger, catalog)));
    }
    for (TableDefinition table : tables) {
      catalog
          .triggersOf(table.id())
          .forEach(trigger -> add(table, RoutineText.of(trigger, catalog)));
      TableStatements statements = new TableStatements(table, catalog);
      catalog.triggersOf(table.id()).stream()
          .filter(trigger -> trigger.traits().disabled())
          .forEach(trigger ->
              add(statements.alter("DISABLE TRIGGER " + Identifiers.text(trigger.name()))));
      for (TriggerDefinition trigger : catalog.triggersOf(table.id())) {
        if (trigger.traits().firing() instanceof TriggerDefinition.Firing firing) {
          add(
              statements.alter(
                  "ENABLE " + firing + " TRIGGER " + Identifiers.text(trigger.name())));
        }
        for (long id : trigger.disabledPartitions()) {
          if (catalog.view(id) instanceof ViewDefinition partition
              && table.equals(catalog.partitioned(id))) {
            add(
                "ALTER TABLE "
                    + ObjectText.name(partition.name())
                    + " DISABLE TRIGGER "
                    + Identifiers.text(trigger.name()));
          }
        }
      }
      if (table.query() != null) {
        statements.tenant().forEach(statement -> add(table, statement));
      }
      statements.tiering().forEach(statement -> add(table, statement));
      if (table.tiering() instanceof TieringDefinition tiering && !statements.hasAge(tiering)) {
        steps.add(
            DumpStep.warning(
                "the TIERING clause of " + table.name() + " is left out: its column is no time"));
      }
    }
  }

  private static String added(CheckDefinition check) {
    return "ADD " + DdlText.check(check);
  }

  private void constraints(TableDefinition table) {
    TableStatements statements = new TableStatements(table, catalog);
    for (ColumnDefinition column : table.columns()) {
      if (column.identity() == IdentityKind.SERIAL) {
        statements.serial(column).forEach(this::add);
      } else if (column.identity() != IdentityKind.NONE) {
        add(statements.identity(column));
      } else if (isLate(table, column.defaultSql())) {
        add(
            table,
            statements.alter(
                "ALTER COLUMN "
                    + Identifiers.text(column.name())
                    + " SET DEFAULT "
                    + column.defaultSql()));
      }
    }
    checks(table, table.checks(), true)
        .forEach(check -> add(table, statements.alter(added(check))));
    partitions(table)
        .forEach(partition -> partition.constraints().forEach(statement -> add(table, statement)));
    table.foreignKeys().stream()
        .sorted(Comparator.comparing(ForeignKeyDefinition::name))
        .forEach(key -> add(statements.alter("ADD " + text.foreignKey(table, key))));
  }

  private void sequenceState(SequenceDefinition sequence) {
    String name = ObjectText.name(sequence.name());
    TableDefinition owner = catalog.table(sequence.ownerTableId());
    if (owner != null
        && owner.columns().stream().noneMatch(column -> column.sequenceId() == sequence.id())) {
      // The catalog keeps the owning table alone, so any column says the same.
      ColumnDefinition column =
          owner.columns().stream().filter(each -> !each.isHidden()).findFirst().orElseThrow();
      add(
          "ALTER SEQUENCE "
              + name
              + " OWNED BY "
              + ObjectText.name(owner.name())
              + "."
              + Identifiers.text(column.name()));
    }
    SequencePlace place = state.place(sequence);
    if (place.taken() || place.value() != sequence.start()) {
      add(
          "SELECT setval("
              + ObjectText.literal(name)
              + ", "
              + place.value()
              + ", "
              + place.taken()
              + ")");
    }
  }

  private void access() {
    AccessText access = new AccessText(catalog);
    access.roles().forEach(this::add);
    catalog.servers().forEach(server -> steps.addAll(new ServerText(server).mappings()));
    tables.forEach(table -> access.rowSecurity(table).forEach(statement -> add(table, statement)));
    access.owners().forEach(this::add);
    access.grants().forEach(this::add);
    access.defaults().forEach(this::add);
    use(Catalog.DEFAULT_SCHEMA);
  }
}

package io.phenixdb.planner.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.ddl.follow.DependentTexts;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.planner.ddl.session.DdlText;
import io.phenixdb.planner.ddl.session.PartitionText;
import io.phenixdb.planner.ddl.table.ColumnChanges;
import io.phenixdb.planner.ddl.table.PartitionedRelation;
import io.phenixdb.planner.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.engine.SequencePlace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
  private String schema = "";

  private DumpScript(Catalog catalog, DumpState state) {
    this.catalog = catalog;
    this.state = state;
    this.text = new DdlText(catalog);
    this.tables = permanent(catalog.tables());
  }

  /** The steps for a catalog, in their order. Temporary objects are not among them. */
  public static List<DumpStep> of(Catalog catalog, DumpState state) {
    DumpScript script = new DumpScript(catalog, state);
    script.definitions();
    script.tables.forEach(script::table);
    script.tables.forEach(table -> script.steps.addAll(RowSteps.of(table, state)));
    script.indexesAndViews();
    script.rules();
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
    use(Catalog.DEFAULT_SCHEMA);
    steps.add(DumpStep.of(statement));
  }

  /**
   * A statement with expressions, which may name other objects of its schema without the schema.
   */
  private void add(QualifiedName object, String statement) {
    boolean local =
        Stream.concat(
                Stream.of(catalog.tables(), catalog.views(), catalog.sequences(), catalog.types())
                    .flatMap(objects -> objects.keySet().stream()),
                catalog.functions().stream().map(FunctionDefinition::name))
            .filter(name -> name.schema().equals(object.schema()) && !name.equals(object))
            .anyMatch(name ->
                DependentTexts.mentions(statement.replace(ObjectText.name(name), ""), name.name()));
    use(local ? object.schema() : Catalog.DEFAULT_SCHEMA);
    steps.add(DumpStep.of(statement));
  }

  private void use(String wanted) {
    if (!schema.equals(wanted)) {
      schema = wanted;
      steps.add(DumpStep.of("SET SCHEMA " + Identifiers.text(wanted)));
    }
  }

  private boolean callsFunction(@Nullable String sql) {
    return sql != null
        && catalog.functions().stream()
            .map(FunctionDefinition::name)
            .anyMatch(name -> DependentTexts.mentions(sql, name.name()));
  }

  private void definitions() {
    if (catalog.sharding().hasShards()) {
      add("ALTER DATABASE ADD SHARDS IF NOT EXISTS " + catalog.sharding().map().count());
    }
    for (String name : catalog.schemas()) {
      if (isPermanent(name) && !name.equals(Catalog.DEFAULT_SCHEMA)) {
        add("CREATE SCHEMA " + Identifiers.text(name));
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
    Set<Long> written = new HashSet<>();
    permanent(catalog.types()).forEach(type -> type(type, written));
    catalog.functions().stream()
        .filter(function -> isPermanent(function.name().schema()))
        .sorted(Comparator.comparing(function -> function.traits().aggregate() != null))
        .forEach(function -> add(function.name(), RoutineText.of(function, catalog)));
  }

  /** A type, after those that it uses. */
  private void type(TypeDefinition type, Set<Long> written) {
    if (!written.add(type.id())) {
      return;
    }
    catalog.types().values().stream()
        .filter(other -> type.uses(other.id()))
        .forEach(other -> type(other, written));
    String defaultSql = callsFunction(type.defaultSql()) ? null : type.defaultSql();
    add(type.name(), text.of(type.with(type.nullable(), defaultSql, checks(type.checks(), false))));
  }

  private List<CheckDefinition> checks(List<CheckDefinition> all, boolean late) {
    return all.stream()
        .filter(check -> (check.notValid() || callsFunction(check.sql())) == late)
        .sorted(Comparator.comparing(CheckDefinition::name))
        .toList();
  }

  private void table(TableDefinition table) {
    TableDraft plain = new TableDraft(table);
    plain.columns.replaceAll(column ->
        ColumnChanges.identified(
            callsFunction(column.defaultSql()) ? ColumnChanges.defaulted(column, null) : column,
            IdentityKind.NONE,
            0));
    plain.uniqueKeys.sort(Comparator.comparing(KeyDefinition::name));
    plain.foreignKeys.clear();
    plain.checks.clear();
    plain.checks.addAll(checks(table.checks(), false));
    plain.tiering = null;
    plain.validTime = null;
    plain.query = null;
    plain.lineage = Lineage.NONE;
    add(table.name(), text.of(plain.definition()));
    TableStatements statements = new TableStatements(table, catalog);
    statements.period().forEach(this::add);
    statements.comments().forEach(this::add);
    partitions(table)
        .forEach(
            partition -> partition.creation().forEach(statement -> add(table.name(), statement)));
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
    for (PropertyGraphDefinition graph : permanent(catalog.graphs())) {
      add(graph.name(), text.of(graph));
      if (graph.edgeTables().stream().anyMatch(PropertyGraphDefinition.EdgeTable::isLearned)) {
        steps.add(
            DumpStep.warning(
                "the learned edge probabilities of graph " + graph.name() + " are left out"));
      }
    }
    for (QualifiedName name : ViewOrder.of(catalog)) {
      TableDefinition table = catalog.table(name);
      add(
          name,
          table == null
              ? text.of(requireNonNull(catalog.view(name)))
              : new TableStatements(table, catalog).materialization(state));
    }
    tables.stream().filter(table -> table.continuous() != null).forEach(this::indexes);
  }

  private void indexes(TableDefinition table) {
    new TableStatements(table, catalog)
        .indexes()
        .forEach(statement -> add(table.name(), statement));
  }

  private void rules() {
    for (TypeDefinition domain : permanent(catalog.types())) {
      String alter = "ALTER DOMAIN " + ObjectText.name(domain.name());
      if (callsFunction(domain.defaultSql())) {
        add(domain.name(), alter + " SET DEFAULT " + domain.defaultSql());
      }
      checks(domain.checks(), true)
          .forEach(check -> add(domain.name(), alter + " " + added(check)));
    }
    tables.forEach(this::constraints);
    tables.forEach(table -> new TableStatements(table, catalog).lineage().forEach(this::add));
    permanent(catalog.sequences()).forEach(this::sequenceState);
    for (ViewDefinition view : permanent(catalog.views())) {
      catalog
          .triggersOf(view.id())
          .forEach(trigger -> add(view.name(), RoutineText.of(trigger, catalog)));
    }
    for (TableDefinition table : tables) {
      catalog
          .triggersOf(table.id())
          .forEach(trigger -> add(table.name(), RoutineText.of(trigger, catalog)));
      TableStatements statements = new TableStatements(table, catalog);
      catalog.triggersOf(table.id()).stream()
          .filter(trigger -> trigger.traits().disabled())
          .forEach(trigger ->
              add(statements.alter("DISABLE TRIGGER " + Identifiers.text(trigger.name()))));
      statements.tiering().forEach(statement -> add(table.name(), statement));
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
      } else if (callsFunction(column.defaultSql())) {
        add(
            table.name(),
            statements.alter(
                "ALTER COLUMN "
                    + Identifiers.text(column.name())
                    + " SET DEFAULT "
                    + column.defaultSql()));
      }
    }
    checks(table.checks(), true)
        .forEach(check -> add(table.name(), statements.alter(added(check))));
    partitions(table)
        .forEach(partition ->
            partition.constraints().forEach(statement -> add(table.name(), statement)));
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
    tables.forEach(
        table -> access.rowSecurity(table).forEach(statement -> add(table.name(), statement)));
    access.owners().forEach(this::add);
    access.grants().forEach(this::add);
    use(Catalog.DEFAULT_SCHEMA);
  }
}

package io.phenixdb.planner.statement.ddl.alter;

import static io.phenixdb.planner.syntax.SelectBuilder.select;

import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.CompanionKeys;
import io.phenixdb.planner.statement.ddl.table.IndexedColumns;
import io.phenixdb.planner.statement.ddl.table.PartitionKeys;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * One ALTER TABLE in the making: the draft of the table, what changes before and after it, and the
 * UPDATE that fills or verifies existing rows. Confined to one planning.
 */
public final class Alteration {
  final TableDefinition table;
  final TableDraft draft;
  final List<CatalogChange> before = new ArrayList<>();
  final List<CatalogChange> after = new ArrayList<>();
  final List<Command.RestartSequence> restarts = new ArrayList<>();
  final ConvertedColumns converted;

  /** The new names of constraints and indexes by their old ones. */
  final Map<String, String> renamed = new HashMap<>();

  private final DdlScope scope;
  private final List<String> warnings = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final Map<Integer, Substatement> constants = new TreeMap<>();
  private final Set<String> filledHidden = new HashSet<>();
  private final Map<String, SqlNode> assignments = new LinkedHashMap<>();

  /** Whether the collation of a column has changed. */
  boolean recollated;

  /** Whether a generated column gets other values under the same id. */
  boolean regenerated;

  /**
   * Whether it only renames. The texts of the draft then have the old names until the command is
   * bound.
   */
  boolean onlyRenames;

  private @Nullable Function<Catalog, SqlNode> where;

  /** Begins with the table as it is. */
  public Alteration(DdlScope scope, TableDefinition table) {
    this.scope = scope;
    this.table = table;

    this.draft = new TableDraft(table);
    this.converted = new ConvertedColumns(scope, table, before);
  }

  /** Remembers that an action found nothing to do. */
  void notice(String sentence) {
    skipped.add(sentence);
  }

  /** Adds a sentence, if there is one, to the warning of the statement. */
  void warn(@Nullable String sentence) {
    if (sentence != null) {
      warnings.add(sentence);
    }
  }

  /** All changes of the catalog in their order. */
  List<CatalogChange> changes() {
    return switch (command("")) {
      case Command.ChangeAndFill fill ->
          Stream.concat(fill.changes().stream(), fill.after().stream()).toList();
      case Command other -> ((Command.ChangeCatalog) other).changes();
    };
  }

  /** The ordinals of all columns. */
  List<Integer> allColumns() {
    return IntStream.range(0, draft.columns.size()).boxed().toList();
  }

  /**
   * Sets a column of existing rows, after the change.
   *
   * @param condition which rows, or null for all
   */
  void fill(
      @Nullable SqlNode action,
      String column,
      SqlNode value,
      @Nullable Function<Catalog, SqlNode> condition) {
    if (!assignments.isEmpty() && (where != null || condition != null)) {
      throw StatementErrors.unsupported(
          action,
          "two actions of this statement need to read the existing rows",
          "write a statement for each");
    }
    if (assignments.put(column, value) != null) {
      throw StatementErrors.at(
          action, SqlState.DUPLICATE_COLUMN, "column " + column + " is set twice");
    }
    where = condition;
  }

  /** Has the values that a column is filled with pass the NOT VALID checks of its domain too. */
  void checkDomain(ColumnDefinition column) {
    if (scope.catalog().type(column.domainId()) instanceof TypeDefinition domain
        && domain.checks().stream().anyMatch(CheckDefinition::notValid)
        && !column.isGenerated()) {
      assignments.computeIfPresent(
          column.name(),
          (_, value) -> DomainValue.of(column, Assigned.to(column.type(), value), false));
    }
  }

  /** Gives a new column the same value in all existing rows. */
  void fillAll(SqlNode action, ColumnDefinition column, SqlNode value) {
    constants.put(column.id(), StatementTree.of(select(value).build()));
    fill(action, column.name(), Trees.defaultValue(), null);
  }

  /** Updates rows to what they are, so that every constraint is checked; without columns, none. */
  void touch(
      SqlNode action, List<Integer> columns, @Nullable Function<Catalog, SqlNode> condition) {
    for (int ordinal : columns) {
      ColumnDefinition column = draft.columns.get(ordinal);
      if (column.isGenerated()) {
        fill(action, column.name(), Trees.defaultValue(), condition);
        return;
      }
      if (column.identity() != IdentityKind.ALWAYS) {
        fill(action, column.name(), Trees.name(column.name()), condition);
        return;
      }
    }
  }

  /** Checks the existing rows of the table, or of the partition of a view, against a constraint. */
  void verify(SqlNode action, CheckDefinition check, @Nullable ViewDefinition partition) {
    touch(
        action,
        allColumns(),
        now -> {
          var rows =
              new PartitionedRelation(Objects.requireNonNull(now.table(table.id())), partition);
          // The catalog has the text in its explicit form, which the binding belongs to.
          CheckDefinition stored =
              rows.checks().stream()
                  .filter(each -> each.name().equals(check.name()))
                  .reduce(check, (_, innermost) -> innermost);
          SqlNode fails =
              Trees.not(
                  StoredExpression.overRows(
                      rows.table(), now.binding(table.id(), stored.sql()), stored.sql()));
          return partition == null ? fails : Trees.when(rows.condition(now), fails, null);
        });
  }

  /** The statement's command. */
  public Command command(String tag) {
    CollatedReferences references = new CollatedReferences(scope);
    if (recollated) {
      references.follow(this);
      scope.catalog().graphsOf(table.id()).forEach(this::renewIfRecollated);
    }
    return references.around(ownCommand(tag));
  }

  /** The collations of a graph's vertex keys decide which vertices its edges name. */
  private void renewIfRecollated(PropertyGraphDefinition graph) {
    boolean recollatedKey =
        graph.vertexTables().stream()
            .filter(vertices -> vertices.tableId() == table.id())
            .flatMap(vertices -> vertices.keyColumns().stream().map(table.columns()::get))
            .anyMatch(old ->
                draft.columns.stream()
                    .anyMatch(now ->
                        now.id() == old.id() && !Objects.equals(now.collation(), old.collation())));
    boolean replaced =
        before.contains(new CatalogChange.DropGraph(graph.id()))
            || after.stream()
                .anyMatch(change ->
                    change instanceof CatalogChange.CreateGraph create
                        && create.graph().name().equals(graph.name()));
    if (recollatedKey && !replaced) {
      after.add(new CatalogChange.CreateGraph(graph.withId(scope.newId()), true));
    }
  }

  private Command ownCommand(String tag) {
    requirePartitionKey();
    if (draft.partitioning != null && !converted.isEmpty()) {
      draft.partitioning = draft.partitioning.moved(table, draft.definition());
    }
    if (!onlyRenames) {
      completeKeys();
    }
    List<CatalogChange> last = new ArrayList<>();
    draft.newIndexes.forEach(index -> last.add(new CatalogChange.CreateIndex(index)));
    List<CatalogChange> changes = new ArrayList<>(before);
    if (!converted.isEmpty()) {
      assignments.replaceAll((_, value) -> converted.overOldValues(value));
      changes.addAll(converted.before(draft));
      List<CatalogChange> behind = new ArrayList<>(converted.after(draft));
      behind.addAll(after);
      behind.addAll(last);
      behind.addAll(comments(true));
      return new Command.ChangeAndFill(changes, List.of(filling()), behind, Map.of());
    }
    TableDefinition changed = draft.definition();
    // A foreign key is added after its sort keys are filled, so that NOT VALID checks no row.
    List<ForeignKeyDefinition> ready =
        changed.foreignKeys().stream()
            .filter(key ->
                assignments.isEmpty()
                    || key.sortKeyColumns() == null
                    || table.foreignKeys().contains(key))
            .toList();
    if (!changed.equals(table)) {
      changes.add(new CatalogChange.AlterTable(changed.withForeignKeys(ready)));
    }
    changes.addAll(after);
    if (ready.size() < changed.foreignKeys().size()) {
      last.addFirst(new CatalogChange.AlterTable(changed));
      last.addAll(comments(true));
    } else {
      changes.addAll(comments(!before.isEmpty()));
    }
    // The rows of a foreign table are neither filled nor verified.
    if (assignments.isEmpty() || table.isForeign()) {
      changes.addAll(last);
      return new Command.ChangeCatalog(
          tag,
          changes,
          warnings.isEmpty() ? null : String.join("; ", warnings),
          restarts,
          skipped,
          Map.of());
    }
    if (!restarts.isEmpty()) {
      throw StatementErrors.unsupported(
          null,
          "RESTART does not go with an action that reads existing rows",
          "write two statements");
    }
    return new Command.ChangeAndFill(
        changes,
        List.of(filling()),
        last,
        assignments.size() == constants.size() ? constants : Map.of());
  }

  /**
   * Adds the companions of keys, and fills the hidden columns that new constraints have brought.
   */
  private void completeKeys() {
    CompanionKeys.reconcile(scope, draft);
    for (String column : IndexedColumns.added(table, draft)) {
      if (filledHidden.add(column)) {
        fill(null, column, Trees.defaultValue(), null);
      }
    }
  }

  /** The comments of constraints and indexes that are renamed, or dropped and created again. */
  private List<CatalogChange> comments(boolean rebuilds) {
    return scope.catalog().commentsOf(table.id()).stream()
        .filter(comment -> comment.kind() != Comment.Kind.POLICY)
        .filter(comment -> rebuilds || renamed.containsKey(comment.name()))
        .map(comment ->
            comment.movedTo(table.id(), renamed.getOrDefault(comment.name(), comment.name())))
        .<CatalogChange>map(CatalogChange.PutComment::new)
        .toList();
  }

  /** The bounds of partitions are values of the types that the key has. */
  private void requirePartitionKey() {
    Partitioning partitioning = table.partitioning();
    for (ColumnDefinition key : table.columns()) {
      if (partitioning != null
          && draft.columns.stream()
              .noneMatch(now -> now.id() == key.id() && now.type().kind() == key.type().kind())
          && PartitionKeys.reads(table, key, scope)) {
        throw StatementErrors.at(
            null,
            SqlState.INVALID_TABLE_DEFINITION,
            "column \"%s\" is part of the partition key of %s: it stays, and keeps its type"
                .formatted(key.name(), table.name()));
      }
    }
  }

  private Command.Fill filling() {
    Function<Catalog, SqlNode> rows = where;
    Command.Fill fill =
        StatementTree.fill(
            draft.name, assignments, now -> rows == null ? List.of() : List.of(rows.apply(now)));
    return regenerated || !Objects.equals(table.versioning(), draft.versioning)
        ? fill.locking()
        : fill;
  }
}

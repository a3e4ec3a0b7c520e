package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.LikeTable;
import io.phenixdb.parser.time.PartitionStatement;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.ddl.alter.DropSet;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.planner.ddl.table.CreateTablePlanner;
import io.phenixdb.planner.ddl.table.PartitionViews;
import io.phenixdb.planner.ddl.table.TableDraft;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.time.PartitionConditions;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Plans CREATE TABLE ... PARTITION OF, ATTACH PARTITION and DETACH PARTITION. Used once. */
public final class PartitionPlanner {
  private final DdlScope scope;
  private final PartitionStatement statement;
  private final TableDefinition table;

  /** Plans a statement; 42809 when its table has no PARTITION BY. */
  public PartitionPlanner(DdlScope scope, PartitionStatement statement) {
    this.scope = scope;
    this.statement = statement;
    this.table = scope.names().table(statement.table());
    if (table.partitioning() == null) {
      throw StatementErrors.at(
          statement.table(),
          SqlState.WRONG_OBJECT_TYPE,
          "table " + table.name() + " is not partitioned",
          "create it with PARTITION BY RANGE (column)");
    }
  }

  /** The statement's command. */
  public Command plan() {
    return switch (statement.action()) {
      case CREATE, CREATE_IF_ABSENT -> create();
      case ATTACH -> attach();
      case DETACH -> detach();
    };
  }

  private Command create() {
    QualifiedName name = scope.names().created(statement.name());
    if (statement.action() == PartitionStatement.Action.CREATE_IF_ABSENT
        && scope.isRelation(name)) {
      return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
    }
    scope.requireFree(statement.name(), name);
    PartitionBounds bounds = bounds();
    return new Command.InSteps(
        statement.title(),
        bounds.valuesSql(inDefault(bounds.written())),
        row -> {
          Partition partition =
              bounds.computed(row, "the default partition has rows within the bound");
          List<CatalogChange> changes = Partitions.changes(with(partition), scope.catalog());
          changes.add(created(partition, name));
          return List.of(DdlScope.changed(statement.title(), changes));
        });
  }

  private PartitionBounds bounds() {
    return new PartitionBounds(Objects.requireNonNull(statement.bound()), table, scope.newId());
  }

  /** A query for the rows of the default partition that a new one would take; null without one. */
  private @Nullable String inDefault(Partition partition) {
    boolean hasDefault =
        Partitions.partitioning(table).partitions().stream().anyMatch(p -> p.values().isEmpty());
    return hasDefault ? rows(table.name(), new PartitionConditions(table).of(partition)) : null;
  }

  private static String rows(QualifiedName of, String condition) {
    return "SELECT 1 FROM " + ObjectText.name(of) + " WHERE " + condition;
  }

  private TableDefinition with(Partition partition) {
    List<Partition> all = new ArrayList<>(Partitions.partitioning(table).partitions());
    all.add(partition);
    return Partitions.with(table, all);
  }

  private CatalogChange created(Partition partition, QualifiedName name) {
    return new CatalogChange.CreateView(PartitionViews.of(with(partition), partition, name), false);
  }

  /** The rows move into the table, and a view takes the place of the one that they were in. */
  private Command attach() {
    TableDefinition other = scope.names().filledByUsers(statement.name());
    if (!shape(other).equals(shape(table)) || other.partitioning() != null) {
      throw StatementErrors.at(
          statement.name(),
          SqlState.DATATYPE_MISMATCH,
          "a partition has the columns of " + table.name() + ", and no partitions of its own");
    }
    AttachedTable attached = new AttachedTable(scope, other, table);
    attached.requireNothingLost(statement.name());
    PartitionBounds bounds = bounds();
    String condition = new PartitionConditions(table).of(bounds.written());
    String outside = rows(other.name(), "(" + condition + ") IS NOT TRUE");
    String taken = inDefault(bounds.written());
    DropSet drops = new DropSet(scope, false);
    drops.add(other);
    List<CatalogChange> dropped = drops.changes(statement);
    return new Command.InSteps(
        statement.title(),
        bounds.valuesSql(taken == null ? outside : outside + " UNION ALL " + taken),
        row -> {
          Partition partition =
              bounds.computed(
                  row, "its rows are not all within the bound, or the default partition has such");
          return List.of(
              new Command.ChangeAndFill(
                  Partitions.changes(with(partition), scope.catalog()),
                  List.of(copying(other.name(), table.name())),
                  dropped),
              new Command.ChangeCatalog(
                  statement.title(), List.of(created(partition, other.name())), attached.notice()));
        });
  }

  private static Map<String, DataType> shape(TableDefinition table) {
    return table.columns().stream()
        .filter(column -> !column.isHidden())
        .collect(Collectors.toMap(ColumnDefinition::name, ColumnDefinition::type));
  }

  private String copying(QualifiedName from, QualifiedName to) {
    String columns =
        table.columns().stream()
            .filter(column -> !column.isHidden() && !column.isGenerated())
            .map(column -> Identifiers.text(column.name()))
            .collect(Collectors.joining(", "));
    return "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s FROM %s"
        .formatted(ObjectText.name(to), columns, columns, ObjectText.name(from));
  }

  /** The rows move into a table that takes the place of the view. */
  private Command detach() {
    ViewDefinition view = scope.names().find(statement.name(), scope.catalog()::view);
    Partition partition = view == null ? null : Partitions.partitioning(table).ofView(view.id());
    if (view == null || partition == null) {
      throw StatementErrors.at(
          statement.name(),
          SqlState.UNDEFINED_TABLE,
          "\"" + CatalogNames.text(statement.name()) + "\" is no partition of " + table.name());
    }
    Set<LikeTable.Part> copied = EnumSet.complementOf(EnumSet.of(LikeTable.Part.IDENTITY));
    CreateTable like =
        CreateTable.of(
            SqlParserPos.ZERO,
            Trees.name(view.name()),
            SqlNodeList.of(new LikeTable(SqlParserPos.ZERO, Trees.name(table.name()), copied)));
    String condition = new PartitionConditions(table).of(partition);
    List<CatalogChange> changes =
        Partitions.changes(Partitions.without(table, Set.of(view.id())), scope.catalog());
    List<Command> steps =
        List.of(
            DdlScope.changed(statement.title(), List.of(new CatalogChange.DropView(view.id()))),
            withForeignKeys(new CreateTablePlanner(scope).fromColumns(like, view.name())),
            new Command.ChangeAndFill(
                List.of(), List.of(copying(table.name(), view.name()) + " WHERE " + condition)),
            new Command.Truncate(
                List.of(), List.of(), List.of(Partitions.rows(statement, table, view.id(), scope))),
            DdlScope.changed(statement.title(), changes));
    return new Command.InSteps(statement.title(), null, values -> steps);
  }

  /** A detached table keeps the foreign keys to other tables, as in PostgreSQL. */
  private Command withForeignKeys(Command create) {
    List<CatalogChange> changes = new ArrayList<>();
    for (CatalogChange change : ((Command.ChangeCatalog) create).changes()) {
      if (change instanceof CatalogChange.CreateTable created) {
        TableDraft draft = new TableDraft(created.table());
        table.foreignKeys().stream()
            .filter(key -> key.referencedTableId() != table.id())
            .forEach(draft.foreignKeys::add);
        changes.add(new CatalogChange.CreateTable(draft.definition()));
      } else {
        changes.add(change);
      }
    }
    return DdlScope.changed(statement.title(), changes);
  }
}

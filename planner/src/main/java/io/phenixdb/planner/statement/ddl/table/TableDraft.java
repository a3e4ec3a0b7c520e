package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.OnCommit;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table definition under construction. Confined to the planning of one statement.
 *
 * <p>Constraints of all kinds share one name space in their table.
 */
public final class TableDraft {
  /** The id that the table has or will have. */
  public final long id;

  /** Changes where the table is renamed or moved. */
  public QualifiedName name;

  /** In the order of their ordinals. */
  public final List<ColumnDefinition> columns;

  /** Null without one. */
  public @Nullable KeyDefinition primaryKey;

  /** The UNIQUE constraints. */
  public final List<KeyDefinition> uniqueKeys;

  /** What refers to other tables. */
  public final List<ForeignKeyDefinition> foreignKeys;

  /** The CHECK constraints. */
  public final List<CheckDefinition> checks;

  /** The indexes of exclusion constraints and deferrable keys that are to be created. */
  public final List<IndexDefinition> newIndexes = new ArrayList<>();

  /** Null where the database decides. */
  public @Nullable TieringDefinition tiering;

  /** The query of a materialized view, or null. */
  public @Nullable String query;

  /** How the table keeps its history, or null. */
  public @Nullable SystemVersioning versioning;

  /** The period of the table's own, or null. */
  public @Nullable ValidTime validTime;

  /** How a materialized view follows its sources, or null. */
  public @Nullable ContinuousAggregate continuous;

  /** The table's partitions, or null. */
  public @Nullable Partitioning partitioning;

  /** What the table inherits, or the type that it is of. */
  public Lineage lineage = Lineage.NONE;

  /** Where the rows of a foreign table are, or null. */
  public @Nullable ForeignTable foreign;

  /** Whether a materialized view has no data yet. */
  public boolean unpopulated;

  public @Nullable String comment;
  @Nullable OnCommit onCommit;

  /** A table without columns. */
  public TableDraft(long id, QualifiedName name) {
    this.id = id;
    this.name = name;
    this.columns = new ArrayList<>();
    this.uniqueKeys = new ArrayList<>();
    this.foreignKeys = new ArrayList<>();
    this.checks = new ArrayList<>();
  }

  /** The draft of a change to a table. */
  public TableDraft(TableDefinition table) {
    this.id = table.id();
    this.name = table.name();
    this.columns = new ArrayList<>(table.columns());
    this.primaryKey = table.primaryKey();
    this.uniqueKeys = new ArrayList<>(table.uniqueKeys());
    this.foreignKeys = new ArrayList<>(table.foreignKeys());
    this.checks = new ArrayList<>(table.checks());
    this.tiering = table.tiering();
    this.comment = table.comment();
    this.query = table.query();
    this.onCommit = table.onCommit();
    this.versioning = table.versioning();
    this.validTime = table.validTime();
    this.continuous = table.continuous();
    this.partitioning = table.partitioning();
    this.lineage = Lineage.of(table);
    this.foreign = table.foreign();
    this.unpopulated = table.unpopulated();
  }

  /** The definition as it stands. */
  public TableDefinition definition() {
    return new TableDefinition(
        id,
        name,
        columns,
        primaryKey,
        uniqueKeys,
        foreignKeys,
        checks,
        tiering,
        comment,
        query,
        onCommit,
        versioning,
        validTime,
        continuous,
        partitioning,
        lineage,
        foreign,
        unpopulated);
  }

  /** Appends columns that hold a query's results; an untyped NULL becomes text. */
  public void addColumns(List<String> names, List<ResultColumn> results, Catalog catalog) {
    for (int i = 0; i < names.size(); i++) {
      ResultColumn result = results.get(i);
      DataType type = result.type();
      if (catalog.type(result.domainId()) instanceof TypeDefinition domain) {
        type = domain.type();
        for (int above = domain.dimensionsAbove(result.type()); above > 0; above--) {
          type = DataType.array(type);
        }
      }
      columns.add(
          new ColumnDefinition(
                  columns.size(),
                  names.get(i),
                  type.kind() == TypeKind.NULL ? DataType.VARCHAR : type,
                  true)
              .withDomain(result.domainId()));
    }
  }

  /** The names of some columns. */
  List<String> names(List<Integer> ordinals) {
    return ordinals.stream().map(ordinal -> columns.get(ordinal).name()).toList();
  }

  /** Whether a constraint has a name. */
  public boolean isConstraint(String constraint) {
    return (primaryKey != null && primaryKey.name().equals(constraint))
        || uniqueKeys.stream().anyMatch(key -> key.name().equals(constraint))
        || foreignKeys.stream().anyMatch(key -> key.name().equals(constraint))
        || checks.stream().anyMatch(check -> check.name().equals(constraint))
        || newIndexes.stream().anyMatch(index -> index.name().name().equals(constraint));
  }

  /** Makes columns refuse NULL. */
  void requireValues(List<Integer> ordinals) {
    for (int ordinal : ordinals) {
      columns.set(ordinal, columns.get(ordinal).withNullable(false));
    }
  }
}

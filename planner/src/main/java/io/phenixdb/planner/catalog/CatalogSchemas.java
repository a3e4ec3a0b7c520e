package io.phenixdb.planner.catalog;

import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.system.SystemTable;
import io.phenixdb.planner.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.schema.Schema;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.jspecify.annotations.Nullable;

/** Makes the root schema of a catalog version; tables are made when they are looked up first. */
public final class CatalogSchemas {
  private CatalogSchemas() {}

  /**
   * The root schema: one sub-schema a schema of the catalog, and the system schemas.
   *
   * @param bases tells what the name of a table stands for
   * @param views tells what the name of a view stands for
   * @param guard asked before anything is read
   */
  public static CalciteSchema root(
      Catalog catalog,
      Function<TableDefinition, Table> bases,
      Function<ViewDefinition, Table> views,
      ReadGuard guard) {
    Map<String, Schema> schemas = new HashMap<>();
    for (String name : catalog.schemas()) {
      schemas.put(name, new UserSchema(name, catalog, bases, views));
    }
    Schema usual = schemas.get(Catalog.DEFAULT_SCHEMA);
    if (usual != null) {
      schemas.putIfAbsent(PlanningContext.POSTGRES_DEFAULT_SCHEMA, usual);
    }
    for (String name : SystemTableDefinitions.SCHEMAS) {
      schemas.putIfAbsent(name, new SystemSchema(name, guard));
    }
    AbstractSchema root =
        new AbstractSchema() {
          @Override
          protected Map<String, Schema> getSubSchemaMap() {
            return schemas;
          }
        };
    return CalciteSchema.createRootSchema(false, true, "", root);
  }

  /**
   * A schema whose tables are made when the first of them is looked up: most statements need those
   * of one schema, and many of none. Confined to a statement.
   */
  private abstract static class LazySchema extends AbstractSchema {
    private @Nullable Map<String, Table> tables;

    abstract Map<String, Table> makeTables();

    @Override
    protected final Map<String, Table> getTableMap() {
      Map<String, Table> made = tables;
      if (made == null) {
        made = makeTables();
        tables = made;
      }
      return made;
    }
  }

  private static final class UserSchema extends LazySchema {
    private final String name;
    private final Catalog catalog;
    private final Function<TableDefinition, Table> bases;
    private final Function<ViewDefinition, Table> views;

    UserSchema(
        String name,
        Catalog catalog,
        Function<TableDefinition, Table> bases,
        Function<ViewDefinition, Table> views) {
      this.name = name;
      this.catalog = catalog;
      this.bases = bases;
      this.views = views;
    }

    @Override
    Map<String, Table> makeTables() {
      Map<String, Table> tables = new HashMap<>();
      for (Map.Entry<QualifiedName, TableDefinition> entry : catalog.tables().entrySet()) {
        if (entry.getKey().schema().equals(name)) {
          TableDefinition table = entry.getValue();
          tables.put(entry.getKey().name(), bases.apply(table));
        }
      }
      for (Map.Entry<QualifiedName, ViewDefinition> entry : catalog.views().entrySet()) {
        if (entry.getKey().schema().equals(name)) {
          tables.put(entry.getKey().name(), views.apply(entry.getValue()));
        }
      }
      for (SequenceDefinition sequence : catalog.sequences().values()) {
        if (sequence.name().schema().equals(name)) {
          tables.put(sequence.name().name(), views.apply(place(sequence)));
        }
      }
      return tables;
    }

    /** What is read from a sequence as from a table: where it stands, as PostgreSQL has it. */
    private static ViewDefinition place(SequenceDefinition sequence) {
      String sql =
          "SELECT sequence_value(%d) AS last_value, CAST(0 AS BIGINT) AS log_cnt,"
              + " sequence_is_called(%d) AS is_called";
      return new ViewDefinition(
          sequence.id(), sequence.name(), sql.formatted(sequence.id(), sequence.id()), List.of());
    }
  }

  private static final class SystemSchema extends LazySchema {
    private final String name;
    private final ReadGuard guard;

    SystemSchema(String name, ReadGuard guard) {
      this.name = name;
      this.guard = guard;
    }

    @Override
    Map<String, Table> makeTables() {
      Map<String, Table> tables = new HashMap<>();
      for (SystemTable table : SystemTableDefinitions.all()) {
        if (table.schema().equals(name)) {
          tables.put(table.name(), new SystemTableAdapter(table, guard));
        }
      }
      return tables;
    }
  }
}

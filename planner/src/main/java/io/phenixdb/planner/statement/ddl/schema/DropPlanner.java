package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.DropStatement;
import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.alter.DropSet;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans DROP of everything. Without CASCADE a statement is refused (2BP01) while something that it
 * does not drop needs what it drops.
 */
public final class DropPlanner {
  private static final int POSTGRES_NAME_BYTES = 63;

  private final DdlScope scope;
  private final List<String> skipped = new ArrayList<>();
  private final List<CatalogChange> tiers = new ArrayList<>();

  /** Plans with the catalog and the names of a statement. */
  public DropPlanner(DdlScope scope) {
    this.scope = scope;
  }

  /** Plans DROP. */
  public Command plan(DropStatement statement) {
    DropSet drops = new DropSet(scope, statement.cascade);
    for (SqlNode node : statement.names) {
      SqlIdentifier name = (SqlIdentifier) node;
      switch (statement.object) {
        case TABLE -> table(drops, statement, name);
        case VIEW -> view(drops, statement, name);
        case MATERIALIZED_VIEW -> materializedView(drops, statement, name);
        case INDEX -> index(drops, statement, name);
        case SEQUENCE -> sequence(drops, statement, name);
        case SCHEMA -> schema(drops, statement, name);
        case PROPERTY_GRAPH -> graph(drops, statement, name);
        case FOREIGN_TABLE -> foreignTable(drops, statement, name);
        case TYPE, DOMAIN -> type(drops, statement, name);
        case COLLATION -> collation(drops, statement, name);
        case SERVER, CONSTRAINT, TRIGGER, POLICY ->
            throw new IllegalStateException("another planner drops " + statement.object);
        case TIER -> tier(statement, name);
        case COLUMN ->
            throw StatementErrors.at(
                name, SqlState.SYNTAX_ERROR, "write ALTER TABLE ... DROP COLUMN");
      }
    }
    if (drops.afterColumns(statement, now -> new DropPlanner(now).plan(statement))
        instanceof Command staged) {
      return staged;
    }
    return Partitions.dropping(
        statement,
        new Command.ChangeCatalog(
                statement.title(),
                Stream.concat(drops.changes(statement).stream(), tiers.stream()).toList(),
                null)
            .skipping(skipped),
        scope);
  }

  private void type(DropSet drops, DropStatement statement, SqlIdentifier name) {
    TypeDefinition type = scope.names().findType(name);
    if (type == null) {
      absent(statement, name, SqlState.UNDEFINED_OBJECT);
    } else if (statement.object == SchemaObject.DOMAIN && !type.isDomain()) {
      throw StatementErrors.at(
          name,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + type.name().name() + "\" is not a domain",
          "write DROP TYPE");
    } else {
      drops.add(type);
    }
  }

  private void collation(DropSet drops, DropStatement statement, SqlIdentifier name) {
    if (scope.names().find(name, scope.catalog().collations()::get)
        instanceof Collation collation) {
      drops.add(collation);
    } else {
      absent(statement, name, SqlState.UNDEFINED_OBJECT);
    }
  }

  private void tier(DropStatement statement, SqlIdentifier name) {
    CatalogChange drop = TierPlanner.drop(scope, name);
    if (drop == null) {
      absent(statement, name, SqlState.UNDEFINED_OBJECT);
    } else {
      tiers.add(drop);
    }
  }

  private void table(DropSet drops, DropStatement statement, SqlIdentifier name) {
    if (scope.names().findTable(name) instanceof TableDefinition table) {
      if (table.isForeign()) {
        throw StatementErrors.at(
            name,
            SqlState.WRONG_OBJECT_TYPE,
            "\"" + CatalogNames.text(name) + "\" is not a table",
            "write DROP FOREIGN TABLE");
      }
      drops.add(scope.names().filledByUsers(name));
    } else if (PartitionedRelation.partition(name, scope)
        instanceof PartitionedRelation partition) {
      drops.add(Objects.requireNonNull(partition.view()));
      drops.addIndexes(partition);
    } else {
      absent(statement, name, SqlState.UNDEFINED_TABLE);
    }
  }

  private void foreignTable(DropSet drops, DropStatement statement, SqlIdentifier name) {
    if (scope.names().findTable(name) == null) {
      absent(statement, name, SqlState.UNDEFINED_TABLE);
    } else {
      drops.add(scope.names().foreignTable(name));
    }
  }

  private void materializedView(DropSet drops, DropStatement statement, SqlIdentifier name) {
    TableDefinition view = MaterializedViewPlanner.find(scope, name);
    if (view != null) {
      drops.add(view);
    } else if (scope.names().findTable(name) != null) {
      throw MaterializedViewPlanner.undefined(scope, name);
    } else {
      absent(statement, name, SqlState.UNDEFINED_TABLE);
    }
  }

  private void view(DropSet drops, DropStatement statement, SqlIdentifier name) {
    Catalog catalog = scope.catalog();
    Partitions.refuseAsView(name, scope);
    ViewDefinition view = scope.names().find(name, catalog::view);
    if (view == null) {
      absent(statement, name, SqlState.UNDEFINED_TABLE);
    } else {
      drops.add(view);
    }
  }

  private void graph(DropSet drops, DropStatement statement, SqlIdentifier name) {
    Catalog catalog = scope.catalog();
    PropertyGraphDefinition graph = scope.names().find(name, catalog::graph);
    if (graph == null) {
      absent(statement, name, SqlState.UNDEFINED_OBJECT);
    } else {
      drops.add(graph);
    }
  }

  private void sequence(DropSet drops, DropStatement statement, SqlIdentifier name) {
    Catalog catalog = scope.catalog();
    SequenceDefinition sequence = scope.names().find(name, catalog::sequence);
    if (sequence == null) {
      absent(statement, name, SqlState.UNDEFINED_OBJECT);
    } else {
      drops.add(sequence);
    }
  }

  /** The only index whose name PostgreSQL would have shortened to this one, or null. */
  private @Nullable IndexDefinition indexShortenedTo(QualifiedName name) {
    if (name.name().getBytes(StandardCharsets.UTF_8).length != POSTGRES_NAME_BYTES) {
      return null;
    }
    List<IndexDefinition> found =
        Catalog.inSchema(scope.catalog().tables(), name.schema()).values().stream()
            .flatMap(table -> scope.catalog().indexesOf(table.id()).stream())
            .filter(
                index -> index.constraint() == null && index.name().name().startsWith(name.name()))
            .toList();
    return found.size() == 1 ? found.getFirst() : null;
  }

  private void index(DropSet drops, DropStatement statement, SqlIdentifier name) {
    Catalog catalog = scope.catalog();
    IndexDefinition index = scope.names().find(name, catalog::index);
    VectorIndexDefinition vectorIndex = scope.names().find(name, catalog::vectorIndex);
    TextIndexDefinition textIndex = scope.names().find(name, catalog::textIndex);
    if (index != null && index.constraint() == null) {
      drops.add(index);
    } else if (textIndex != null) {
      drops.add(textIndex);
    } else if (vectorIndex != null) {
      drops.add(vectorIndex);
    } else if (!statement.ifExists
        && scope.names().find(name, this::indexShortenedTo) instanceof IndexDefinition longer) {
      drops.add(longer);
    } else {
      refuseKey(name);
      refuseInherited(name);
      absent(statement, name, SqlState.UNDEFINED_OBJECT);
    }
  }

  private void refuseInherited(SqlIdentifier name) {
    if (scope.names().find(name, each -> InheritedIndexes.origin(each, scope.catalog()))
        instanceof QualifiedName origin) {
      throw DropSet.needed(name, "index " + CatalogNames.text(name), "index " + origin);
    }
  }

  /** A key's name is no index's: its constraint is to be dropped. */
  private void refuseKey(SqlIdentifier name) {
    String last = CatalogNames.last(name);
    for (TableDefinition table :
        (name.isSimple()
                ? scope.context().searchPath()
                : List.of(scope.context().schemaOf(name.names)))
            .stream()
                .flatMap(
                    schema -> Catalog.inSchema(scope.catalog().tables(), schema).values().stream())
                .toList()) {
      if (scope.catalog().hasIndex(table, last) && scope.catalog().hasConstraint(table, last)) {
        throw StatementErrors.at(
            name,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "constraint \"" + last + "\" of table \"" + table.name().name() + "\" needs its index",
            "write ALTER TABLE " + table.name() + " DROP CONSTRAINT " + last);
      }
    }
  }

  private void schema(DropSet drops, DropStatement statement, SqlIdentifier name) {
    var unused = scope.names().schema(name); // It refuses the name of another database.
    String schema = CatalogNames.last(name);
    if (scope.context().isDefaultSchema(schema)) {
      drops.addAllOf(Catalog.DEFAULT_SCHEMA);
      return;
    }
    if (scope.names().isSystemSchema(schema) || schema.equals(Catalog.DEFAULT_SCHEMA)) {
      throw StatementErrors.at(
          name,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "schema \"" + schema + "\" cannot be dropped: every database has it");
    }
    if (!scope.catalog().schemas().contains(schema)) {
      absent(statement, name, SqlState.INVALID_SCHEMA_NAME);
    } else {
      drops.addSchema(schema);
    }
  }

  private void absent(DropStatement statement, SqlIdentifier name, SqlState state) {
    String sentence =
        statement.object.words().toLowerCase(java.util.Locale.ROOT)
            + " \""
            + CatalogNames.text(name)
            + "\" does not exist";
    if (!statement.ifExists) {
      throw StatementErrors.at(name, state, sentence);
    }
    skipped.add(sentence);
  }
}

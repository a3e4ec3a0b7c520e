package io.phenixdb.planner.logical.lookup;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the names of one statement in the catalog. Confined to one planning.
 *
 * <p>A name without a schema is looked for among the session's temporary tables, then in the
 * current schema. Names match exactly: the parser has folded those that the text does not quote.
 */
public final class CatalogNames {
  /** The schemas whose tables the engine computes; nothing can be created or dropped in them. */
  public static final List<String> SYSTEM_SCHEMAS = SystemTableDefinitions.SCHEMAS;

  private final PlanningContext context;
  private final Catalog catalog;
  private final String schema;
  private final String temporarySchema;
  private final Consumer<String> schemaCheck;

  /** Names of a statement that is planned in a context. */
  public CatalogNames(PlanningContext context) {
    this(context, _ -> {});
  }

  /** Names whose schema must pass a check if the text qualifies them with it. */
  public CatalogNames(PlanningContext context, Consumer<String> schemaCheck) {
    this.schemaCheck = schemaCheck;
    this.context = context;
    this.catalog = context.catalog();
    this.schema = context.schema();
    this.temporarySchema = context.temporarySchema();
  }

  /** The name of an object to create: in the current schema unless the text names one (3F000). */
  public QualifiedName created(SqlIdentifier name) {
    QualifiedName qualified = new QualifiedName(explicitSchema(name, schema), last(name));
    requireOwnSchema(name, qualified.schema());
    return qualified;
  }

  /** The name of a temporary table to create; 42P16 when the text names another schema. */
  public QualifiedName createdTemporary(SqlIdentifier name) {
    if (!explicitSchema(name, temporarySchema).equals(temporarySchema)) {
      throw StatementErrors.at(
          name,
          SqlState.INVALID_TABLE_DEFINITION,
          "a temporary table cannot be qualified with a schema",
          "write its name alone");
    }
    return new QualifiedName(temporarySchema, last(name));
  }

  /** Whether temporary tables have their schema already. */
  public boolean hasTemporarySchema() {
    return catalog.hasSchema(temporarySchema);
  }

  /** Refuses a schema that does not exist (3F000) or that the engine computes (42602). */
  public void requireOwnSchema(SqlNode place, String name) {
    if (isSystemSchema(name)) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_NAME,
          "schema " + name + " is read only and holds no own objects");
    }
    if (!catalog.hasSchema(name)) {
      throw StatementErrors.at(
          place, SqlState.INVALID_SCHEMA_NAME, "schema \"" + name + "\" does not exist");
    }
  }

  /** Whether the engine computes the tables of a schema: users may have made one of that name. */
  public boolean isSystemSchema(String name) {
    return SYSTEM_SCHEMAS.contains(name) && !catalog.hasSchema(name);
  }

  /** The base tables of some names. A partition stands for its whole table. */
  public List<TableDefinition> wholeTables(List<SqlNode> names) {
    return names.stream()
        .map(SqlIdentifier.class::cast)
        .map(name ->
            findTable(name) == null
                    && find(name, catalog::view) instanceof ViewDefinition view
                    && catalog.partitioned(view.id()) instanceof TableDefinition whole
                ? whole
                : table(name))
        .toList();
  }

  /** The base table of a name; 42P01 where there is none. */
  public TableDefinition table(SqlIdentifier name) {
    TableDefinition table = findTable(name);
    if (table == null) {
      if (find(name, catalog::view) instanceof ViewDefinition view
          && catalog.partitioned(view.id()) instanceof TableDefinition whole) {
        throw StatementErrors.unsupported(
            name,
            "this cannot be done for the partition " + view.name() + " alone",
            "do it for its table, " + whole.name());
      }
      throw find(name, catalog::view) == null
          ? undefinedTable(name)
          : StatementErrors.at(
              name, SqlState.UNDEFINED_TABLE, "\"" + text(name) + "\" is a view, not a table");
    }
    return table;
  }

  /** The base table of a name, which is no materialized view (42809). */
  public TableDefinition filledByUsers(SqlIdentifier name) {
    TableDefinition table = table(name);
    if (table.query() != null) {
      throw StatementErrors.at(
          name,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + text(name) + "\" is a materialized view, not a table",
          "its query gives its columns and rows: drop and create it to change the query");
    }
    return table;
  }

  /**
   * The base table of a name whose stored rows are those that it shows: no continuous aggregate.
   *
   * @param use what cannot be done with one
   */
  public TableDefinition allStored(SqlIdentifier name, String use) {
    TableDefinition table = table(name);
    if (table.continuous() != null) {
      throw StatementErrors.unsupported(
          name,
          "the continuous aggregate " + table.name() + " cannot " + use,
          "a part of its rows is computed when it is read");
    }
    requireLocal(table, name, use);
    return table;
  }

  /**
   * Raises 0A000 for a foreign table.
   *
   * @param use what cannot be done with one
   */
  public static void requireLocal(TableDefinition table, SqlNode place, String use) {
    if (table.isForeign()) {
      throw StatementErrors.unsupported(
          place, "the foreign table " + table.name() + " cannot " + use, null);
    }
  }

  /** The foreign table of a name; 42809 for another table. */
  public TableDefinition foreignTable(SqlIdentifier name) {
    TableDefinition table = table(name);
    if (!table.isForeign()) {
      throw StatementErrors.at(
          name, SqlState.WRONG_OBJECT_TYPE, "\"" + text(name) + "\" is not a foreign table");
    }
    return table;
  }

  /** The error that no table has a name (42P01). */
  public static RuntimeException undefinedTable(SqlIdentifier name) {
    return StatementErrors.at(
        name, SqlState.UNDEFINED_TABLE, "table \"" + text(name) + "\" does not exist");
  }

  /** The base table of a name, or null. */
  public @Nullable TableDefinition findTable(SqlIdentifier name) {
    return find(name, catalog::table);
  }

  /** The type of a name that users have defined, or null; the default schema's is always found. */
  public @Nullable TypeDefinition findType(SqlIdentifier name) {
    return context.findType(name.names);
  }

  /** The user-defined function that a node calls, or null. */
  public @Nullable FunctionDefinition findFunction(SqlNode call) {
    return UserFunctionNames.find(call, context);
  }

  /** The property graph of a name; 42704 where there is none. */
  public PropertyGraphDefinition graph(SqlIdentifier name) {
    PropertyGraphDefinition graph = find(name, catalog::graph);
    if (graph == null) {
      throw StatementErrors.at(
          name, SqlState.UNDEFINED_OBJECT, "property graph \"" + text(name) + "\" does not exist");
    }
    return graph;
  }

  /** The object that a lookup of the catalog finds under a name, or null. */
  public <T> @Nullable T find(SqlIdentifier name, Function<QualifiedName, @Nullable T> lookup) {
    String explicit = explicitSchema(name, schema);
    T found = context.find(name.isSimple() ? name.names : List.of(explicit, last(name)), lookup);
    if (found != null && !name.isSimple()) {
      schemaCheck.accept(explicit);
    }
    if (found instanceof SchemaMember || found instanceof Collation) {
      context.note(names -> names.objects.put(name, found));
    }
    return found;
  }

  /** The ordinal of a column; 42703 where there is none. */
  public static int column(TableDefinition table, SqlIdentifier name) {
    int ordinal = findColumn(table, name);
    if (ordinal < 0) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_COLUMN,
          "column \"" + last(name) + "\" of table \"" + table.name().name() + "\" does not exist");
    }
    return ordinal;
  }

  /** The ordinal of a column, or -1. */
  public static int findColumn(TableDefinition table, SqlIdentifier name) {
    return table.columnOrdinal(last(name));
  }

  /**
   * The ordinals of a list of columns; 42703 for an unknown one, 42701 for one that stands twice.
   */
  public static List<Integer> columns(TableDefinition table, SqlNodeList names) {
    List<Integer> ordinals = new ArrayList<>();
    for (SqlNode node : names) {
      SqlIdentifier name = (SqlIdentifier) node;
      int ordinal = column(table, name);
      if (ordinals.contains(ordinal)) {
        throw StatementErrors.at(
            name,
            SqlState.DUPLICATE_COLUMN,
            "column \"" + last(name) + "\" appears twice in the list");
      }
      ordinals.add(ordinal);
    }
    return ordinals;
  }

  /** A name as the text would write it, without quotes. */
  public static String text(SqlIdentifier name) {
    return String.join(".", name.names);
  }

  /** The last part of a name. */
  public static String last(SqlIdentifier name) {
    return name.names.getLast();
  }

  /** The schema that a name means, which may begin with the session's database. */
  public String schema(SqlIdentifier name) {
    return context.schemaOf(name.plusStar().names);
  }

  private String explicitSchema(SqlIdentifier name, String otherwise) {
    return name.names.size() == 1 ? otherwise : context.schemaOf(name.names);
  }

  /** The collation of a name; 42704 when there is none. */
  public Collation collation(SqlIdentifier name) {
    Collation own = find(name, context.catalog().collations()::get);
    if (own == null && name.isSimple()) {
      context.note(names -> names.use(Reference.toBuiltIn(name.getSimple())));
    }
    Collation found = own == null ? BuiltInCollations.find(last(name)) : own;
    if (found == null) {
      throw StatementErrors.at(
          name, SqlState.UNDEFINED_OBJECT, "collation \"" + text(name) + "\" does not exist");
    }
    return found;
  }

  /**
   * The collation that a column of a type declares; null for the default; 42804 unless it is text.
   */
  public @Nullable Collation collation(@Nullable SqlIdentifier name, DataType type) {
    if (name == null) {
      return null;
    }
    Collation collation = collation(name);
    boolean text =
        Set.of(TypeKind.VARCHAR, TypeKind.CHAR)
            .contains(Objects.requireNonNullElse(type.component(), type).kind());
    if (!text
        && type.parts().noneMatch(part -> part.isCharacter() || part.is(ExtendedKind.CITEXT))) {
      throw StatementErrors.at(
          name, SqlState.DATATYPE_MISMATCH, "collations are not supported by type " + type);
    }
    if (!text && collation.isLinguistic()) {
      throw StatementErrors.unsupported(
          name, "only CHAR, VARCHAR and arrays of them can have the collation " + last(name), null);
    }
    return collation.equals(BuiltInCollations.DEFAULT) ? null : collation;
  }
}

package io.phenixdb.planner.catalog.context;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogReads;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of planning a statement.
 *
 * @param catalog the catalog of the transaction
 * @param schema the current schema, where unqualified names are looked up
 * @param laterSchemas the rest of the search path
 * @param temporarySchema the schema of the session's temporary tables, which comes before the
 *     current one; it exists once there are any
 * @param user the session's user
 * @param statistics row counts for costing
 * @param newObjectId source of ids for objects that DDL creates
 * @param internal whether a command runs the statement as a part of itself: it may fill what users
 *     may only read
 * @param optimizer which rules run, and whether they are checked
 * @param exactSearch which vector searches are exact
 * @param externalAccess whether statements may read and write what lies outside of the database:
 *     files, backups, other stores
 * @param rowSecurity whether policies filter rows; without it, a statement that they would filter
 *     fails
 * @param generatedKeys what a Modification without RETURNING returns: see {@link GeneratedKeys}
 * @param definition the stored definition that is being planned, which takes the place of the
 *     search path; null for the statement's own text
 * @param token the limits of the session's token; null if it has logged in without one
 * @param styledDates whether the setting datestyle has another format than ISO
 */
public record PlanningContext(
    Catalog catalog,
    String schema,
    List<String> laterSchemas,
    String temporarySchema,
    String user,
    TableStatistics statistics,
    LongSupplier newObjectId,
    boolean internal,
    OptimizerSettings optimizer,
    ExactSearch exactSearch,
    boolean externalAccess,
    boolean rowSecurity,
    GeneratedKeys generatedKeys,
    @Nullable DefinitionScope definition,
    Resolution resolution,
    @Nullable TokenLimits token,
    boolean styledDates,
    SessionFacts session) {

  /** What PostgreSQL calls the default schema. */
  public static final String POSTGRES_DEFAULT_SCHEMA = "public";

  /** What a session calls the schema of its own temporary objects. */
  public static final String POSTGRES_TEMPORARY_SCHEMA = "pg_temp";

  /** What the names of schemas for temporary tables begin with; the session's number follows. */
  public static final String TEMPORARY_SCHEMA_PREFIX = Catalog.TEMPORARY_SCHEMA_PREFIX;

  /**
   * The later schemas of an empty search path, with which dumps are restored. The default schema is
   * still searched, but after the built-in objects.
   */
  public static final List<String> EMPTY_PATH = List.of("");

  /** A context with rewrites and without temporary tables. */
  public PlanningContext(
      Catalog catalog,
      String schema,
      String user,
      TableStatistics statistics,
      LongSupplier newObjectId,
      GeneratedKeys generatedKeys) {
    this(
        catalog,
        schema,
        List.of(),
        "",
        user,
        statistics,
        newObjectId,
        false,
        OptimizerSettings.DEFAULT,
        ExactSearch.NESTED,
        true,
        true,
        generatedKeys,
        null,
        Resolution.NONE,
        null,
        false,
        SessionFacts.NONE);
  }

  /** Whether searches below joins or groups, or with other sort keys, must be exact. */
  public boolean keepsNestedSearchesExact() {
    return exactSearch != ExactSearch.OFF;
  }

  /** The schemas where unqualified names are looked up, in this order. */
  public List<String> searchPath() {
    if (definition != null) {
      return definition.schemas();
    }
    if (laterSchemas.contains(POSTGRES_TEMPORARY_SCHEMA)) {
      return Stream.concat(Stream.of(schema), laterSchemas.stream().map(this::schemaNamed))
          .toList();
    }
    List<String> first =
        catalog.hasSchema(temporarySchema) ? List.of(temporarySchema, schema) : List.of(schema);
    return laterSchemas.isEmpty()
        ? first
        : Stream.concat(first.stream(), laterSchemas.stream()).toList();
  }

  /**
   * The object that a lookup of the catalog finds under a name, or null.
   *
   * @param names the name's parts: an object, or a schema and an object
   */
  public <T> @Nullable T find(List<String> names, Function<QualifiedName, @Nullable T> lookup) {
    T found = lookUp(names, lookup);
    if (found instanceof SchemaMember member
        && hasBuiltInName(member)
        && yieldsToBuiltIn(names, member)) {
      return null;
    }
    // The overload of a function is chosen later.
    if (resolution.recorder() != null
        && !(found instanceof FunctionDefinition)
        && Reference.of(found) instanceof Reference used) {
      resolution.recorder().use(used);
    }
    return found;
  }

  /** Whether a name means the built-in object even if a user has created one of that name. */
  public boolean prefersBuiltIns(List<String> names) {
    return names.size() == 1 && definition == null && laterSchemas.equals(EMPTY_PATH);
  }

  /**
   * Whether a name means the built-in type or table and not a user's object of that name. As in
   * PostgreSQL, pg_catalog follows the temporary schema unless the search path names it. A stored
   * definition keeps the object that it was written for.
   */
  private boolean yieldsToBuiltIn(List<String> names, SchemaMember own) {
    if (prefersBuiltIns(names)) {
      return true;
    }
    String ownSchema = own.name().schema();
    List<String> path = searchPath();
    return names.size() == 1
        && definition == null
        && !(resolution.binding() instanceof Binding binding && binding.uses(Reference.of(own)))
        && !(PostgresType.named(names.getFirst()) instanceof PostgresType type
            && type.isOfExtension())
        && !(ownSchema.equals(temporarySchema) && ownSchema.equals(path.getFirst()))
        && path.indexOf(SystemTableDefinitions.PG_CATALOG) <= path.indexOf(ownSchema);
  }

  /** Whether a user's type or relation has the name of one in pg_catalog. */
  public static boolean hasBuiltInName(@Nullable Object object) {
    return switch (object) {
      case TypeDefinition type -> PostgresType.named(type.name().name()) != null;
      case FunctionDefinition _ -> false;
      case SchemaMember relation ->
          SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, relation.name().name())
              != null;
      case null, default -> false;
    };
  }

  private boolean isBoundToBuiltIn(String name) {
    return resolution.binding() != null && resolution.binding().uses(Reference.toBuiltIn(name));
  }

  private <T> @Nullable T lookUp(List<String> names, Function<QualifiedName, @Nullable T> lookup) {
    if (names.size() == 1 && resolution.binding() instanceof Binding binding) {
      if (isBoundToBuiltIn(names.getFirst())) {
        return null;
      }
      T found = lookup.apply(new QualifiedName(Catalog.DEFAULT_SCHEMA, names.getFirst()));
      if (binding.uses(Reference.of(found))) {
        return found;
      }
    }
    if (definition != null && names.size() == 1) {
      return definition.find(names.getFirst(), lookup, this);
    }
    List<String> schemas = names.size() == 1 ? searchPath() : List.of(schemaOf(names));
    for (String each : schemas) {
      T found = lookup.apply(new QualifiedName(each, names.getLast()));
      if (found != null && (names.size() > 1 || mayUse(each))) {
        return found;
      }
    }
    return null;
  }

  /** The search path skips the schemas on which the user lacks USAGE. */
  public boolean mayUse(String name) {
    return name.equals(temporarySchema)
        || !catalog.hasSchema(name)
        || catalog.access().has(user, Privilege.USAGE, SecuredObject.schema(name));
  }

  /**
   * The schema of a qualified name, which may begin with the session's database.
   *
   * @throws DatabaseException 0A000 if it begins with another database, 42601 if it has more parts
   */
  public String schemaOf(List<String> names) {
    if (names.size() > 2 && !isBoundToObjects()) {
      DatabaseNames.require(names, session::isOwnDatabase);
    }
    return schemaNamed(names.get(names.size() - 2));
  }

  /**
   * Whether the names of the text were resolved when it was stored. They then keep their objects in
   * a copy of the database under another name.
   */
  private boolean isBoundToObjects() {
    return resolution.binding() instanceof Binding binding
        && catalog.function(binding.ownerId()) == null;
  }

  /**
   * The schema that a name means: itself, or the default schema for the name that PostgreSQL gives
   * it, unless there is a schema of that name.
   */
  public String schemaNamed(String name) {
    if (name.equals(POSTGRES_TEMPORARY_SCHEMA) && !temporarySchema.isEmpty()) {
      return temporarySchema;
    }
    return name.equals(POSTGRES_DEFAULT_SCHEMA) && !catalog.hasSchema(name)
        ? Catalog.DEFAULT_SCHEMA
        : name;
  }

  /** Whether the name is PostgreSQL's for the default schema, and no other schema has it. */
  public boolean isDefaultSchema(String name) {
    return name.equals(POSTGRES_DEFAULT_SCHEMA) && !catalog.hasSchema(name);
  }

  /**
   * Whether a date that is cast to text follows the setting datestyle. It never does in the
   * definitions of a table, whose results are stored and must not depend on the session.
   */
  public boolean followsDateStyle() {
    if (!styledDates) {
      return false;
    }
    if (definition != null) {
      return catalog.view(definition.objectId()) != null
          && catalog.partitioned(definition.objectId()) == null;
    }
    return !(resolution.binding() instanceof Binding binding)
        || catalog.table(binding.ownerId()) == null;
  }

  /**
   * The type of a name that users have defined, or null. The default schema is searched last, but
   * does not then hide a built-in type.
   */
  public @Nullable TypeDefinition findType(List<String> names) {
    TypeDefinition type = find(names, catalog::type);
    return type == null
            && names.size() == 1
            && !isBoundToBuiltIn(names.getFirst())
            && (definition != null || PostgresType.named(names.getFirst()) == null)
        ? find(List.of(Catalog.DEFAULT_SCHEMA, names.getFirst()), catalog::type)
        : type;
  }

  /** The same with a table that exists in the statement alone and has no rows yet. */
  public PlanningContext withTable(TableDefinition table) {
    return with(catalog.withDraft(table), new StatisticsWithoutTable(statistics, table.id()));
  }

  /** The same for plans that only verify a definition: they do not ask foreign servers. */
  public PlanningContext withoutForeignSources() {
    return with(catalog, new LocalStatistics(statistics));
  }

  private PlanningContext with(Catalog other, TableStatistics known) {
    return with(other, known, schema, laterSchemas);
  }

  private PlanningContext with(
      Catalog other, TableStatistics known, String first, List<String> later) {
    return new PlanningContext(
        other,
        first,
        later,
        temporarySchema,
        user,
        known,
        newObjectId,
        internal,
        optimizer,
        exactSearch,
        externalAccess,
        rowSecurity,
        generatedKeys,
        definition,
        resolution,
        token,
        styledDates,
        session);
  }

  /** The same for examining definitions: in a catalog, with all privileges and no statistics. */
  public PlanningContext unrestrictedIn(Catalog other) {
    return with(other, _ -> 1).unrestricted();
  }

  /** The same with all privileges and without row policies. */
  public PlanningContext unrestricted() {
    return withUser(AccessControl.NO_USER).withToken(null);
  }

  /** The same with a schema at the front of the search path. */
  public PlanningContext preferring(String first) {
    return with(
        catalog,
        statistics,
        first,
        Stream.concat(Stream.of(schema), laterSchemas.stream()).toList());
  }

  /** The same for another user, such as the owner of a view. */
  public PlanningContext withUser(String other) {
    return with(other, token, definition, resolution);
  }

  /** Plans something, and records what that looks up in the catalog. */
  public <T> CatalogReads.Computed<T> recording(Function<PlanningContext, T> planning) {
    return CatalogReads.during(catalog, recorded -> planning.apply(with(recorded, statistics)));
  }

  /** The same with the limits of a token, or without any for null. */
  public PlanningContext withToken(@Nullable TokenLimits other) {
    return with(user, other, definition, resolution);
  }

  /** The same inside a view, or inside a policy or a constraint of a table. */
  public PlanningContext inside(QualifiedName name, long objectId) {
    // A temporary object is the session's own, and may name the session's other objects.
    return inside(
        name.schema().equals(temporarySchema) ? null : DefinitionScope.of(name, objectId));
  }

  /**
   * The same inside the body of a function. Called by a statement, the body follows the session's
   * search path, as in PostgreSQL; called by a stored definition, it does not.
   */
  public PlanningContext inside(FunctionDefinition function) {
    return inside(definition == null ? null : definition.calling(function))
        .bound(function.id(), function.body());
  }

  /** The same inside a stored definition, or outside of any for null. */
  public PlanningContext inside(@Nullable DefinitionScope other) {
    return with(other, Resolution.NONE);
  }

  /** The same for the query of a view. */
  public PlanningContext inside(ViewDefinition view) {
    return inside(view.name(), view.id()).bound(view.id(), view.sql());
  }

  /** The same for the query of a materialized view. */
  public PlanningContext insideQuery(TableDefinition view) {
    return inside(view.name(), view.id()).bound(view.id(), Objects.requireNonNull(view.query()));
  }

  /** The same with the objects that a stored text was bound to. */
  public PlanningContext bound(long ownerId, String sql) {
    return bound(catalog.binding(ownerId, sql));
  }

  /** The same with a binding, or without any for null. */
  public PlanningContext bound(@Nullable Binding binding) {
    return with(definition, new Resolution(binding, null, null));
  }

  /** The same for a text whose names are recorded. */
  public PlanningContext recordingTo(ResolvedNames names) {
    return with(definition, new Resolution(resolution.binding(), names, resolution.variables()));
  }

  /** The same for a statement of a routine, or of none for null. */
  public PlanningContext withVariables(@Nullable RoutineVariables variables) {
    return with(definition, new Resolution(resolution.binding(), resolution.recorder(), variables));
  }

  /** Whether the routine around the text has a variable of a name. */
  public boolean isVariable(List<String> name) {
    return resolution.variables() != null && resolution.variables().has(name);
  }

  /** Tells the recorder, if there is one, what a name means. */
  public void note(Consumer<ResolvedNames> finding) {
    if (resolution.recorder() != null) {
      finding.accept(resolution.recorder());
    }
  }

  private PlanningContext with(@Nullable DefinitionScope scope, Resolution other) {
    return with(user, token, scope, other);
  }

  private PlanningContext with(
      String role,
      @Nullable TokenLimits limits,
      @Nullable DefinitionScope scope,
      Resolution other) {
    return new PlanningContext(
        catalog,
        schema,
        laterSchemas,
        temporarySchema,
        role,
        statistics,
        newObjectId,
        internal,
        optimizer,
        exactSearch,
        externalAccess,
        rowSecurity,
        generatedKeys,
        scope,
        other,
        limits,
        styledDates,
        session);
  }

  private record LocalStatistics(TableStatistics all) implements TableStatistics {
    @Override
    public double rows(long tableId) {
      return all.rows(tableId);
    }

    @Override
    public @Nullable ColumnStatistics column(long tableId, int columnId) {
      return all.column(tableId, columnId);
    }
  }

  private record StatisticsWithoutTable(TableStatistics others, long newTableId)
      implements TableStatistics {
    @Override
    public double rows(long tableId) {
      return tableId == newTableId ? 0 : others.rows(tableId);
    }

    @Override
    public @Nullable ColumnStatistics column(long tableId, int columnId) {
      return tableId == newTableId ? null : others.column(tableId, columnId);
    }
  }
}

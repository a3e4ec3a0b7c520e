package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.CatalogCalls;
import io.phenixdb.executor.function.text.Keywords;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.codec.LogPositionCodec;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.printer.dump.PostgresGraphText;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TransactionOutcome;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the functions about the catalog for one statement. */
final class FunctionCalls implements CatalogCalls {
  /** These print the definition of an OID, for which they parse its stored texts. */
  private static final Set<CatalogFunction> PRINTERS =
      EnumSet.of(
          CatalogFunction.PG_GET_CONSTRAINTDEF,
          CatalogFunction.PG_GET_INDEXDEF,
          CatalogFunction.PG_GET_VIEWDEF,
          CatalogFunction.PG_GET_TRIGGERDEF,
          CatalogFunction.PG_GET_PARTITION_CONSTRAINTDEF,
          CatalogFunction.PG_GET_FUNCTIONDEF);

  private final CatalogObjects objects;
  private final Transaction transaction;
  private final SchemaNames schemas;
  private final TypeNames types;
  private final ObjectNames names;
  private final SessionNaming naming;

  private final FunctionTexts functions;
  private final PrivilegeCalls privileges;
  private final Sizes sizes;
  private final String user;
  private final String database;

  private final @Nullable Long followedMicros;
  private final StorageEngine engine;
  private final SlotRows slots;
  private final StatementRows statements;
  private final StatisticValues statistics;
  private final ExecutionContext context;

  /**
   * Functions over the objects of a version of the catalog.
   *
   * @param followedMicros where another machine leads: when the last commit that is visible was
   *     made, in microseconds since 1970; else null
   */
  FunctionCalls(
      CatalogObjects objects,
      Sizes sizes,
      ExecutionContext context,
      @Nullable Long followedMicros,
      SlotRows slots,
      StatementRows statements,
      StatisticValues statistics) {
    this.statements = statements;
    this.statistics = statistics;
    this.context = context;
    this.followedMicros = followedMicros;
    this.slots = slots;
    this.engine = slots.engine();
    this.user = context.user();
    this.database = context.catalogName();

    this.transaction = context.transaction();
    this.objects = objects;
    this.sizes = sizes;
    this.schemas = SchemaNames.of(context, objects.catalog());
    this.types = new TypeNames(objects, schemas);
    this.names = new ObjectNames(objects, schemas, types);
    this.functions = new FunctionTexts(objects, schemas, types);

    this.naming = new SessionNaming(objects, schemas);
    this.privileges = new PrivilegeCalls(objects, names, context.user(), context.sessions());
  }

  @Override
  public @Nullable Object call(CatalogFunction function, @Nullable Object[] arguments) {
    return PRINTERS.contains(function) && arguments[0] instanceof Long
        ? objects.text(
            schemas,
            () -> (String) compute(function, arguments),
            function,
            Arrays.asList(arguments))
        : compute(function, arguments);
  }

  private @Nullable Object compute(CatalogFunction function, @Nullable Object[] arguments) {
    Object first = arguments.length == 0 ? null : arguments[0];
    return switch (function) {
      case OBJECT_OID -> oid(arguments, present(arguments[1]));
      case OBJECT_OIDS ->
          ((List<?>) present(arguments[1]))
              .stream().map(name -> name == null ? null : oid(arguments, name)).toList();
      case OBJECT_NAME -> names.text(reference(first), (Long) Objects.requireNonNull(arguments[1]));
      case OBJECT_NAMES ->
          ((List<?>) present(arguments[1]))
              .stream()
                  .map(oid -> oid == null ? null : names.text(reference(first), (Long) oid))
                  .toList();
      case FORMAT_TYPE ->
          first == null ? null : type(number(first, "regtype"), (Long) arguments[1]);
      case OIDVECTORTYPES ->
          ((List<?>) present(first))
              .stream().map(oid -> type(oid, null)).collect(Collectors.joining(", "));
      case PG_GET_CONSTRAINTDEF -> constraint(number(first), isTrue(arguments, 1));
      case PG_GET_INDEXDEF -> index(names.relation(present(first)), arguments);
      case PG_GET_VIEWDEF -> {
        Relation view = names.relation(present(first));
        // A width in place of the flag means a pretty text too.
        boolean pretty = arguments.length > 1 && !Boolean.FALSE.equals(arguments[1]);
        yield view == null ? null : DefinitionTexts.view(view, objects, pretty, naming);
      }
      case PG_GET_PROPGRAPHDEF -> graph(names.relation(present(first)));
      case PG_DESCRIBE_OBJECT ->
          identity(arguments) instanceof ObjectIdentity found ? found.description() : null;
      case PG_IDENTIFY_OBJECT ->
          identity(arguments) instanceof ObjectIdentity found
              ? Arrays.asList(found.type(), found.schema(), found.name(), found.identity())
              : null;
      case PG_IDENTIFY_OBJECT_AS_ADDRESS ->
          identity(arguments) instanceof ObjectIdentity found
              ? List.of(found.type(), found.names(), found.arguments())
              : null;
      case PG_STAT_STATEMENTS_RESET -> statements.reset(arguments);
      case PG_GET_RULEDEF -> rule(number(first));

      case PG_GET_EXPR ->
          PartitionTexts.isBound((String) present(first))
              ? first
              : expression((String) present(first), arguments[1]);
      case PG_GET_TRIGGERDEF -> trigger(number(first), isTrue(arguments, 1));
      case PG_GET_FUNCTIONDEF,
          PG_GET_FUNCTION_SQLBODY,
          PG_GET_FUNCTION_RESULT,
          PG_GET_FUNCTION_ARGUMENTS,
          PG_GET_FUNCTION_IDENTITY_ARGUMENTS ->
          function(function, number(first, "regproc"));
      case PG_GET_SERIAL_SEQUENCE ->
          sequence((String) present(first), (String) present(arguments[1]));
      case PG_GET_USERBYID -> role((Long) present(first));
      case PG_TABLE_IS_VISIBLE -> isVisible(names.relation(present(first)));
      case PG_MY_TEMP_SCHEMA -> ownTemporarySchema();
      case PG_IS_OTHER_TEMP_SCHEMA ->
          number(first, "regnamespace") != ownTemporarySchema()
              && objects.schema(number(first, "regnamespace")) instanceof String schema
              && schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX);
      case PG_TYPE_IS_VISIBLE -> types.isVisible(number(first, "regtype"));
      case PG_FUNCTION_IS_VISIBLE -> isVisibleFunction(number(first, "regproc"));
      case PG_COLLATION_IS_VISIBLE -> isVisibleCollation(number(first));
      // They stand in pg_catalog, which every session searches.
      case PG_OPCLASS_IS_VISIBLE -> AccessMethods.isClass(number(first)) ? true : null;
      case PG_OPERATOR_IS_VISIBLE -> OperatorRows.isOperator(number(first)) ? true : null;
      // The catalog lists no objects of these kinds.
      case PG_CONVERSION_IS_VISIBLE,
          PG_OPFAMILY_IS_VISIBLE,
          PG_STATISTICS_OBJ_IS_VISIBLE,
          PG_TS_CONFIG_IS_VISIBLE ->
          null;
      case OBJ_DESCRIPTION -> comment(number(first), (String) second(arguments));
      case SHOBJ_DESCRIPTION -> null;
      case COL_DESCRIPTION -> columnComment(number(first), (Long) present(arguments[1]));
      case ACLDEFAULT ->
          AccessLists.defaults((String) present(first), role((Long) present(arguments[1])));
      case HAS_TABLE_PRIVILEGE, HAS_ANY_COLUMN_PRIVILEGE, HAS_SEQUENCE_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onRelation(all[0], present(all[1]), (String) present(all[2]));
      }
      case HAS_COLUMN_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 4);
        yield privileges.onColumn(
            all[0], present(all[1]), present(all[2]), (String) present(all[3]));
      }
      case HAS_SCHEMA_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onSchema(all[0], present(all[1]), (String) present(all[2]));
      }
      case HAS_DATABASE_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onDatabase(
            all[0],
            all[1] instanceof String named
                ? named
                : ServerRows.databaseName((Long) present(all[1]), context),
            database,
            (String) present(all[2]));
      }

      case HAS_FUNCTION_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onFunction(all[0], present(all[1]), (String) present(all[2]));
      }
      case HAS_TYPE_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onType(all[0], present(all[1]), (String) present(all[2]));
      }
      case HAS_LANGUAGE_PRIVILEGE -> true;
      case PG_HAS_ROLE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onRole(all[0], present(all[1]), (String) present(all[2]));
      }
      case PG_RELATION_SIZE, PG_TABLE_SIZE -> size(first, sizes::bytes);
      case PG_INDEXES_SIZE -> size(first, sizes::indexBytes);
      case PG_TOTAL_RELATION_SIZE ->
          size(first, relation -> sizes.bytes(relation) + sizes.indexBytes(relation));
      case PG_DATABASE_SIZE -> sizes.ofDatabase(present(first));
      case PG_TABLESPACE_SIZE -> sizes.all();
      case CURRENT_SCHEMAS -> schemas((Boolean) present(first));
      case PG_ENCODING_TO_CHAR ->
          PostgresEncoding.numbered((Long) present(first)) instanceof PostgresEncoding known
              ? known.name()
              : "";
      case PG_TABLESPACE_LOCATION -> "";
      case PG_RELATION_IS_PUBLISHABLE ->
          new PublicationRows(objects, schemas).isPublishable(names.relation(present(first)));
      case PG_GET_REPLICA_IDENTITY_INDEX ->
          new PublicationRows(objects, schemas).identityIndex(names.relation(present(first)));
      case PUBLICATION_TABLES ->
          new PublicationRows(objects, schemas).tablesOf((String) present(first));
      case CREATE_REPLICATION_SLOT ->
          slots.create(
              (String) present(first),
              (String) present(arguments[1]),
              isTrue(arguments, 2),
              isTrue(arguments, 3));
      case ADVANCE_REPLICATION_SLOT ->
          slots.advance((String) present(first), (byte[]) present(arguments[1]));
      case PG_DROP_REPLICATION_SLOT -> slots.drop((String) present(first));
      case PARTITION_ANCESTORS -> relation(first).ancestors();
      case PARTITION_TREE -> relation(first).partitionTree();
      case PG_PARTITION_ROOT -> relation(first).partitionRoot();
      case PG_RELATION_IS_UPDATABLE -> relation(first).updatableEvents(isTrue(arguments, 1));
      case PG_INDEX_COLUMN_HAS_PROPERTY ->
          relation(first)
              .indexColumnHas((Long) present(arguments[1]), (String) present(arguments[2]));
      case PG_INDEX_HAS_PROPERTY -> relation(first).indexHas((String) present(arguments[1]));
      case PG_RELATION_FILENODE ->
          names.relation(present(first)) instanceof Relation stored && stored.hasStorage()
              ? Long.valueOf(stored.oid())
              : null;
      case SEQUENCE_ID -> privileges.usableSequence(present(first), (String) present(arguments[1]));
      case INDEX_POSITION -> relation(first).indexPosition((Long) present(arguments[1]));
      case ACL_ENTRIES -> AccessLists.entries((List<?>) present(first), objects.principals());
      case HAS_PARAMETER_PRIVILEGE -> privileges.isSuperuser(privileges.withRole(arguments, 3)[0]);
      case HAS_SERVER_PRIVILEGE -> {
        @Nullable Object[] all = privileges.withRole(arguments, 3);
        yield privileges.onServer(all[0], present(all[1]), (String) present(all[2]));
      }
      case PG_CURRENT_WAL_LSN -> logPosition();
      case PG_LAST_WAL_RECEIVE_LSN -> followedMicros == null ? null : logPosition();
      case PG_GET_STATISTICSOBJDEF_COLUMNS -> null;
      case STATISTIC ->
          statistics.value(
              (String) present(first),
              (String) present(arguments[1]),
              (String) present(arguments[2]),
              (Long) present(arguments[3]));
      case PG_GET_FUNCTION_ARG_DEFAULT ->
          parameterDefault(number(first, "regproc"), (Long) present(arguments[1]));
      case PG_INDEXAM_HAS_PROPERTY ->
          AccessMethods.has((Long) present(first), (String) present(arguments[1]));
      case PG_COLUMN_IS_UPDATABLE ->
          relation(first).isUpdatable((Long) present(arguments[1]), isTrue(arguments, 2));
      case PG_SEQUENCE_LAST_VALUE ->
          context.sequencePlace(privileges.usableSequence(present(first), "USAGE,SELECT"))
                      instanceof SequencePlace place
                  && place.taken()
              ? Long.valueOf(place.value())
              : null;
      case ROW_SECURITY_ACTIVE -> ofRelation(first, this::isFiltered);
      case PG_CHAR_TO_ENCODING ->
          PostgresEncoding.named((String) present(first)) instanceof PostgresEncoding known
              ? (long) known.number()
              : -1L;
      case PG_GET_PARTKEYDEF -> partitionKey(names.relation(present(first)));
      case PG_GET_PARTITION_CONSTRAINTDEF ->
          relation(first).partitionCondition() instanceof String sql
              ? PostgresText.expression(sql, naming)
              : null;
      case KEYWORDS -> Keywords.rows();
      case PG_CURRENT_XACT_ID -> transaction.name();
      case PG_XACT_STATUS -> status(engine.outcome((Long) present(first)));
      case PG_RELOAD_CONF -> {
        if (!objects.catalog().access().isSuperuser(context.sessions().rightsOf(user))) {
          throw new DatabaseException(
              SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for function pg_reload_conf");
        }
        yield true;
      }
      case PG_IS_IN_RECOVERY -> followedMicros != null;
      case PG_LAST_XACT_REPLAY_TIMESTAMP -> followedMicros;
    };
  }

  private @Nullable ObjectIdentity identity(@Nullable Object[] arguments) {
    return new ObjectAddresses(objects, schemas)
        .of(number(arguments[0]), number(arguments[1]), number(arguments[2]));
  }

  private long number(@Nullable Object argument) {
    return number(argument, "regclass");
  }

  /** An OID. A text is a name of the given type, which is how a table stores such a value. */
  private long number(@Nullable Object argument, String type) {
    return argument instanceof String text
        ? Objects.requireNonNull(oid(new Object[] {type}, text))
        : (Long) present(argument);
  }

  private @Nullable Object ofRelation(
      @Nullable Object name, Function<Relation, @Nullable Object> property) {
    return names.relation(present(name)) instanceof Relation found ? property.apply(found) : null;
  }

  /** NULL for a relation whose size the user may not know. */
  private @Nullable Object size(@Nullable Object name, Function<Relation, Long> bytes) {
    return ofRelation(name, relation -> sizes.isShown(relation) ? bytes.apply(relation) : null);
  }

  private RelationCalls relation(@Nullable Object name) {
    return new RelationCalls(
        objects, names.relation(present(name)) instanceof Relation found ? found.oid() : 0);
  }

  private byte[] logPosition() {
    if (slots.position() instanceof Long position) {
      return LogPositionCodec.box(position);
    }
    return LogPositionCodec.box(
        engine.members().stream()
            .filter(SharedLog.Member::self)
            .mapToLong(node -> Math.max(0, node.lastIndex()))
            .findAny()
            .orElseGet(() -> engine.metrics().walBytes()));
  }

  private long ownTemporarySchema() {
    String first = schemas.searchPath().getFirst();
    return first.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX) ? objects.schemaOid(first) : 0;
  }

  private static @Nullable String status(@Nullable TransactionOutcome outcome) {
    return outcome == null
        ? null
        : switch (outcome) {
          case IN_PROGRESS -> "in progress";
          case COMMITTED -> "committed";
          case ABORTED -> "aborted";
        };
  }

  private static Object present(@Nullable Object argument) {
    return Objects.requireNonNull(argument, "strict functions see no NULL");
  }

  private static @Nullable Object second(@Nullable Object[] arguments) {
    return arguments.length < 2 ? null : arguments[1];
  }

  private static boolean isTrue(@Nullable Object[] arguments, int index) {
    return arguments.length > index && Boolean.TRUE.equals(arguments[index]);
  }

  private static PostgresType reference(@Nullable Object name) {
    return Objects.requireNonNull(PostgresType.named((String) present(name)));
  }

  private @Nullable Long oid(@Nullable Object[] arguments, Object name) {
    PostgresType reference = reference(arguments[0]);
    String text = (String) name;
    Long oid = names.find(reference, text);
    if (oid == null && !isTrue(arguments, 2)) {
      throw ObjectNames.undefined(reference, text);
    }
    return oid;
  }

  private @Nullable String type(@Nullable Object oid, @Nullable Long modifier) {
    if (oid == null) {
      return null;
    }
    int parameters = modifier == null ? PostgresType.NO_MODIFIER : Math.toIntExact(modifier);
    if (modifier != null && modifier < 0 && PostgresType.of((Long) oid) == PostgresType.BPCHAR) {
      return "bpchar"; // The type character has the length 1.
    }
    String text = types.text((Long) oid, parameters);
    return text != null ? text : oid.equals(0L) ? "-" : "???";
  }

  private @Nullable String constraint(@Nullable Long oid, boolean pretty) {
    TableConstraint constraint = oid == null ? null : objects.constraint(oid);
    return constraint == null ? null : DefinitionTexts.constraint(constraint, pretty, naming);
  }

  private String expression(String sql, @Nullable Object owner) {
    if (!(owner instanceof Long oid)) {
      return PostgresText.expression(sql, naming);
    }
    Relation relation = names.relation(oid);
    return PostgresText.expression(
        sql, TypedNaming.of(naming, relation == null ? null : relation.table()));
  }

  private @Nullable String index(@Nullable Relation relation, @Nullable Object[] arguments) {
    TableIndex index = relation == null ? null : objects.index(relation.oid());
    if (index == null) {
      return null;
    }
    int column = arguments.length < 2 ? 0 : Math.toIntExact((Long) present(arguments[1]));
    if (column != 0) {
      List<ColumnDefinition> keys = index.columns();
      return column < 1 || column > keys.size()
          ? ""
          : DefinitionTexts.key(keys.get(column - 1), TypedNaming.of(naming, index.table()));
    }
    return DefinitionTexts.index(index, isTrue(arguments, 2) ? names::text : schemas::full, naming);
  }

  private boolean isFiltered(Relation relation) {
    Catalog catalog = objects.catalog();
    TableDefinition table =
        catalog.partitioned(relation.id()) instanceof TableDefinition whole
            ? whole
            : relation.table();
    return table != null && RowConditions.bind(user, table, catalog);
  }

  private @Nullable String parameterDefault(long oid, long position) {
    return objects.function(oid) instanceof FunctionDefinition function
            && position >= 1
            && position <= function.parameters().size()
            && function.parameters().get((int) position - 1).defaultSql() instanceof String sql
        ? PostgresText.expression(sql, naming)
        : null;
  }

  private @Nullable String partitionKey(@Nullable Relation relation) {
    if (relation != null
        && relation.table() instanceof TableDefinition table
        && PartitionTable.level(table) instanceof Partitioning level) {
      return PartitionTexts.key(table, level, naming);
    }
    return null;
  }

  private @Nullable String rule(long oid) {
    Relation view = objects.relation(ObjectIds.viewOf(oid));
    return view == null || view.sql() == null
        ? new DumpRules(objects, schemas).text(oid, transaction)
        : objects.text(
            schemas,
            () -> DefinitionTexts.rule(view, objects, naming),
            CatalogFunction.PG_GET_RULEDEF,
            oid);
  }

  private @Nullable String graph(@Nullable Relation relation) {
    if (relation == null) {
      return null;
    }
    if (!(objects.catalog().graph(relation.oid() - ObjectIds.FIRST_OWN)
        instanceof PropertyGraphDefinition graph)) {
      throw new DatabaseException(
          SqlState.WRONG_OBJECT_TYPE, "\"" + relation.name() + "\" is not a property graph");
    }
    return new PostgresGraphText(objects.catalog(), naming).of(graph);
  }

  private @Nullable String trigger(@Nullable Long oid, boolean pretty) {
    return oid != null && objects.trigger(oid) instanceof TableTrigger trigger
        ? functions.definition(trigger, objects, pretty ? names::text : schemas::full, pretty)
        : null;
  }

  private @Nullable String function(CatalogFunction wanted, long oid) {
    FunctionDefinition function = objects.function(oid);
    if (function == null) {
      return BuiltInFunctions.of(oid) instanceof BuiltInFunctions.Signature builtIn
          ? switch (wanted) {
            case PG_GET_FUNCTION_RESULT -> builtIn.resultText(types);
            case PG_GET_FUNCTION_ARGUMENTS, PG_GET_FUNCTION_IDENTITY_ARGUMENTS ->
                builtIn.argumentsText(types);
            default -> null;
          }
          : null;
    }
    return switch (wanted) {
      case PG_GET_FUNCTIONDEF -> functions.definition(function);
      case PG_GET_FUNCTION_SQLBODY ->
          function.traits().standardBody() ? functions.body(function) : null;
      case PG_GET_FUNCTION_RESULT ->
          function.traits().procedure() ? null : functions.result(function);
      case PG_GET_FUNCTION_ARGUMENTS -> functions.arguments(function, true);
      default -> functions.arguments(function, false);
    };
  }

  private @Nullable String sequence(String tableName, String columnName) {
    Relation relation = names.relation(tableName);
    TableDefinition table = relation == null ? null : relation.table();
    int ordinal = table == null ? -1 : table.columnOrdinal(columnName);
    if (relation == null) {
      throw ObjectNames.undefined(PostgresType.REGCLASS, tableName);
    }
    if (table == null || objects.partition(table.id()) != null) {
      return null;
    }
    if (ordinal < 0) {
      throw new DatabaseException(
          SqlState.UNDEFINED_COLUMN,
          "table " + table.name().name() + " has no column " + columnName);
    }
    SequenceDefinition sequence =
        objects.catalog().sequence(table.columns().get(ordinal).sequenceId());
    return sequence == null ? null : schemas.full(sequence.name());
  }

  private String role(long oid) {
    RoleDefinition role = objects.principals().roles().get(oid);
    return role == null ? "unknown (OID=" + oid + ")" : role.name();
  }

  private @Nullable Boolean isVisible(@Nullable Relation relation) {
    return relation == null
        ? null
        : Boolean.valueOf(
            schemas.isVisible(relation.name(), name -> objects.relation(name) != null));
  }

  private @Nullable Boolean isVisibleCollation(long oid) {
    Map<QualifiedName, Collation> own = objects.catalog().collations();
    return Stream.concat(own.values().stream(), BuiltInCollations.listed().stream())
        .filter(each -> BuiltInCollations.oid(each) == oid)
        .map(each ->
            BuiltInCollations.isBuiltIn(each) || schemas.isVisible(each.name(), own::containsKey))
        .findFirst()
        .orElse(null);
  }

  private @Nullable Boolean isVisibleFunction(long oid) {
    if (objects.function(oid) instanceof FunctionDefinition function) {
      return schemas.isVisible(function.name(), objects.catalog()::hasFunction);
    }
    return oid == 0 || names.text(PostgresType.REGPROC, oid).equals("" + oid) ? null : true;
  }

  private @Nullable String comment(long oid, @Nullable String table) {
    ExtensionRows extensions = new ExtensionRows(objects, schemas);
    if ((table == null || table.equalsIgnoreCase("pg_extension"))
        && extensions.mayHave(Set.of(oid))) {
      return extensions.comments().get(oid);
    }
    return table == null
        ? objects.descriptions(oid).of(oid)
        : objects.descriptions(oid).of(oid, table.toLowerCase(Locale.ROOT), 0);
  }

  private @Nullable String columnComment(long oid, long number) {
    return number < 1 || number > Short.MAX_VALUE
        ? null
        : objects.descriptions(oid).of(oid, "pg_class", (int) number);
  }

  /** pg_dump writes the answer into its script as the search path of the restore. */
  private List<String> schemas(boolean withSystem) {
    if (schemas.forDump() && !withSystem && objects.extensions().needsSearchPath()) {
      return List.of(PlanningContext.POSTGRES_DEFAULT_SCHEMA);
    }
    return schemas.searchPath().stream()
        .map(schemas::shown)
        .filter(name -> withSystem || !name.startsWith("pg_"))
        .toList();
  }
}

package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.parser.type.IntervalTypeNameSpec;
import io.phenixdb.planner.binder.expression.TypeResolver;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.error.PlanningErrors;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.avatica.util.TimeUnitRange;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.jspecify.annotations.Nullable;

/**
 * The context for planning one DDL statement.
 *
 * @param names lookup of names
 */
public record DdlScope(PlanningContext context, QueryPlanning queries, CatalogNames names) {

  private static final Set<TimeUnitRange> NARROW_INTERVALS =
      Set.of(TimeUnitRange.YEAR_TO_MONTH, TimeUnitRange.MONTH);

  /** The scope of a statement. */
  public static DdlScope of(PlanningContext context, QueryPlanning queries) {
    return new DdlScope(
        context, queries, new CatalogNames(context, new AccessCheck(context)::requireUsage));
  }

  /** The same in another context. */
  public DdlScope in(PlanningContext other) {
    return of(other, queries.in(other));
  }

  /** The stored definitions and their dependencies. */
  public Definitions definitions() {
    return new Definitions(context, queries);
  }

  /** The other tables that have a foreign key to a table. */
  public List<TableDefinition> referring(long tableId) {
    return catalog().childrenOf(tableId).stream().filter(table -> table.id() != tableId).toList();
  }

  /** The catalog as the statement sees it. */
  public Catalog catalog() {
    return context.catalog();
  }

  /** An id for an object that the statement makes. */
  public long newId() {
    return context.newObjectId().getAsLong();
  }

  /** Whether a table, view, sequence or graph has a name: they share one name space. */
  public boolean isRelation(QualifiedName name) {
    Catalog catalog = catalog();
    return catalog.table(name) != null
        || catalog.view(name) != null
        || catalog.sequence(name) != null
        || catalog.graph(name) != null;
  }

  /** Refuses a name that a table, view, sequence or graph has already (42P07). */
  public void requireFree(SqlNode place, QualifiedName name) {
    if (isRelation(name)) {
      throw StatementErrors.at(
          place, SqlState.DUPLICATE_TABLE, "relation \"" + name.name() + "\" already exists");
    }
  }

  /** Refuses a new name that an index, a key or a relation has already (42P07). */
  public void requireUnused(SqlNode place, QualifiedName name) {
    requireFree(place, name);
    if (catalog().tableOfIndex(name) != null) {
      throw StatementErrors.at(
          place, SqlState.DUPLICATE_TABLE, "relation \"" + name.name() + "\" already exists");
    }
  }

  /** Refuses who does not own a table, also for a statement that would change nothing. */
  public void requireOwner(TableDefinition table) {
    new AccessCheck(context).requireOwner(SecuredObject.of(SecuredObject.Kind.TABLE, table.id()));
  }

  /** The name that SET SCHEMA gives a relation, if the user may move it there. */
  public QualifiedName movedTo(SqlIdentifier schema, QualifiedName old) {
    QualifiedName name =
        new QualifiedName(context.schemaNamed(CatalogNames.last(schema)), old.name());
    names.requireOwnSchema(schema, name.schema());
    if (Stream.of(old, name)
        .anyMatch(each -> each.schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX))) {
      throw StatementErrors.unsupported(
          schema, "objects cannot move into or out of a temporary schema", null);
    }
    new AccessCheck(context).requireCreate(name.schema());
    return name;
  }

  /** The first name that is free: the wanted one, or that with the least number behind it. */
  public QualifiedName freeRelation(String schema, String wanted) {
    return new QualifiedName(
        schema, Naming.free(wanted, name -> isRelation(new QualifiedName(schema, name))));
  }

  /** The type of a new column, domain or attribute. */
  public DataType storedType(SqlDataTypeSpec written) {
    DataType type = queries().type(written);
    if (!type.storable().equals(type)) {
      throw StatementErrors.unsupported(
          written, "bpchar without a length cannot be stored", "write TEXT or CHAR(n)");
    }
    refuseArrayOfArrays(written);
    return withFields(type, written.getTypeNameSpec());
  }

  /**
   * Refuses to declare an array of a domain over an array, which would be one of two dimensions.
   */
  public void refuseArrayOfArrays(SqlDataTypeSpec written) {
    if (written.getTypeNameSpec() instanceof SqlCollectionTypeNameSpec
        && context.catalog().type(domainId(written)) instanceof TypeDefinition domain
        && domain.type().dimensions() > 0) {
      throw StatementErrors.unsupported(
          written,
          "an array of a domain over an array is not supported",
          "use an array of two dimensions, or a composite type with one field of the domain");
    }
  }

  /**
   * An interval type that keeps the fields of its name, which give the text {@code '15'} its unit.
   * The narrow types serve the names whose fields they have.
   */
  private static DataType withFields(DataType type, SqlTypeNameSpec name) {
    if (name instanceof SqlCollectionTypeNameSpec array
        && type.component() instanceof DataType element) {
      DataType exact = withFields(element, array.getElementTypeName());
      return exact.equals(element) ? type : DataType.array(exact);
    }
    return name instanceof IntervalTypeNameSpec interval
            && !NARROW_INTERVALS.contains(interval.qualifier().timeUnitRange)
        ? TypeResolver.postgresInterval(interval)
        : type;
  }

  /** The id of the domain that a type names, or that its elements are of; else 0. */
  public long domainId(SqlDataTypeSpec type) {
    return DomainValue.domainId(type.getTypeNameSpec(), context);
  }

  /** The changes that give a new object the owner of another, and the grants that apply to it. */
  public List<CatalogChange> copiedRights(SecuredObject from, SecuredObject to) {
    AccessList list = catalog().access().on(from).movedTo(to);
    List<CatalogChange> changes = new ArrayList<>();
    if (!list.owner().equals(AccessControl.NO_USER) || !list.revoked().isEmpty()) {
      changes.add(new CatalogChange.SetOwner(new ObjectOwner(to, list.owner(), list.revoked())));
    }
    list.grants().stream()
        .filter(grant -> to.kind().privileges().contains(grant.privilege()))
        .forEach(grant -> changes.add(new CatalogChange.GrantPrivilege(grant)));
    return changes;
  }

  /** A definition whose stages are each planned with the catalog that the one before has left. */
  public Command inStages(String tag, List<Function<DdlScope, Command>> stages) {
    return new Command.Stages(tag, stages.stream().map(this::later).toList());
  }

  private Function<PlanningContext, Command> later(Function<DdlScope, Command> stage) {
    return now -> {
      try {
        PlanningContext local = now.withoutForeignSources();
        return stage.apply(of(local, queries.in(local)));
      } catch (RuntimeException e) {
        throw PlanningErrors.translate(e);
      }
    };
  }

  /** Whether an index of any kind has a name. */
  public boolean isIndex(QualifiedName name) {
    return catalog().index(name) != null
        || catalog().vectorIndex(name) != null
        || catalog().textIndex(name) != null;
  }

  /** Refuses parameters: a definition outlives the execution that would bind them (42P02). */
  public static void requireNoParameters(@Nullable SqlNode node, String what) {
    if (node == null) {
      return;
    }
    for (SqlNode param : Calls.find(node, SqlDynamicParam.class, _ -> true)) {
      throw StatementErrors.at(
          param, SqlState.UNDEFINED_PARAMETER, what + " cannot hold a parameter; write the value");
    }
  }

  /**
   * An expression over one row of a table as it is stored; 42P02 for a parameter, 0A000 for a
   * subquery.
   */
  public static SqlNode overOneRow(SqlNode expression, String table, String what) {
    requireNoParameters(expression, what);
    for (SqlCall call : Calls.in(expression)) {
      if (call.isA(SqlKind.QUERY)) {
        throw StatementErrors.unsupported(
            call, what + " cannot hold a subquery", "read columns of the row alone");
      }
    }
    return Calls.unqualified(expression, table);
  }

  /** A definition that changes the catalog. */
  public static Command changed(String tag, List<CatalogChange> changes) {
    return new Command.ChangeCatalog(tag, changes, null);
  }

  /** A definition that finds nothing to do. */
  public static Command skipped(String tag, String notice) {
    return new Command.ChangeCatalog(tag, List.of(), null).skipping(List.of(notice));
  }

  /** A definition without effect, which the client has not asked to skip and so is warned of. */
  public static Command ignored(String tag, String reason) {
    return new Command.ChangeCatalog(tag, List.of(), reason + ", skipping");
  }
}

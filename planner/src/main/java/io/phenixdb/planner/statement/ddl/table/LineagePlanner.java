package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.SetLineage;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans INHERITS and OF: the columns and checks that a table takes from its parents or its type.
 */
public record LineagePlanner(DdlScope scope, TableDraft draft) {

  /** Gives a new table the columns of its parents or of its type. */
  void addColumns(CreateTable statement) {
    for (SqlIdentifier name : statement.lineage(SetLineage.Kind.OF)) {
      TypeDefinition type = composite(name);
      draft.lineage = draft.lineage.withType(type.id());
      if (!statement.columns().isEmpty()
          || !statement.models().isEmpty()
          || !statement.lineage(SetLineage.Kind.INHERIT).isEmpty()) {
        throw StatementErrors.at(
            name, SqlState.WRONG_OBJECT_TYPE, "a typed table has the columns of its type alone");
      }
      for (RowType.Field field : Objects.requireNonNull(type.type().row()).fields()) {
        draft.columns.add(
            new ColumnDefinition(draft.columns.size(), field.name(), field.type(), true)
                .withDomain(field.domainId()));
      }
    }
    for (SqlIdentifier name : statement.lineage(SetLineage.Kind.INHERIT)) {
      for (ColumnDefinition column : addParent(name).visibleColumns()) {
        addColumn(name, inherited(column), statement);
      }
    }
  }

  /** An identity is not inherited, but the sequence of a serial column is shared. */
  private ColumnDefinition inherited(ColumnDefinition column) {
    ColumnDefinition plain =
        column.withIdentity(IdentityKind.NONE, 0).withComment(null).withId(draft.columns.size());
    return plain.withDefault(ColumnChanges.sharedDefault(column, scope.catalog()));
  }

  private void addColumn(SqlNode place, ColumnDefinition column, CreateTable statement) {
    int ordinal = draft.definition().columnOrdinal(column.name());
    if (ordinal < 0) {
      draft.columns.add(column);
      draft.lineage = draft.lineage.withColumn(column.name(), true);
      return;
    }
    ColumnDefinition known = draft.columns.get(ordinal);
    boolean overridden =
        statement.columns().stream()
            .anyMatch(own ->
                CatalogNames.last(own.name).equals(column.name())
                    && own.properties.defaultValue() != null);
    if (!Objects.equals(known.generationSql(), column.generationSql())
        || (!overridden
            && known.defaultSql() != null
            && column.defaultSql() != null
            && !known.defaultSql().equals(column.defaultSql()))) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_TABLE_DEFINITION,
          "column \""
              + column.name()
              + "\" inherits conflicting defaults or generation expressions");
    }
    draft.columns.set(ordinal, merged(place, known, column));
  }

  /**
   * Adds a column that a new table declares, which may be one that it inherits too.
   *
   * @param changes receives the creation of an identity column's sequence
   */
  void declare(io.phenixdb.parser.ddl.ColumnDefinition node, List<CatalogChange> changes) {
    String name = CatalogNames.last(node.name);
    ColumnPlanner columns = new ColumnPlanner(scope);
    if (!draft.lineage.inheritedColumns().contains(name)) {
      columns.append(draft, node, draft.columns.size(), changes);
      return;
    }
    int ordinal = draft.definition().columnOrdinal(name);
    ColumnDefinition inherited = draft.columns.remove(ordinal);
    columns.append(draft, node, inherited.id(), changes);
    ColumnDefinition own = draft.columns.removeLast();
    if (inherited.isGenerated()
        && (own.isGenerated() || own.defaultSql() != null || own.identity() != IdentityKind.NONE)) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_TABLE_DEFINITION,
          "column \"" + name + "\" is generated as it is in the parent table");
    }
    draft.columns.add(ordinal, merged(node, own, inherited));
    draft.lineage = draft.lineage.withColumn(name, false);
  }

  private static ColumnDefinition merged(
      SqlNode place, ColumnDefinition own, ColumnDefinition inherited) {
    requireSameType(place, own, inherited);
    ColumnDefinition column = own.withNullable(own.nullable() && inherited.nullable());
    return own.isGenerated() || own.defaultSql() != null || own.identity() != IdentityKind.NONE
        ? column
        : column.withDefault(inherited.defaultSql()).generatedAs(inherited.generationSql());
  }

  /** Refuses a column that differs in its type from the parent's (42804). */
  public static void requireSameType(
      SqlNode place, ColumnDefinition own, ColumnDefinition inherited) {
    if (!own.type().withCollation(null).equals(inherited.type().withCollation(null))
        || own.domainId() != inherited.domainId()) {
      throw mismatch(
          place,
          "column \""
              + own.name()
              + "\" is "
              + own.type()
              + ", and "
              + inherited.type()
              + " in the parent table");
    }
  }

  /** Refuses a table that declares a check of a parent with another condition (42710). */
  public static void requireSameChecks(DdlScope scope, TableDefinition table) {
    new Inheritance(scope.catalog())
        .parents(table).stream()
            .flatMap(parent -> parent.checks().stream())
            .filter(check -> !check.noInherit())
            .forEach(check -> has(scope, null, table, check));
  }

  /** Gives a new table the checks of its parents. */
  void addChecks(SqlNode place) {
    for (TableDefinition parent : new Inheritance(scope.catalog()).parents(draft.definition())) {
      for (CheckDefinition check : parent.checks()) {
        if (!check.noInherit() && !has(scope, place, draft.definition(), check)) {
          draft.checks.add(check.withNotValid(false));
          draft.lineage = draft.lineage.withCheck(check.name(), true);
        }
      }
    }
  }

  /**
   * Whether a table has a parent's check already; 42710 if it has another constraint of that name.
   * The conditions of a table that is being created are compared later, when their constants are
   * bound.
   */
  public static boolean has(
      DdlScope scope, @Nullable SqlNode place, TableDefinition table, CheckDefinition inherited) {
    CheckDefinition own = table.check(inherited.name());
    if (own == null
        ? new TableDraft(table).isConstraint(inherited.name())
        : own.noInherit()
            || (scope.catalog().table(table.id()) != null
                && !scope.queries().areEquivalent(own.sql(), inherited.sql(), table))) {
      throw StatementErrors.at(
          place,
          SqlState.DUPLICATE_OBJECT,
          "constraint \"%s\" of table %s differs from that of its parent"
              .formatted(inherited.name(), table.name()));
    }
    return own != null;
  }

  private TableDefinition addParent(SqlIdentifier name) {
    TableDefinition parent = scope.names().filledByUsers(name);
    new AccessCheck(scope.context())
        .requireOwner(SecuredObject.of(SecuredObject.Kind.TABLE, parent.id()), parent.name());
    String temporary = scope.context().temporarySchema();
    if (parent.name().schema().equals(temporary) != draft.name.schema().equals(temporary)) {
      throw StatementErrors.unsupported(
          name, "a table and its parents are all temporary or all permanent", null);
    }
    if (draft.lineage.parentIds().contains(parent.id())
        || new Inheritance(scope.catalog())
            .family(draft.definition()).stream().anyMatch(heir -> heir.id() == parent.id())) {
      throw StatementErrors.at(
          name,
          SqlState.DUPLICATE_TABLE,
          "table " + parent.name() + " would be inherited twice, or by itself");
    }
    draft.lineage =
        draft.lineage.withParents(
            Stream.concat(draft.lineage.parentIds().stream(), Stream.of(parent.id())).toList());
    return parent;
  }

  private TypeDefinition composite(SqlIdentifier name) {
    TypeDefinition type = scope.names().findType(name);
    if (type == null || type.isDomain() || type.type().row() == null) {
      throw StatementErrors.at(
          name,
          type == null ? SqlState.UNDEFINED_OBJECT : SqlState.WRONG_OBJECT_TYPE,
          "there is no composite type " + CatalogNames.text(name));
    }
    return type;
  }

  /** Plans an action of ALTER TABLE. */
  public void alter(SetLineage action) {
    switch (action.action()) {
      case INHERIT -> inherit(action.name());
      case NO_INHERIT -> disinherit(action.name());
      case OF -> setType(action.name());
      case NOT_OF -> {
        if (draft.lineage.typeId() == 0) {
          throw StatementErrors.at(
              action, SqlState.WRONG_OBJECT_TYPE, draft.name + " is not a typed table");
        }
        draft.lineage = draft.lineage.withType(0);
      }
    }
  }

  private void inherit(SqlIdentifier name) {
    if (draft.lineage.typeId() != 0) {
      throw StatementErrors.at(name, SqlState.WRONG_OBJECT_TYPE, "a typed table cannot inherit");
    }
    TableDefinition parent = addParent(name);
    TableDefinition table = draft.definition();
    for (ColumnDefinition column : parent.visibleColumns()) {
      int ordinal = table.columnOrdinal(column.name());
      if (ordinal < 0) {
        throw mismatch(name, "table " + table.name() + " lacks column \"" + column.name() + "\"");
      }
      ColumnDefinition own = table.columns().get(ordinal);
      requireSameType(name, own, column);
      if ((own.nullable() && !column.nullable())
          || (column.isGenerated()
              && !Objects.equals(own.generationSql(), column.generationSql()))) {
        throw mismatch(
            name,
            "column \""
                + column.name()
                + "\" must be NOT NULL, or generated, as in the parent table");
      }
    }
    for (CheckDefinition check : parent.checks()) {
      if (!check.noInherit() && !has(scope, name, table, check)) {
        throw mismatch(
            name, "table " + table.name() + " lacks constraint \"" + check.name() + "\"");
      }
    }
  }

  private void disinherit(SqlIdentifier name) {
    long parentId = scope.names().table(name).id();
    if (!draft.lineage.parentIds().contains(parentId)) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_TABLE,
          CatalogNames.text(name) + " is not a parent of " + draft.name);
    }
    draft.lineage =
        draft.lineage.withParents(
            draft.lineage.parentIds().stream().filter(id -> id != parentId).toList());
    Inheritance inheritance = new Inheritance(scope.catalog());
    for (String column : draft.lineage.inheritedColumns()) {
      draft.lineage =
          draft.lineage.withColumn(
              column, !inheritance.givingColumn(draft.definition(), column).isEmpty());
    }
    for (String check : draft.lineage.inheritedChecks()) {
      draft.lineage =
          draft.lineage.withCheck(
              check, !inheritance.givingCheck(draft.definition(), check).isEmpty());
    }
  }

  private void setType(SqlIdentifier name) {
    TypeDefinition type = composite(name);
    if (!draft.lineage.parentIds().isEmpty()) {
      throw StatementErrors.at(name, SqlState.WRONG_OBJECT_TYPE, "a typed table cannot inherit");
    }
    List<RowType.Field> own =
        draft.definition().visibleColumns().stream()
            .map(column -> new RowType.Field(column.name(), column.type(), column.domainId()))
            .toList();
    if (!own.equals(Objects.requireNonNull(type.type().row()).fields())) {
      throw mismatch(
          name, "the columns of " + draft.name + " are not the fields of type " + type.name());
    }
    draft.lineage = draft.lineage.withType(type.id());
  }

  private static DatabaseException mismatch(SqlNode place, String message) {
    return StatementErrors.at(place, SqlState.DATATYPE_MISMATCH, message);
  }
}

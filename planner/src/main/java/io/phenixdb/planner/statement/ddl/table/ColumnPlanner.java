package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.IdentityColumn;
import io.phenixdb.parser.ddl.SequenceOptions;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.KeyTypes;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.scope.VarcharCasts;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** Plans columns: types, defaults and identities. */
public record ColumnPlanner(DdlScope scope) {
  /** The most columns of a table. */
  public static final int MAX_COLUMNS = 1_600;

  /**
   * Appends a column to a draft.
   *
   * @param columnId id of the column, unique in the table's whole life
   * @param changes receives the creation of an identity column's sequence
   */
  public void append(
      TableDraft draft,
      io.phenixdb.parser.ddl.ColumnDefinition node,
      int columnId,
      List<CatalogChange> changes) {
    appendPlain(draft, node, columnId, changes);
    ColumnDefinition column = draft.columns.removeLast();
    draft.columns.add(
        spelled(column, node.type)
            .withCollation(scope.names().collation(node.properties.collation(), column.type())));
  }

  /** The column with what its type, as a statement spells it, tells PostgreSQL's catalog. */
  public ColumnDefinition spelled(ColumnDefinition column, SqlDataTypeSpec type) {
    SqlTypeNameSpec name = type.getTypeNameSpec();
    while (name instanceof SqlCollectionTypeNameSpec array) {
      name = array.getElementTypeName();
    }
    if (column.domainId() == 0
        && name.getTypeName().names.getLast().equalsIgnoreCase(ColumnDefinition.OID)
        && column.type().parts().anyMatch(DataType.BIGINT::equals)) {
      return column.declaredAs(ColumnDefinition.OID, false);
    }
    // TEXT, JSON and the text search types are subclasses.
    if (!(name instanceof SqlBasicTypeNameSpec basic)
        || basic.getClass() != SqlBasicTypeNameSpec.class) {
      return column.declaredAs(null, false);
    }
    String word = basic.getTypeName().getSimple();
    int precision = basic.getPrecision();
    boolean varchar =
        word.equals(SqlTypeName.VARCHAR.name()) && precision == RelDataType.PRECISION_NOT_SPECIFIED;
    boolean microseconds =
        word.startsWith(SqlTypeName.TIME.name()) && precision == DataType.TIMESTAMP.precision();
    return column.declaredAs(varchar ? ColumnDefinition.VARCHAR : null, microseconds);
  }

  private void appendPlain(
      TableDraft draft,
      io.phenixdb.parser.ddl.ColumnDefinition node,
      int columnId,
      List<CatalogChange> changes) {
    String name = CatalogNames.last(node.name);
    requireNewName(draft, node.name, name);
    if (draft.columns.size() == MAX_COLUMNS) {
      throw StatementErrors.at(
          node, SqlState.PROGRAM_LIMIT_EXCEEDED, "a table has at most 1600 columns");
    }
    var properties = node.properties;
    DataType type = scope.storedType(node.type);
    IdentityColumn identity = properties.identity();
    SqlNode defaultValue = properties.defaultValue();
    SqlNode generation = properties.generation();
    long domainId = scope.domainId(node.type);
    if (generation != null) {
      if (identity != null || defaultValue != null) {
        throw StatementErrors.at(
            generation,
            SqlState.SYNTAX_ERROR,
            "column \"" + name + "\" is generated: it can have no default and no identity");
      }
      boolean time = node.rowTime() != null;
      ColumnDefinition column =
          new ColumnDefinition(columnId, name, type, !properties.notNull() && !time)
              .withDomain(domainId);
      draft.columns.add(
          column.generatedAs(
              time
                  ? VersioningPlanner.generation(generation, type)
                  : GenerationPlanner.text(VarcharCasts.marked(generation), draft.name.name())));
      return;
    }
    if (identity == null) {
      String defaultSql = defaultText(defaultValue, type);
      draft.columns.add(
          new ColumnDefinition(columnId, name, type, !properties.notNull())
              .withDefault(defaultSql)
              .withDomain(domainId));
      return;
    }
    if (defaultValue != null) {
      throw StatementErrors.at(
          defaultValue,
          SqlState.SYNTAX_ERROR,
          "column \"" + name + "\" has both a default and an identity; keep one");
    }
    SequenceDefinition sequence =
        identitySequence(draft, node.type, name, type, identity.options());
    changes.add(new CatalogChange.CreateSequence(sequence));
    IdentityKind kind =
        identity.serial()
            ? IdentityKind.SERIAL
            : identity.always() ? IdentityKind.ALWAYS : IdentityKind.BY_DEFAULT;
    draft.columns.add(
        new ColumnDefinition(columnId, name, type, false, null, kind, sequence.id(), null));
  }

  /** An id for a column of an existing table, which none of its columns has ever had. */
  public static int newId(DdlScope scope) {
    return Math.toIntExact(MAX_COLUMNS + scope.newId());
  }

  /** Refuses a column name that the table has (42701) or that is a hidden column's (42602). */
  public static void requireNewName(TableDraft draft, SqlNode place, String name) {
    if (draft.columns.stream().anyMatch(column -> column.name().equals(name))) {
      throw StatementErrors.at(
          place,
          SqlState.DUPLICATE_COLUMN,
          "column \"" + name + "\" of table \"" + draft.name.name() + "\" already exists");
    }
    if (name.startsWith("$")) {
      throw StatementErrors.at(
          place, SqlState.INVALID_NAME, "a column name cannot begin with $: \"" + name + "\"");
    }
  }

  /** The sequence of a column that becomes an identity. */
  public SequenceDefinition identitySequence(
      TableDraft draft, SqlNode place, String name, DataType type, SequenceOptions options) {
    switch (type.kind()) {
      case SMALLINT, INTEGER, BIGINT -> {}
      default ->
          throw StatementErrors.at(
              place,
              SqlState.INVALID_ARGUMENT,
              "identity column \"%s\" has type %s; it must be SMALLINT, INTEGER or BIGINT"
                  .formatted(name, type));
    }
    List<String> named = options.name();
    QualifiedName sequenceName =
        named == null
            ? scope.freeRelation(
                draft.name.schema(), Naming.joined(draft.name.name(), List.of(name), "seq"))
            : scope.names().created(new SqlIdentifier(named, place.getParserPosition()));
    scope.requireFree(place, sequenceName);
    TypeKind kind = type.kind();
    return SequencePlanner.define(place, scope.newId(), sequenceName, options, kind, draft.id);
  }

  /**
   * The canonical text of a default, checked to be an expression without columns that can be
   * assigned to the column's type; null for none.
   */
  public @Nullable String defaultText(@Nullable SqlNode value, DataType type) {
    if (value == null) {
      return null;
    }
    DdlScope.requireNoParameters(value, "a default");
    // Before binding, which may rewrite the tree.
    String text = CanonicalText.of(withoutEnumCast(value, type));
    ResultColumn column = scope.queries().columns(selectOf(value)).getFirst();
    if (!KeyTypes.areAssignable(column.type(), type)) {
      throw StatementErrors.at(
          value,
          SqlState.DATATYPE_MISMATCH,
          "the column is " + type + " but the default is " + column.type(),
          "write a CAST");
    }
    if (value instanceof SqlCharStringLiteral && !type.isCharacter()) {
      var _ = scope.queries().columns(selectOf(Trees.cast(value, type)));
    }
    return text;
  }

  /** The label of {@code 'label'::type}, as pg_dump writes the default of an enum column. */
  private SqlNode withoutEnumCast(SqlNode value, DataType type) {
    return type.enumeration() != null
            && value instanceof SqlCall cast
            && cast.getKind() == SqlKind.CAST
            && cast.operand(0) instanceof SqlCharStringLiteral label
            && cast.operand(1) instanceof SqlDataTypeSpec target
            && scope.domainId(target) == 0
            && scope.queries().type(target).equals(type)
        ? label
        : value;
  }

  /** {@code SELECT expression}. */
  static SqlSelect selectOf(SqlNode expression) {
    SqlParserPos position = expression.getParserPosition();
    return Selects.of(position, new SqlNodeList(List.of(expression), position), null, null);
  }
}

package io.phenixdb.planner.statement.definition;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogDifference;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.Nullable;

/**
 * Writes a text so that it means the same after a change of the catalog. Queries keep the names of
 * their columns and FROM items. A relation gets column aliases where a name would clash with one in
 * USING. Used once.
 *
 * <pre>{@code
 * SELECT t.old FROM main.t   ->   SELECT t.new AS old FROM main.renamed AS t
 * }</pre>
 */
final class RenamedText extends NameWriter {
  private final CatalogDifference difference;
  private final Catalog before;
  private final ConstantTexts constants;
  private final Set<String> joinColumns = new HashSet<>();

  /** The ids of the relations that keep their old column names as aliases. */
  private final Set<Long> aliased = new HashSet<>();

  /** The names in the graph patterns around the current node. Properties keep their names. */
  private Set<String> variables = Set.of();

  RenamedText(ResolvedText source, CatalogDifference difference, ConstantTexts constants) {
    super(source, difference.after());
    this.difference = difference;
    this.before = source.context().catalog();
    this.constants = constants;
    for (SqlCall call : Calls.within(source.tree(), SqlCall.class)) {
      if (call instanceof SqlJoin join && join.getCondition() instanceof SqlNodeList using) {
        joinColumns.addAll(SqlIdentifier.simpleNames(using));
      } else if (call.getKind() == SqlKind.AS
          && call.operandCount() > 2
          && relation(call.operand(0)) instanceof SchemaMember relation) {
        aliased.add(columnOwner(relation));
      }
    }
    for (long id : difference.changed()) {
      if (joinColumns.stream()
          .anyMatch(name ->
              columns(before, id).contains(name)
                  != columns(difference.after(), id).contains(name))) {
        aliased.add(id);
      }
    }
    aliased.removeIf(id -> columns(before, id).equals(columns(difference.after(), id)));
  }

  private static List<String> columns(Catalog catalog, long id) {
    return CatalogDifference.columnsOf(SchemaMember.of(catalog, id));
  }

  private long columnOwner(SchemaMember relation) {
    return Objects.requireNonNullElse(before.partitioned(relation.id()), relation).id();
  }

  /** The relation or function that a FROM item without an alias is named after; else null. */
  private @Nullable SchemaMember relation(SqlNode item) {
    return switch (item) {
      case SqlIdentifier name ->
          names.objects.get(name) instanceof SchemaMember relation ? relation : null;
      case TieredTable tiered -> relation(tiered.table());
      case PastTable past -> relation(past.table());
      case SqlCall call
          when call.isA(Set.of(SqlKind.TABLE_REF, SqlKind.LATERAL, SqlKind.COLLECTION_TABLE)) ->
          relation(call.operand(0));
      case SqlCall call
          when names.calls.get(call.getOperator()) instanceof ResolvedNames.Overload overload ->
          overload.function();
      default -> null;
    };
  }

  @Override
  String constant(String literal, DataType type) {
    DataType current = difference.current(type);
    return current.equals(type) ? literal : constants.converted(literal, type, current);
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    if (names.objects.get(name) != null
        || name.isStar()
        || (!name.isSimple() && variables.contains(name.names.getFirst()))) {
      return super.visit(name);
    }
    List<String> parts = new ArrayList<>(name.names);
    ResolvedNames.Part column = null;
    for (ResolvedNames.Part part : names.parts.getOrDefault(name.getParserPosition(), Set.of())) {
      if (part.index() < parts.size() && parts.get(part.index()).equals(part.column().name())) {
        if (part.ofOwnRow() || !aliased.contains(part.column().objectId())) {
          parts.set(part.index(), difference.nameOf(part.column()));
        }
        column = before.type(part.column().objectId()) == null ? part : column;
      }
    }
    if (column != null && column.index() > 0) {
      requalify(parts.subList(0, column.index()), column);
    } else if (difference.isNewColumn(parts.getFirst())
        && (column == null || !column.alone())
        && names.columns.get(name) instanceof List<List<String>> found
        && found.getFirst().size() > 1) {
      parts.addFirst(found.getFirst().getFirst());
    }
    return parts.equals(name.names) ? name : new SqlIdentifier(parts, name.getParserPosition());
  }

  /** A renamed relation has its old name as an alias, except for the row that the text is about. */
  private void requalify(List<String> qualifier, ResolvedNames.Part column) {
    boolean own = column.ofOwnRow() && source.text().kind() != Kind.TRIGGER;
    SchemaMember old =
        own
            ? source.text().owner(before)
            : qualifier.size() == 1
                ? null
                : source.context().find(qualifier, name -> SchemaMember.relation(before, name));
    if (old != null && !nameOf(old).equals(old.name())) {
      QualifiedName now = nameOf(old);
      qualifier.clear();
      qualifier.addAll(
          own
              ? List.of(now.name())
              : now.name().equals(old.name().name())
                  ? Trees.name(now).names
                  : List.of(old.name().name()));
    }
  }

  @Override
  public SqlNode visit(SqlCall call) {
    Set<String> outer = variables;
    if (call instanceof GraphTable graph) {
      variables = new HashSet<>(outer);
      Calls.within(graph.patterns(), SqlIdentifier.class).stream()
          .filter(SqlIdentifier::isSimple)
          .forEach(name -> variables.add(name.getSimple()));
    }
    SqlNode copy = super.visit(call);
    variables = outer;
    if (call instanceof SqlSelect old && copy instanceof SqlSelect select) {
      for (int i = 0; i < old.getSelectList().size(); i++) {
        SqlNode item = select.getSelectList().get(i);
        if (ItemNames.of(old.getSelectList().get(i)) instanceof String name
            && !name.equals(ItemNames.of(item))) {
          select.getSelectList().set(i, Trees.as(item, name));
        }
      }
      if (old.getFrom() instanceof SqlNode from) {
        select.setFrom(item(from, requireNonNull(select.getFrom())));
      }
    }
    return copy;
  }

  private SqlNode item(SqlNode old, SqlNode copy) {
    if (old instanceof SqlJoin join && copy instanceof SqlJoin now) {
      now.setLeft(item(join.getLeft(), now.getLeft()));
      now.setRight(item(join.getRight(), now.getRight()));
    } else if (old instanceof SqlCall call
        && copy instanceof SqlCall now
        && (call.getKind() == SqlKind.TABLESAMPLE
            || (call.getKind() == SqlKind.AS && call.operand(0) instanceof SqlJoin))) {
      now.setOperand(0, item(call.operand(0), now.operand(0)));
    } else if (relation(SqlUtil.stripAs(old)) instanceof SchemaMember relation) {
      List<String> aliases =
          old instanceof SqlCall as && as.getKind() == SqlKind.AS
              ? SqlIdentifier.simpleNames(as.getOperandList().subList(1, as.operandCount()))
              : List.of(relation.name().name());
      if (aliased.contains(columnOwner(relation))) {
        return Trees.as(
            SqlUtil.stripAs(copy),
            aliases.getFirst(),
            aliases(relation, aliases.subList(1, aliases.size())));
      } else if (old.getKind() != SqlKind.AS
          && !nameOf(relation).name().equals(aliases.getFirst())) {
        return Trees.as(copy, aliases.getFirst());
      }
    }
    return copy;
  }

  /** The aliases of all columns after the change. A partition may have its own order of columns. */
  private List<String> aliases(SchemaMember relation, List<String> written) {
    long id = columnOwner(relation);
    List<String> old =
        before.table(id) instanceof TableDefinition table
            ? table.visibleColumns(relation.id()).stream().map(ColumnDefinition::name).toList()
            : columns(before, id);
    List<String> added = new ArrayList<>(columns(difference.after(), id));
    List<String> list = new ArrayList<>();
    for (int i = 0; i < old.size(); i++) {
      if (added.remove(difference.nameOf(new Reference(id, old.get(i))))) {
        list.add(i < written.size() ? written.get(i) : old.get(i));
      }
    }
    for (String column : added) {
      String name = column;
      for (int number = 1; list.contains(name) || joinColumns.contains(name); number++) {
        name = column + "_" + number;
      }
      list.add(name);
    }
    return list;
  }
}

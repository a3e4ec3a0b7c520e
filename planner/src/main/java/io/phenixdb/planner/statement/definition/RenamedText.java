package io.phenixdb.planner.statement.definition;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.expression.MergedAlias;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.planner.binder.graph.AlgorithmBinder;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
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

  /**
   * The ids of the relations that share their name with another item, and so cannot keep it as an
   * alias.
   */
  private final Set<Long> namesakes = new HashSet<>();

  /** The names in the graph patterns around the current node. Properties keep their names. */
  private Set<String> variables = Set.of();

  private final Set<SqlNode> algorithmArguments =
      Collections.newSetFromMap(new IdentityHashMap<>());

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
      } else if (isAliasedJoin(call)) {
        Calls.within(call, SqlIdentifier.class).stream()
            .flatMap(name -> Stream.ofNullable(relation(name)))
            .map(this::columnOwner)
            .filter(this::hasRenamedColumn)
            .forEach(aliased::add);
      }
    }
    findNamesakes();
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

  private void findNamesakes() {
    Map<String, Set<Long>> byName = new HashMap<>();
    Set<Long> withAlias = new HashSet<>();
    for (SqlNode node : Calls.within(source.tree(), SqlNode.class)) {
      if (relation(SqlUtil.stripAs(node)) instanceof SchemaMember relation
          && ItemNames.of(node) instanceof String name) {
        byName.computeIfAbsent(name, _ -> new HashSet<>()).add(relation.id());
        if (node.getKind() == SqlKind.AS) {
          withAlias.add(relation.id());
        }
      }
    }
    // Only a text that qualifies columns by their schema depends on the difference.
    if (names.parts.values().stream().flatMap(Set::stream).anyMatch(part -> part.index() > 1)) {
      byName.values().stream().filter(ids -> ids.size() > 1).forEach(namesakes::addAll);
      namesakes.removeAll(withAlias);
    }
  }

  private static boolean isAliasedJoin(SqlNode item) {
    return item instanceof SqlCall as
        && as.getOperator() == SqlStdOperatorTable.AS
        && MergedAlias.join(as.operand(0)) instanceof SqlJoin;
  }

  private boolean hasRenamedColumn(long id) {
    return columns(before, id).stream()
        .anyMatch(name -> !difference.nameOf(new Reference(id, name)).equals(name));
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
      case PastTable past -> relation(past.table);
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
    if (!own
        && namesakes.contains(column.column().objectId())
        && SchemaMember.of(before, column.column().objectId()) instanceof SchemaMember namesake
        && qualifier.getLast().equals(namesake.name().name())
        && !nameOf(namesake).equals(namesake.name())) {
      qualifier.clear();
      qualifier.addAll(Trees.name(nameOf(namesake)).names);
      return;
    }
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
      Calls.within(graph.patterns, SqlIdentifier.class).stream()
          .filter(SqlIdentifier::isSimple)
          .forEach(name -> variables.add(name.getSimple()));
    } else if (AlgorithmBinder.namesGraph(call)) {
      algorithmArguments.addAll(call.getOperandList());
    } else if (algorithmArguments.contains(call)
        && AlgorithmBinder.variable(call) instanceof String name) {
      variables = new HashSet<>(outer);
      variables.add(name);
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
    } else if (isAliasedJoin(old) && old instanceof SqlCall as) {
      List<String> aliases = ItemColumn.names(columnsOf(as));
      boolean needed =
          as.operandCount() > 2 || !aliases.equals(ItemColumn.names(columnsOf(as.operand(0))));
      return Trees.as(
          item(as.operand(0), ((SqlCall) copy).operand(0)),
          as.<SqlIdentifier>operand(1).getSimple(),
          needed ? aliases : List.of());
    } else if (old instanceof SqlCall call
        && copy instanceof SqlCall now
        && (call.getKind() == SqlKind.TABLESAMPLE || call.getOperator() == MergedAlias.INSTANCE)) {
      now.setOperand(0, item(call.operand(0), now.operand(0)));
    } else if (relation(SqlUtil.stripAs(old)) instanceof SchemaMember relation) {
      String alias =
          old instanceof SqlCall as && as.getKind() == SqlKind.AS
              ? as.<SqlIdentifier>operand(1).getSimple()
              : relation.name().name();
      if (aliased.contains(columnOwner(relation))) {
        return Trees.as(SqlUtil.stripAs(copy), alias, ItemColumn.names(columnsOf(old)));
      } else if (old.getKind() != SqlKind.AS
          && !namesakes.contains(relation.id())
          && !nameOf(relation).name().equals(alias)) {
        return Trees.as(copy, alias);
      }
    }
    return copy;
  }

  /** The columns of an item of the old text, with the names that they have in the new one. */
  private List<ItemColumn> columnsOf(SqlNode item) {
    if (MergedAlias.join(item) instanceof SqlJoin join) {
      return ItemColumn.joined(
          columnsOf(join.getLeft()),
          columnsOf(join.getRight()),
          join.isNatural()
              ? names.commonColumns(join)
              : join.getCondition() instanceof SqlNodeList using
                  ? SqlIdentifier.simpleNames(using)
                  : List.of());
    }
    if (item.getKind() == SqlKind.TABLESAMPLE) {
      return columnsOf(((SqlCall) item).operand(0));
    }
    List<String> written =
        item instanceof SqlCall as && as.getKind() == SqlKind.AS
            ? SqlIdentifier.simpleNames(as.getOperandList().subList(2, as.operandCount()))
            : List.of();
    if (isAliasedJoin(item)) {
      return ItemColumn.aliased(columnsOf(SqlUtil.stripAs(item)), written, joinColumns);
    }
    return relation(SqlUtil.stripAs(item)) instanceof SchemaMember relation
            && !columns(before, columnOwner(relation))
                .equals(columns(difference.after(), columnOwner(relation)))
        ? ItemColumn.aliased(changedColumns(relation), written, joinColumns)
        : ItemColumn.kept(names.columnsOf(item));
  }

  /** A partition may have its own order of columns. */
  private List<ItemColumn> changedColumns(SchemaMember relation) {
    long id = columnOwner(relation);
    List<String> old =
        before.table(id) instanceof TableDefinition table
            ? table.visibleColumns(relation.id()).stream().map(ColumnDefinition::name).toList()
            : columns(before, id);
    List<String> added = new ArrayList<>(columns(difference.after(), id));
    List<ItemColumn> all = new ArrayList<>();
    for (String name : old) {
      all.add(
          new ItemColumn(
              name,
              added.remove(difference.nameOf(new Reference(id, name)))
                  ? ItemColumn.Change.KEPT
                  : ItemColumn.Change.DROPPED));
    }
    added.forEach(name -> all.add(new ItemColumn(name, ItemColumn.Change.ADDED)));
    return all;
  }
}

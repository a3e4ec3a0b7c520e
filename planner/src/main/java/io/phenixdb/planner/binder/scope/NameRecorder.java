package io.phenixdb.planner.binder.scope;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.column.type.DataType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** Notes what names mean in their scopes while a query is bound. Confined to one statement. */
public final class NameRecorder {
  private final Supplier<PlanningContext> context;

  /** The columns that FROM reads from relations, by their ids in the statement. */
  private final Map<Integer, Reference> stored = new HashMap<>();

  private final Set<Integer> ownRow = new HashSet<>();

  private final Map<Merged, List<DataType>> merged = new HashMap<>();

  /** Identifies a column also where an outer join has made it nullable. */
  private record Merged(String name, ImmutableBitSet ids) {
    static Merged of(Column column) {
      return new Merged(column.name(), RelOptUtil.InputFinder.bits(column.value()));
    }
  }

  /** It does nothing unless the current context has a recorder. */
  public NameRecorder(Supplier<PlanningContext> context) {
    this.context = context;
  }

  /** Notes the columns of a relation in FROM. Those of a partition are its table's. */
  public void noteTable(SqlIdentifier name, List<Column> columns) {
    context
        .get()
        .note(resolved -> {
          Catalog catalog = context.get().catalog();
          for (Column column : columns) {
            if (column.origin() instanceof Origin origin
                && column.value() instanceof RexInputRef id
                && SchemaMember.relation(
                        catalog, new QualifiedName(origin.schema(), origin.table()))
                    instanceof SchemaMember relation) {
              long owner =
                  Objects.requireNonNullElse(catalog.partitioned(relation.id()), relation).id();
              resolved.use(Reference.to(owner));
              stored.put(id.getIndex(), new Reference(owner, origin.column()));
              if (name.getParserPosition() == ResolvedNames.OWN_ROW) {
                ownRow.add(id.getIndex());
              }
            }
          }
        });
  }

  /** Notes the column that a part of a name stands for. */
  public void noteColumn(SqlNode name, int part, Column column, Namespace innermost) {
    context
        .get()
        .note(resolved -> {
          if (column.value() instanceof RexInputRef id
              && stored.get(id.getIndex()) instanceof Reference used) {
            resolved.use(
                name,
                new ResolvedNames.Part(
                    part,
                    used,
                    ownRow.contains(id.getIndex()),
                    innermost.sources().size() == 1 && innermost.columns().contains(column)));
          }
        });
  }

  /** Notes that a definition depends on columns which it need not name. */
  public void noteUse(List<Column> columns) {
    for (Column column : columns) {
      if (!column.isHidden()
          && column.value() instanceof RexInputRef id
          && stored.get(id.getIndex()) instanceof Reference used) {
        context.get().note(resolved -> resolved.use(used));
      }
    }
  }

  /** Notes the field of a row type that a part of a name stands for. */
  public void noteField(SqlIdentifier name, int part, DataType row) {
    if (row.definedId() != 0) {
      context
          .get()
          .note(resolved ->
              resolved.use(
                  name,
                  new ResolvedNames.Part(
                      part, new Reference(row.definedId(), name.names.get(part)), false, true)));
    }
  }

  /** Notes the relation of a {@code regclass} literal. */
  public void noteRelation(String text, SqlNode literal) {
    PlanningContext now = context.get();
    now.note(_ -> {
      List<String> parts = Identifiers.folded(text);
      if (parts.size() == 1 || parts.size() == 2) {
        var _ =
            new CatalogNames(now)
                .find(
                    new SqlIdentifier(parts, literal.getParserPosition()),
                    name -> SchemaMember.relation(now.catalog(), name));
      }
    });
  }

  /** Notes the columns that an unqualified name or a star stands for. */
  public void noteColumns(SqlNode name, List<Column> columns, Scope scope) {
    context
        .get()
        .note(resolved -> {
          columns.forEach(column -> noteColumn(name, 0, column, scope.names()));
          List<List<String>> names =
              columns.stream().flatMap(column -> Stream.ofNullable(nameOf(column, scope))).toList();
          resolved.columns.put(name, names.size() == columns.size() ? names : null);
          if (columns.size() == 1) {
            resolved.merged.put(name, merged.get(Merged.of(columns.getFirst())));
          }
        });
  }

  /** Notes the column that USING or NATURAL makes of one of each side. */
  public void noteMerge(Column column, List<Column> sides) {
    context
        .get()
        .note(_ ->
            merged.put(
                Merged.of(column),
                sides.stream().flatMap(side -> typesIn(side).stream()).toList()));
  }

  private List<DataType> typesIn(Column side) {
    return merged.getOrDefault(
        Merged.of(side), List.of(TypeMapping.dataType(side.value().getType())));
  }

  /** Notes the names that an item of FROM defines. */
  public void noteItem(SqlNode item, Namespace names) {
    context
        .get()
        .note(resolved ->
            resolved.items.put(
                item,
                new ResolvedNames.Item(
                    names.columns().stream()
                        .filter(column -> !column.isHidden())
                        .map(Column::name)
                        .toList(),
                    names.sources().size() == 1 && names.sources().getFirst().scalar())));
  }

  /** A column's name with the alias of its item, or else alone; null if neither finds it. */
  private static @Nullable List<String> nameOf(Column column, Scope innermost) {
    for (Scope scope = innermost; scope != null; scope = scope.parent()) {
      for (Source source : scope.names().sources()) {
        if (!source.alias().isEmpty()
            && isOnlyOfItsName(column, source.columns())
            && isOnlyOfItsAlias(source, innermost)) {
          return List.of(source.alias(), column.name());
        }
      }
      if (scope.names().columns().stream().anyMatch(each -> each.name().equals(column.name()))) {
        return isOnlyOfItsName(column, scope.names().columns()) ? List.of(column.name()) : null;
      }
    }
    return null;
  }

  private static boolean isOnlyOfItsName(Column column, List<Column> columns) {
    return columns.stream()
        .filter(each -> each.name().equals(column.name()))
        .toList()
        .equals(List.of(column));
  }

  private static boolean isOnlyOfItsAlias(Source source, Scope innermost) {
    for (Scope scope = innermost; scope != null; scope = scope.parent()) {
      List<Source> named =
          scope.names().sources().stream()
              .filter(each -> each.alias().equals(source.alias()))
              .toList();
      if (!named.isEmpty()) {
        return named.equals(List.of(source));
      }
    }
    return false;
  }
}

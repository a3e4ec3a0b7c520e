package io.phenixdb.planner.bind.scope;

import io.phenixdb.planner.query.ResolvedNames;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Notes what names mean in their scopes while a query is bound. Confined to one statement. */
public record NameRecorder(ResolvedNames resolved) {
  /** Notes the columns that an unqualified name or a star stands for. */
  public void noteColumns(SqlIdentifier name, List<Column> columns, Scope scope) {
    List<List<String>> names = new ArrayList<>();
    for (Column column : columns) {
      if (nameOf(column, scope) instanceof List<String> parts) {
        names.add(parts);
      }
    }
    resolved.addColumns(name, names.size() == columns.size() ? names : null);
  }

  /** Notes the names that an item of FROM defines. */
  public void noteItem(SqlNode item, Namespace names) {
    resolved.addItem(
        item,
        new ResolvedNames.Item(
            names.columns().stream()
                .filter(column -> !column.isHidden())
                .map(Column::name)
                .toList(),
            names.sources().size() == 1 && names.sources().getFirst().scalar()));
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

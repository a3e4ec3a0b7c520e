package io.phenixdb.planner.printer.dump;

import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Orders views and materialized views so that each comes after those that it reads. Used once. */
public final class DumpOrder {
  private final Catalog catalog;
  private final List<SchemaMember> views;
  private final Set<Long> visited = new HashSet<>();
  private final List<QualifiedName> ordered = new ArrayList<>();

  private DumpOrder(Catalog catalog) {
    this.catalog = catalog;
    this.views =
        Stream.<SchemaMember>concat(
                catalog.views().values().stream(), catalog.tables().values().stream())
            .filter(each -> query(each) != null)
            .sorted(Comparator.comparing(SchemaMember::name))
            .toList();
  }

  /** The names of all permanent ones but partitions. */
  static List<QualifiedName> ofGraphsAndViews(Catalog catalog) {
    DumpOrder order = new DumpOrder(catalog);
    catalog.graphs().values().stream()
        .filter(graph -> DumpScript.isPermanent(graph.name().schema()))
        .forEach(order::visit);
    order.views.forEach(order::visit);
    return order.ordered;
  }

  /**
   * What a text uses. A database of an earlier release that is open read-only tells only the
   * relations of views.
   */
  public static List<Reference> references(StoredText text, Catalog catalog) {
    if (catalog.binding(text.ownerId(), text.sql()) instanceof Binding binding) {
      return binding.references();
    }
    return text.kind().isView()
        ? PostgresText.relations(text.sql()).stream()
            .sorted()
            .flatMap(name -> Stream.ofNullable(Reference.of(SchemaMember.relation(catalog, name))))
            .toList()
        : List.of();
  }

  private @Nullable StoredText query(SchemaMember object) {
    return StoredTexts.of(catalog, object.id()).stream()
        .filter(text -> text.kind().isView() && DumpScript.isPermanent(object.name().schema()))
        .findFirst()
        .orElse(null);
  }

  private void visit(SchemaMember object) {
    if (!visited.add(object.id())) {
      return;
    }
    if (object instanceof FunctionDefinition function) {
      // Each word in a body may be a name.
      Stream.concat(views.stream(), catalog.functions().stream())
          .filter(each -> FunctionBodies.mentions(function.body(), each.name().name()))
          .forEach(this::visit);
    } else if (object instanceof PropertyGraphDefinition graph) {
      graph.elementTables().forEach(table -> visit(GraphColumns.relation(catalog, table)));
      ordered.add(graph.name());
    } else if (query(object) instanceof StoredText text) {
      references(text, catalog).stream()
          .flatMap(each -> Stream.ofNullable(SchemaMember.of(catalog, each.objectId())))
          .sorted(Comparator.comparing(SchemaMember::name))
          .forEach(this::visit);
      if (catalog.binding(text.ownerId(), text.sql()) == null) {
        catalog.functions().stream()
            .filter(each -> FunctionBodies.mentions(text.sql(), each.name().name()))
            .forEach(this::visit);
      }
      ordered.add(object.name());
    }
  }
}

package io.phenixdb.planner.migration;

import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Keeps the stored catalog in the terms of release 0.5.0 while a cluster still has nodes of it.
 * Upgraded nodes then plan with migrations that are applied in memory, so the changes that they
 * make contain translated texts. Thread-safe once the migrations are planned.
 */
final class MixedCluster {
  /** Marks a text that this release has written, and that needs no translation. */
  static final Reference CURRENT = Reference.toBuiltIn("$current");

  /** With these marks and the PostgreSQL dialect, release 0.5.0 gives a text today's meaning. */
  static final Reference OWN_FORMS = Reference.toBuiltIn("$own_forms");

  static final Reference ONLY = Reference.toBuiltIn("$only");

  static final List<Reference> MARKS = List.of(CURRENT, OWN_FORMS, ONLY);

  private final Catalog stored;

  /** The stored texts, by their owners and their translations. */
  private final Map<Translated, String> originals = new HashMap<>();

  private record Translated(long ownerId, String sql) {}

  MixedCluster(Catalog stored) {
    this.stored = stored;
  }

  void translated(StoredText original, String sql) {
    originals.put(new Translated(original.ownerId(), sql), original.sql());
  }

  /** A change with the stored texts in place of their translations, and with marked bindings. */
  CatalogChange storable(CatalogChange change) {
    if (change instanceof CatalogChange.Bind(List<Binding> bindings)) {
      return new CatalogChange.Bind(bindings.stream().flatMap(this::storable).toList());
    }
    if (change instanceof CatalogChange.PutFunction(FunctionDefinition function)
        && !function.traits().standardBody()) {
      return new CatalogChange.PutFunction(
          function.withBody(original(function.id(), function.body())));
    }
    CatalogChange restored =
        new StoredTexts(text -> original(text.ownerId(), text.sql())).in(change);
    if (restored instanceof CatalogChange.AlterTable(TableDefinition table)
        && table.continuous() != null
        && !restored.equals(change)
        && stored.table(table.id()) instanceof TableDefinition old) {
      // The parts of a continuous aggregate are derived from its text.
      return new CatalogChange.AlterTable(
          withParts(table, Objects.requireNonNull(old.continuous()).additive()));
    }
    return restored;
  }

  static TableDefinition withParts(
      TableDefinition view, List<ContinuousAggregate.AdditiveColumn> parts) {
    TableDraft draft = new TableDraft(view);
    draft.continuous = Objects.requireNonNull(view.continuous()).withAdditive(parts);
    return draft.definition();
  }

  private String original(long ownerId, String sql) {
    return originals.getOrDefault(new Translated(ownerId, sql), sql);
  }

  /** A stored text keeps the binding that it has. */
  private Stream<Binding> storable(Binding binding) {
    return originals.containsKey(new Translated(binding.ownerId(), binding.sql()))
        ? Stream.empty()
        : Stream.of(binding.marked(MARKS));
  }
}

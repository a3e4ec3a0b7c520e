package io.phenixdb.planner.migration;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PendingMigrations.Check;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Migration 2: binds every stored text again, and spells out in it what an earlier release meant.
 * An object is translated after the objects that it uses, whose types it depends on. Used once.
 */
final class DefinitionMigration {
  private final Upgrade upgrade;
  private final Set<Long> visited = new HashSet<>();

  /** For each function that a stored definition calls, the oldest semantics of its callers. */
  private final Map<Long, Semantics> callers = new HashMap<>();

  DefinitionMigration(Upgrade upgrade) {
    this.upgrade = upgrade;
  }

  private Catalog catalog() {
    return upgrade.catalog();
  }

  void run() {
    List<Long> owners = StoredTexts.owners(catalog());
    for (long id : owners) {
      for (StoredText text : StoredTexts.of(catalog(), id)) {
        Binding binding = catalog().binding(id, text.sql());
        if (binding == null || !binding.uses(MixedCluster.CURRENT)) {
          noteCalls(text, Semantics.of(text, binding, catalog()));
        }
      }
    }
    owners.forEach(this::migrate);
    reportBuiltInNames();
  }

  /** Such a name meant the user's object. Stored definitions keep that, but other texts do not. */
  private void reportBuiltInNames() {
    Stream.concat(
            Stream.of(catalog().types(), catalog().tables(), catalog().views())
                .flatMap(objects -> objects.entrySet().stream())
                .filter(object -> PlanningContext.hasBuiltInName(object.getValue()))
                .map(Map.Entry::getKey),
            catalog().functions().stream()
                .map(FunctionDefinition::name)
                .filter(name -> BuiltInNames.contains(name.name())))
        .forEach(name -> upgrade.warnings.add(name + " has the name of a built-in object"));
  }

  /** A body that is a string had the semantics of the text that called it. */
  private void noteCalls(StoredText text, Semantics semantics) {
    for (Reference used : upgrade.scope().definitions().references(text)) {
      if (catalog().function(used.objectId()) instanceof FunctionDefinition function) {
        // An immutable function had common forms in all definitions of a table.
        Semantics inside =
            semantics == Semantics.STANDARD || semantics == Semantics.POSTGRESQL
                ? semantics
                : function.traits().volatility() == FunctionDefinition.Volatility.IMMUTABLE
                    ? Semantics.COMMON_FORMS
                    : Semantics.IN_TABLE;
        Semantics known = callers.get(function.id());
        if (known == null || !known.includes(inside)) {
          callers.put(function.id(), inside);
          noteCalls(body(function), inside);
        }
      }
    }
  }

  private static StoredText body(FunctionDefinition function) {
    return new StoredText(Kind.BODY, function.id(), 0, "", function.body());
  }

  private void migrate(long ownerId) {
    if (!visited.add(ownerId)) {
      return;
    }
    if (catalog().graph(ownerId) instanceof PropertyGraphDefinition graph) {
      graph.tableIds().forEach(this::migrate);
    }
    StoredTexts.of(catalog(), ownerId).stream()
        .flatMap(text -> upgrade.scope().definitions().references(text).stream())
        .map(Reference::objectId)
        .filter(id -> id > 0)
        .toList()
        .forEach(this::migrate);
    Map<StoredText, String> texts = new HashMap<>();
    List<Binding> bindings = new ArrayList<>();
    for (StoredText text : StoredTexts.of(catalog(), ownerId)) {
      Translation.Result result = translate(text);
      texts.put(text, result.sql());
      Stream.ofNullable(result.binding()).forEach(bindings::add);
    }
    StoredTexts rewriting = new StoredTexts(text -> texts.getOrDefault(text, text.sql()));
    List<CatalogChange> changes = new ArrayList<>();
    for (CatalogChange same : StoredTexts.definitions(catalog(), ownerId)) {
      Stream.of(rewriting.in(same)).filter(each -> !each.equals(same)).forEach(changes::add);
    }
    if (!bindings.isEmpty()) {
      changes.add(new CatalogChange.Bind(bindings));
    }
    TableDefinition before = catalog().table(ownerId);
    upgrade.apply(changes);
    if (before != null && before.continuous() != null) {
      deriveParts(before);
    } else if (catalog().function(ownerId) instanceof FunctionDefinition function
        && !function.traits().standardBody()
        && function.traits().aggregate() == null) {
      migrateString(function);
    }
  }

  private Translation.Result translate(StoredText text) {
    Binding binding = catalog().binding(text.ownerId(), text.sql());
    Semantics semantics = Semantics.of(text, binding, catalog());
    if (semantics == Semantics.POSTGRESQL
        && callers.get(text.ownerId()) == Semantics.COMMON_FORMS) {
      semantics = Semantics.COMMON_FORMS;
    }
    Translation.Result result =
        new Translation(upgrade.scope().definitions(), text, binding, semantics).result();
    String title = text.title(catalog());
    result.doubts().forEach(doubt -> upgrade.warnings.add(title + " " + doubt));
    boolean changed = !result.sql().equals(text.sql());
    if (changed) {
      upgrade.mixedCluster.translated(text, result.sql());
      upgrade.notes.add(title + ": " + text.sql() + " becomes " + result.sql());
    }
    if (changed && text.kind() == Kind.INDEX) {
      upgrade.warnings.add(title + " serves only queries that have its new text " + result.sql());
    }
    if (result.binding() instanceof Binding now
        && catalog().table(text.ownerId()) instanceof TableDefinition table
        && (changed
            || !result.doubts().isEmpty()
            || now.references().stream().anyMatch(this::isFunction))
        && mismatch(text.with(result.sql()), table) instanceof String condition) {
      upgrade.checks.add(new Check(title, CanonicalText.of(Trees.name(table.name())), condition));
    }
    return result;
  }

  private boolean isFunction(Reference reference) {
    return catalog().function(reference.objectId()) != null;
  }

  /** The condition for rows that contradict a text; null if no row stores anything about it. */
  private @Nullable String mismatch(StoredText text, TableDefinition table) {
    return switch (text.kind()) {
      case GENERATED, INDEX -> {
        ColumnDefinition column = table.columns().get(table.columnOrdinal(text.part()));
        // Texts show the scale and the padding, and exist for types without equality.
        yield "standard_text(CAST(%s AS %s)) IS DISTINCT FROM standard_text(%s)"
            .formatted(
                column.isIndexCondition() ? "NULLIF(" + text.sql() + ", FALSE)" : text.sql(),
                column.type(),
                Identifiers.text(column.name()));
      }
      case CHECK ->
          table.checks().stream()
                  .anyMatch(each -> each.name().equals(text.part()) && !each.notValid())
              ? "NOT (" + text.sql() + ")"
              : null;
      default -> null;
    };
  }

  /** Release 0.5.0 kept sums as REAL, and missed a zone that was no bare literal. */
  private void deriveParts(TableDefinition before) {
    TableDefinition view = Objects.requireNonNull(catalog().table(before.id()));
    DdlScope scope = upgrade.scope().in(upgrade.scope().context().insideQuery(view));
    TableDefinition derived;
    try {
      derived = ContinuousAggregatePlanner.withNewParts(view, scope);
    } catch (RuntimeException e) {
      upgrade.warnings.add(
          "materialized view %s must be created again (%s)"
              .formatted(view.name(), Definitions.fault(e).getMessage()));
      derived = MixedCluster.withParts(view, List.of());
    }
    if (!derived.equals(view)) {
      upgrade.apply(List.of(new CatalogChange.AlterTable(derived)));
    }
  }

  /**
   * A string body had no semantics of its own. It is translated if it is one query and a stored
   * definition relies on it; otherwise it is reported, unless all semantics agree on it.
   */
  private void migrateString(FunctionDefinition function) {
    StoredText body = body(function);
    Semantics semantics = callers.getOrDefault(function.id(), Semantics.POSTGRESQL);
    boolean reliedOn = semantics != Semantics.POSTGRESQL;
    Translation.Result result =
        function.language() == FunctionDefinition.Language.SQL
            ? new Translation(
                    upgrade.scope().definitions(),
                    body,
                    null,
                    reliedOn ? semantics : Semantics.STANDARD)
                .result()
            : null;
    boolean certain = result != null && result.binding() != null && result.doubts().isEmpty();
    if (result != null && certain && result.sql().equals(body.sql())) {
      return;
    }
    String title = body.title(catalog());
    if (result != null && certain && reliedOn) {
      upgrade.mixedCluster.translated(body, result.sql());
      upgrade.notes.add(title + ": " + body.sql().strip() + " becomes " + result.sql());
      upgrade.apply(List.of(new CatalogChange.PutFunction(function.withBody(result.sql()))));
    } else {
      upgrade.warnings.add(
          title
              + " has a body that is not translated, and runs with PostgreSQL's semantics"
              + (reliedOn ? "; stored definitions call it" : ""));
    }
  }
}

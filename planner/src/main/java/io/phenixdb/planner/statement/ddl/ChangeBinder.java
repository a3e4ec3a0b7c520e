package io.phenixdb.planner.statement.ddl;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.registered.StoredCalls;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.statement.ddl.table.LineagePlanner;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.statement.definition.ResolvedText;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogDifference;
import io.phenixdb.storage.catalog.DependencyGraph;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Completes the catalog changes of an authorized command. Used once.
 *
 * <ol>
 *   <li>New texts are bound in the session and made explicit.
 *   <li>The dependents of changed objects are bound in the old catalog and written with the new
 *       names.
 *   <li>They are bound again in the new catalog. If one fails, the command is refused with 2BP01.
 * </ol>
 */
public final class ChangeBinder {
  private final DdlScope scope;
  private final Catalog before;
  private final Definitions definitions;
  private final ConstantTexts constants;
  private final Map<StoredText, Binding> bindings = new LinkedHashMap<>();
  private final Map<StoredText, ResolvedText> followers = new LinkedHashMap<>();
  private final StoredTexts rewriting =
      new StoredTexts(
          text -> bindings.get(text) instanceof Binding binding ? binding.sql() : text.sql());

  /** For the catalog that a command is about to change. */
  public ChangeBinder(DdlScope scope, ConstantTexts constants) {
    this.scope = scope;
    this.before = scope.catalog();
    this.definitions = scope.definitions();
    this.constants = constants;
  }

  /**
   * The command with its texts as they are stored, their bindings, and the changes of dependents.
   */
  public Command bind(Command command) {
    return switch (command) {
      case Command.ChangeCatalog change -> change.with(completed(change.changes()));
      case Command.CreateTableAs create ->
          new Command.CreateTableAs(
              completed(create.changes()), create.insert(), create.parameters());
      case Command.ChangeAndFill fill -> {
        List<CatalogChange> all = completed(joined(fill.changes(), fill.after()));
        int first = fill.changes().size();
        // The rows are filled and checked under the new bindings already.
        yield new Command.ChangeAndFill(
            joined(all.subList(0, first), bindChange()),
            fill.fills(),
            all.subList(first, all.size()),
            fill.constants());
      }
      default -> command;
    };
  }

  private static List<CatalogChange> joined(List<CatalogChange> first, List<CatalogChange> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private List<CatalogChange> bindChange() {
    List<Binding> all =
        bindings.entrySet().stream()
            .filter(each ->
                !followers.containsKey(each.getKey())
                    || !each.getValue()
                        .equals(before.binding(each.getKey().ownerId(), each.getKey().sql())))
            .map(Map.Entry::getValue)
            .distinct()
            .toList();
    return all.isEmpty() ? List.of() : List.of(new CatalogChange.Bind(all));
  }

  private List<CatalogChange> completed(List<CatalogChange> changes) {
    Set<Long> owners = new TreeSet<>();
    changes.forEach(change -> owners.addAll(StoredTexts.owners(change, before)));
    if (owners.isEmpty()
        && changes.stream()
            .allMatch(change -> DependencyGraph.replacedBy(change, before) == null)) {
      return changes;
    }
    CatalogDifference difference = new CatalogDifference(before, changes);
    Set<StoredText> affected = affected(difference);
    affected.forEach(text -> owners.add(text.ownerId()));
    for (long ownerId : owners) {
      Map<String, List<StoredText>> known =
          StoredTexts.of(before, ownerId).stream().collect(Collectors.groupingBy(StoredText::sql));
      for (StoredText text : StoredTexts.of(difference.after(), ownerId)) {
        StoredText old =
            known.getOrDefault(text.sql(), List.of()).stream()
                .filter(each ->
                    each.kind() == text.kind()
                        && (each.partId() == text.partId() || each.part().equals(text.part())))
                .findFirst()
                .orElse(null);
        if (old != null && affected.contains(old)) {
          follow(old, text, difference);
        } else if (old != null && before.binding(ownerId, old.sql()) instanceof Binding kept) {
          // A renamed policy is dropped and created again.
          if (text.kind() == Kind.POLICY
              && changes.getFirst() instanceof CatalogChange.DropPolicy) {
            bindings.put(text, kept);
          }
        } else if (old == null || before.function(ownerId) != null) {
          bindNew(text, difference);
        }
      }
    }
    if (bindings.isEmpty() && difference.changed().isEmpty()) {
      return changes;
    }
    List<CatalogChange> all = withTexts(changes);
    for (CatalogChange change : all) {
      if (change instanceof CatalogChange.CreateTable create && create.table().lineage() != null) {
        LineagePlanner.requireSameChecks(
            scope.in(scope.context().unrestrictedIn(before.after(all))), create.table());
      }
    }
    if (!difference.changed().isEmpty()) {
      all = withDerived(all);
      verify(all);
    }
    return joined(all, bindChange());
  }

  /** The texts of the old catalog whose spelling or types may change. */
  private Set<StoredText> affected(CatalogDifference difference) {
    Set<Long> ids = new TreeSet<>(difference.changed());
    for (long id : difference.retyped()) {
      ids.addAll(definitions.withViews(id));
      before.tablesUsing(id).forEach(table -> ids.addAll(definitions.withViews(table.id())));
      before.typesUsing(id).forEach(type -> ids.add(type.id()));
    }
    Set<StoredText> texts = new HashSet<>();
    for (long id : ids) {
      texts.addAll(definitions.dependents(Reference.to(id)));
      // A default names no column.
      StoredTexts.of(before, id).stream()
          .filter(text -> text.kind() != Kind.DEFAULT || !difference.retyped().isEmpty())
          .forEach(texts::add);
    }
    texts.removeIf(text -> isUntouched(text, difference));
    return texts;
  }

  /** Whether a text is over the row of the one table that changes, and names nothing that does. */
  private boolean isUntouched(StoredText text, CatalogDifference difference) {
    return (text.kind() == Kind.CHECK || text.kind() == Kind.GENERATED || text.kind() == Kind.INDEX)
        && before.binding(text.ownerId(), text.sql()) != null
        && difference.changesOnlyNamesOutsideOf(text.ownerId(), text.sql());
  }

  private void bindNew(StoredText text, CatalogDifference difference) {
    Definitions then = definitions.in(difference.after());
    Binding model = model(text, difference);
    try {
      ResolvedText written = model == null ? then.resolveNew(text) : then.resolve(text, model);
      bindings.put(text, then.explicit(written, constants).binding());
    } catch (RuntimeException e) {
      // A function may name objects that come later, and a default fails when a row needs it.
      DatabaseException fault = Definitions.fault(e);
      if (difference.after().function(text.ownerId()) == null
          && text.kind() != Kind.DEFAULT
          && text.kind() != Kind.DOMAIN_DEFAULT) {
        throw fault;
      }
    }
  }

  /**
   * The binding of the text that a new one is a copy of: by LIKE, inheritance or ATTACH PARTITION.
   * The index of a partition copies the partition keys.
   */
  private @Nullable Binding model(StoredText text, CatalogDifference difference) {
    if (text.kind() == Kind.INDEX
        && text.owner(difference.after()) instanceof TableDefinition table
        && table.partitioning() != null
        && new PartitionConditions(table).isOverExpressions(text.sql())) {
      return new PartitionConditions(table).binding(before);
    }
    Stream<Long> sources =
        switch (text.owner(difference.after())) {
          case TableDefinition table ->
              Stream.concat(Lineage.of(table).parentIds().stream(), difference.changed().stream());
          case TypeDefinition domain -> Stream.of(domain.baseId());
          default -> Stream.empty();
        };
    return difference.after().binding(text.ownerId(), text.sql()) instanceof Binding given
        ? given
        : sources
            .flatMap(id -> Stream.ofNullable(before.binding(id, text.sql())))
            .findFirst()
            .orElse(null);
  }

  /** A text of the old catalog in its explicit form; null for one that is invalid already. */
  private @Nullable ResolvedText stored(StoredText text) {
    Binding binding = before.binding(text.ownerId(), text.sql());
    try {
      ResolvedText resolved = definitions.resolve(text, binding);
      return binding == null ? definitions.explicit(resolved, ConstantTexts.UNCHANGED) : resolved;
    } catch (RuntimeException e) {
      var _ = Definitions.fault(e);
      return null;
    }
  }

  private void follow(StoredText old, StoredText text, CatalogDifference difference) {
    if (!(stored(old) instanceof ResolvedText resolved)) {
      refuseIfFunctionIsMissing(old, difference);
      return;
    }
    String sql = Definitions.renamed(resolved, difference, constants);
    for (long typeId : resolved.names().enumsAsText) {
      if (difference.lostLabels(typeId).stream()
          .anyMatch(
              label -> text.kind().isMaterialized() || sql.contains(ObjectText.literal(label)))) {
        throw refusal(old, "uses the labels of the enumeration as text");
      }
    }
    bindings.put(text, resolved.binding().of(text.ownerId(), sql));
    followers.put(text, resolved);
  }

  /**
   * A text whose Java function is missing cannot be rewritten, and would have another meaning when
   * the function is back.
   */
  private void refuseIfFunctionIsMissing(StoredText text, CatalogDifference difference) {
    if (before.binding(text.ownerId(), text.sql()) instanceof Binding binding
        && binding.references().stream().anyMatch(difference::affects)) {
      try {
        var _ = definitions.resolve(text, binding);
      } catch (RuntimeException e) {
        DatabaseException fault = Definitions.fault(e);
        if (StoredCalls.isMissingFunction(fault)) {
          throw refusal(text, "cannot follow it, because " + fault.getMessage());
        }
      }
    }
  }

  /** Some changes with the new texts, followed by those of the other owners of such texts. */
  private List<CatalogChange> withTexts(List<CatalogChange> changes) {
    List<Long> owners =
        bindings.entrySet().stream()
            .filter(each -> !each.getKey().sql().equals(each.getValue().sql()))
            .map(each -> each.getKey().ownerId())
            .distinct()
            .toList();
    if (owners.isEmpty()) {
      return changes;
    }
    List<CatalogChange> all = new ArrayList<>(changes.stream().map(rewriting::in).toList());
    Catalog after = before.after(all);
    for (CatalogChange same :
        owners.stream()
            .flatMap(id -> StoredTexts.definitions(after, id).stream())
            .distinct()
            .toList()) {
      CatalogChange change = rewriting.in(same);
      if (!change.equals(same)) {
        all.add(
            change instanceof CatalogChange.CreateGraph create
                ? new CatalogChange.CreateGraph(create.graph().withId(scope.newId()), true)
                : change);
      }
    }
    return all;
  }

  /** Adds the parts of continuous aggregates, which are derived from texts. */
  private List<CatalogChange> withDerived(List<CatalogChange> changes) {
    List<CatalogChange> all = new ArrayList<>(changes);
    List<TableDefinition> aggregates =
        changes.stream()
            .flatMap(change -> StoredTexts.owners(change, before).stream())
            .distinct()
            .flatMap(id -> Stream.ofNullable(before.table(id)))
            .filter(table -> table.continuous() != null)
            .toList();
    if (aggregates.isEmpty()) {
      return all;
    }
    Catalog after = before.after(joined(changes, bindChange()));
    for (TableDefinition old : aggregates) {
      if (after.table(old.id()) instanceof TableDefinition table
          && !Objects.equals(table.query(), old.query())) {
        all.add(
            new CatalogChange.AlterTable(
                ContinuousAggregatePlanner.withNewParts(
                    table, scope.in(scope.context().unrestrictedIn(after).insideQuery(table)))));
      }
    }
    return all;
  }

  private void verify(List<CatalogChange> changes) {
    if (followers.isEmpty()) {
      return;
    }
    // While the attributes of a type change, its columns have an anonymous type for one stage.
    boolean ofType = changes.stream().anyMatch(CatalogChange.PutType.class::isInstance);
    List<CatalogChange> lasting =
        changes.stream()
            .filter(change ->
                !(ofType
                    && change instanceof CatalogChange.AlterTable alter
                    && alter.table().columns().stream()
                        .flatMap(column -> column.type().parts())
                        .anyMatch(part -> part.row() != null && part.definedId() == 0)))
            .toList();
    Definitions then = definitions.in(before.after(joined(lasting, bindChange())));
    followers.forEach((text, old) -> {
      Binding binding = requireNonNull(bindings.get(text));
      ResolvedText now;
      try {
        now = then.resolve(text.with(binding.sql()), binding);
      } catch (RuntimeException e) {
        throw refusal(old.text(), "would fail (" + Definitions.fault(e).getMessage() + ")");
      }
      if (now.ownRowUses() != old.ownRowUses()) {
        throw refusal(old.text(), "has an alias with the new name");
      }
      bindings.put(text, now.binding());
    });
  }

  private DatabaseException refusal(StoredText text, String reason) {
    return StatementErrors.at(
        (SqlNode) null,
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot make this change: " + text.title(before) + " " + reason,
        "drop that first and create it again afterwards");
  }
}

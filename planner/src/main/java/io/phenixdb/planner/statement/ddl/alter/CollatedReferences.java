package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.CompanionKeys;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives foreign keys new sort keys when the collation of their referenced column changes. Each is
 * dropped before that change, and is added and validated again when the sort keys of both tables
 * are filled. Confined to one planning.
 */
final class CollatedReferences {
  private final DdlScope scope;
  private final List<Alteration> children = new ArrayList<>();

  CollatedReferences(DdlScope scope) {
    this.scope = scope;
  }

  /** Follows the collations that a table's draft has changed. */
  void follow(Alteration parent) {
    for (TableDefinition table :
        Stream.concat(
                Stream.of(parent.table),
                scope.catalog().childrenOf(parent.table.id()).stream()
                    .filter(child -> child.id() != parent.table.id()))
            .toList()) {
      Alteration child = table.id() == parent.table.id() ? parent : new Alteration(scope, table);
      List<ForeignKeyDefinition> old = List.copyOf(child.draft.foreignKeys);
      child.draft.foreignKeys.replaceAll(key ->
          key.referencedTableId() == parent.table.id()
              ? CompanionKeys.withSortKeys(scope, child.draft, key, parent.draft.definition())
              : key);
      if (child != parent && !old.equals(child.draft.foreignKeys)) {
        children.add(child);
      }
    }
  }

  /** The command of the referenced table between the steps of the referencing ones. */
  Command around(Command command) {
    if (children.isEmpty()) {
      return command;
    }
    Command.ChangeAndFill own = inSteps(command);
    List<CatalogChange> before = new ArrayList<>();
    List<Command.Fill> fills = new ArrayList<>(own.fills());
    List<CatalogChange> after = new ArrayList<>(own.after());
    for (Alteration child : children) {
      Command.ChangeAndFill steps = inSteps(child.command(""));
      before.addAll(steps.changes());
      fills.addAll(steps.fills());
      after.addAll(steps.after());
    }
    before.addAll(own.changes());
    if (fills.stream().anyMatch(fill -> fill.online() == null)) {
      fills.replaceAll(Command.Fill::locking);
    }
    return new Command.ChangeAndFill(before, fills, after, Map.of());
  }

  private static Command.ChangeAndFill inSteps(Command command) {
    return command instanceof Command.ChangeAndFill steps
        ? steps
        : new Command.ChangeAndFill(((Command.ChangeCatalog) command).changes(), List.of());
  }
}

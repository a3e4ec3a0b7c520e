package io.phenixdb.planner.ddl.follow;

import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.ddl.table.PartitionViews;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** What a change of a table or a type means for the definitions that depend on it. */
public final class DependentTexts {
  private final DdlScope scope;

  /** For the catalog of a statement. */
  public DependentTexts(DdlScope scope) {
    this.scope = scope;
  }

  /**
   * The changes that must follow some others: the views of partitions and the parts of continuous
   * aggregates are derived from texts, and are derived again.
   */
  public List<CatalogChange> derived(List<CatalogChange> changes) {
    Catalog after = scope.catalog().after(changes);
    List<CatalogChange> more = new ArrayList<>();
    for (TableDefinition table : after.tables().values()) {
      TableDefinition before = scope.catalog().table(table.id());
      if (before == null || before.equals(table)) {
        continue;
      }
      if (table.partitioning() != null) {
        more.addAll(PartitionViews.changes(table, after));
      }
      if (table.continuous() != null && !Objects.equals(table.query(), before.query())) {
        DdlScope then = scope.ofDefinition(after, table.name().schema());
        more.add(
            new CatalogChange.AlterTable(ContinuousAggregatePlanner.withNewParts(table, then)));
      }
    }
    return more;
  }

  /**
   * Refuses changes (2BP01) after which a text that is valid today would not be.
   *
   * @param change what is done, for the message: {@code rename column a}
   * @param concerned which texts may be affected
   */
  public void requireValid(
      SqlNode place, String change, List<CatalogChange> changes, Predicate<StoredText> concerned) {
    Catalog after = scope.catalog().after(changes);
    for (StoredText text : StoredTexts.of(after)) {
      String error = concerned.test(text) ? text.error(after, scope) : null;
      if (error != null && !wasInvalid(text)) {
        throw text.refusal(place, change, "would fail (" + error + ")");
      }
    }
  }

  private boolean wasInvalid(StoredText text) {
    return StoredTexts.of(scope.catalog()).stream()
        .filter(old -> old.owner().equals(text.owner()) || old.sql().equals(text.sql()))
        .anyMatch(old -> old.error(scope.catalog(), scope) != null);
  }

  /** The ids of the objects with a text that is valid today, but not after some changes. */
  public Set<Long> invalidated(List<CatalogChange> changes, Predicate<StoredText> concerned) {
    Catalog after = scope.catalog().after(changes);
    return StoredTexts.of(after).stream()
        .filter(
            text -> concerned.test(text) && text.error(after, scope) != null && !wasInvalid(text))
        .map(StoredText::objectId)
        .collect(Collectors.toSet());
  }

  /**
   * A warning about the functions that still have an old name in their bodies; null without any.
   *
   * @param candidates which functions may mean the renamed object
   */
  public @Nullable String functionWarning(
      String oldName, Predicate<FunctionDefinition> candidates) {
    String names =
        scope.catalog().functions().stream()
            .filter(function -> mentions(function.body(), oldName) && candidates.test(function))
            .map(function -> function.name().toString())
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? null
        : "the bodies of functions are not rewritten; replace those that mean \""
            + oldName
            + "\": "
            + names;
  }

  /** Whether a text has a word in it, in any case. */
  public static boolean mentions(String text, String word) {
    for (int at = 0; at + word.length() <= text.length(); at++) {
      int end = at + word.length();
      if (text.regionMatches(true, at, word, 0, word.length())
          && (at == 0 || !Character.isJavaIdentifierPart(text.charAt(at - 1)))
          && (end == text.length() || !Character.isJavaIdentifierPart(text.charAt(end)))) {
        return true;
      }
    }
    return false;
  }
}

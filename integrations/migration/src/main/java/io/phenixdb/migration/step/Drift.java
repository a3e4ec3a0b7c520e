package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.model.Fact;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How the source's schema differs from its baseline.
 *
 * @param altered what has happened to each copied table or other object that has changed
 * @param added the names of new objects and their parts, on which nothing copied depends
 * @param notices the changes that do not stop a migration
 */
record Drift(
    Map<String, String> altered, List<String> newTables, Set<String> added, List<String> notices) {
  private static final Pattern SUPPLEMENTARY = Pattern.compile("[^\\x{0}-\\x{FFFF}]");

  static Drift of(Baseline stored, Schema schema, Set<String> excluded) {
    Baseline current = Baseline.of(schema, excluded);
    Drift drift = new Drift(new TreeMap<>(), new ArrayList<>(), new TreeSet<>(), new ArrayList<>());
    Map<String, List<Fact>> before = stored.withoutFactsOf(excluded).byOwner();
    Map<String, List<Fact>> now = current.byOwner();
    stored
        .layouts()
        .forEach((name, layout) ->
            drift.note("table " + name, name, layoutChanges(layout, current.layouts().get(name))));
    before.forEach((owner, facts) ->
        drift.note(
            stored.layouts().containsKey(owner) ? "table " + owner : facts.getFirst().description(),
            owner,
            factChanges(facts, now.getOrDefault(owner, List.of()))));
    now.forEach((owner, facts) -> {
      if (!before.containsKey(owner)) {
        facts.stream()
            .filter(fact -> !fact.detail().isEmpty())
            .forEach(fact -> drift.added.add(fact.name()));
      }
      if (current.layouts().containsKey(owner) && !stored.layouts().containsKey(owner)) {
        drift.newTables.add(owner);
        drift.added.add(owner);
        drift.notices.add("table " + owner + " was created after the copy, and is not followed");
      } else {
        facts.stream()
            .filter(fact ->
                (fact.kind() == Fact.Kind.ADVISORY || !before.containsKey(owner))
                    && !stored.facts().contains(fact))
            .forEach(fact ->
                drift.notices.add(
                    fact.description()
                        + " was created on the source after the copy"
                        + (fact.detail().isEmpty()
                            ? ", and is left out"
                            : "; the step recopy adds it")));
      }
    });
    return drift;
  }

  private void note(String subject, String owner, List<String> changes) {
    if (!changes.isEmpty()) {
      altered.putIfAbsent(
          owner,
          subject
              + " was altered on the source during the migration: "
              + String.join(", ", changes));
    }
  }

  private static List<String> layoutChanges(List<String> stored, @Nullable List<String> current) {
    if (current == null) {
      return List.of("it was dropped or renamed");
    }
    List<String> before = asCatalogShows(stored);
    List<String> now = asCatalogShows(current);
    List<String> changes = new ArrayList<>();
    before.stream()
        .filter(part -> !now.contains(part))
        .forEach(part -> changes.add("it had " + part));
    now.stream()
        .filter(part -> !before.contains(part))
        .forEach(part -> changes.add("it has " + part));
    return changes.isEmpty() && !now.equals(before)
        ? List.of("its columns have another order")
        : changes;
  }

  /** A stored layout may have MySQL's question marks in labels. The facts have the exact ones. */
  private static List<String> asCatalogShows(List<String> layout) {
    return layout.stream().map(part -> SUPPLEMENTARY.matcher(part).replaceAll("?")).toList();
  }

  private static List<String> factChanges(List<Fact> before, List<Fact> now) {
    Set<Fact> gone = new LinkedHashSet<>(before);
    now.forEach(gone::remove);
    Set<Fact> come = new LinkedHashSet<>(now);
    before.forEach(come::remove);
    Map<String, String> changes = new LinkedHashMap<>();
    described(gone, Fact.Kind.DEFINITION).forEach(what -> changes.put(what, " was dropped"));
    described(come, Fact.Kind.DEFINITION)
        .forEach(what -> changes.merge(what, " was added", (_, _) -> " has changed"));
    described(gone, Fact.Kind.IDENTITY).forEach(what -> changes.put(what, " was replaced"));
    if (changes.isEmpty()) {
      described(gone, Fact.Kind.STORAGE).stream()
          .filter(described(gone, Fact.Kind.COLUMN_VERSION)::contains)
          .forEach(what -> changes.put("the rows of " + what, " were rewritten"));
    }
    return changes.entrySet().stream().map(change -> change.getKey() + change.getValue()).toList();
  }

  private static List<String> described(Set<Fact> facts, Fact.Kind kind) {
    return facts.stream()
        .filter(fact -> fact.kind() == kind)
        .map(Fact::description)
        .distinct()
        .toList();
  }

  /** Fails if something that was copied has changed. */
  void requireUnaltered(MigrationState.Phase phase) {
    if (!altered.isEmpty()) {
      throw new MigrationException(
          String.join("; ", altered.values())
              + (phase.isReversed()
                  ? ". Undo that, or ignore a definition with --exclude NAME. The step recopy with --table restores the rows of a table from the target."
                  : ". Run the step recopy to copy it again."));
    }
  }
}

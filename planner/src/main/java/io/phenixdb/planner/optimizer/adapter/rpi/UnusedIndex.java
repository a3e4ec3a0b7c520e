package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.Catalog;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.jspecify.annotations.Nullable;

/** Explains why a sort by distance does not use an existing vector index. */
public final class UnusedIndex {
  private UnusedIndex() {}

  /** The reason in a sentence for EXPLAIN, or null where no vector index could have served. */
  public static @Nullable String remark(Sort sort, Catalog catalog) {
    if (!(sort.getInput() instanceof Project project)) {
      return null;
    }
    AccessPath path = AccessPath.of(project.getInput());
    if (path == null) {
      return null;
    }
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      DistanceExpression distance =
          DistanceExpression.of(project.getProjects().get(key.getFieldIndex()));
      SearchChoice choice = distance == null ? null : SearchChoice.of(distance, path, 0, catalog);
      if (choice != null && choice.index() != null) {
        return "index " + choice.index().name().name() + " is not used: " + reason(sort, key);
      }
    }
    return null;
  }

  private static String reason(Sort sort, RelFieldCollation key) {
    if (key.getDirection().isDescending()) {
      return "it finds the nearest rows, ORDER BY ... DESC asks for the farthest";
    }
    if (!sort.getCollation().getFieldCollations().getFirst().equals(key)) {
      return "the distance is not the first key of ORDER BY";
    }
    if (sort.fetch == null) {
      return "without LIMIT every row is wanted";
    }
    return "it does not serve a query of this form";
  }
}

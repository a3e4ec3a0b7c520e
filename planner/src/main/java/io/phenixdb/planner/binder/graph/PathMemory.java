package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.graph.PathShape.Comparison;
import io.phenixdb.planner.binder.graph.PathShape.Hop;
import io.phenixdb.planner.binder.graph.PathShape.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a path that are bound after each hop, and those that a search must keep for a
 * later comparison. Elements of a repeated part are known until the repetition ends, others until
 * the path does. Immutable.
 */
final class PathMemory {
  private final List<Comparison> comparisons;
  private final List<Part> parts;

  /** The hops in the order of the path. */
  private final List<Hop> hops;

  /** What is known behind each hop, by its number. */
  private final Map<Integer, Set<ElementVariable>> known = new HashMap<>();

  private final Set<ElementVariable> knownAtEnd;

  PathMemory(PathShape shape) {
    this.comparisons = shape.comparisons();
    this.parts = shape.parts();
    this.hops = shape.hops();
    Set<ElementVariable> lasting = new HashSet<>(Set.of(shape.left()));
    for (int i = 0; i < shape.parts().size(); i++) {
      if (i > 0) {
        lasting.add(shape.between().get(i - 1));
      }
      Part part = shape.parts().get(i);
      Set<ElementVariable> now = new HashSet<>(lasting);
      compared()
          .filter(
              element -> element.previousOf != null && part.elements().contains(element.previousOf))
          .forEach(now::add);
      for (Hop hop : part.hops()) {
        now.addAll(new Part(part.quantifier(), List.of(hop)).elements());
        known.put(hop.number(), Set.copyOf(now));
      }
      if (part.quantifier().isOnce()) {
        lasting = now;
      }
    }
    lasting.add(shape.right());
    this.knownAtEnd = lasting;
  }

  /** The comparisons that no place of the path completes: they read what comes later. */
  List<Comparison> incomplete() {
    return comparisons.stream()
        .filter(comparison ->
            !knownAtEnd.containsAll(comparison.elements())
                && known.values().stream().noneMatch(now -> now.containsAll(comparison.elements())))
        .toList();
  }

  private Set<ElementVariable> knownBehind(Hop hop) {
    return requireNonNull(known.get(hop.number()));
  }

  /** Whether any comparison reads an element. */
  boolean isCompared(ElementVariable element) {
    return compared().anyMatch(element::equals);
  }

  private Stream<ElementVariable> compared() {
    return comparisons.stream().flatMap(comparison -> comparison.elements().stream());
  }

  /** The elements to remember behind a hop, but for the vertex that it leads to. */
  List<ElementVariable> remembered(Hop hop) {
    return knownBehind(hop).stream()
        .filter(element -> element != hop.after() && isNeeded(element, hop))
        .sorted(Comparator.comparing(element -> element.name))
        .toList();
  }

  private boolean isNeeded(ElementVariable element, Hop hop) {
    if (compared().anyMatch(other -> element.equals(other.previousOf))) {
      return true; // by the next repetition
    }
    for (Comparison comparison : comparisons) {
      if (comparison.elements().contains(element)) {
        Part repeated = repeated(comparison);
        boolean needed =
            repeated == null || repeated.elements().contains(element) || element.previousOf != null
                ? !knownBehind(hop).containsAll(comparison.elements())
                : hops.indexOf(hop) <= hops.indexOf(repeated.hops().getLast());
        if (needed) {
          return true;
        }
      }
    }
    return false;
  }

  /** The repeated part that a comparison is about, or null. */
  private @Nullable Part repeated(Comparison comparison) {
    for (Part part : parts) {
      if (!part.quantifier().isOnce()
          && comparison.elements().stream().anyMatch(part.elements()::contains)) {
        return part;
      }
    }
    return null;
  }

  /**
   * The positions of the comparisons that a hop completes.
   *
   * @param named the elements that the vertex before the hop has become since it was reached
   */
  List<Integer> completed(Hop hop, Set<ElementVariable> named) {
    Set<ElementVariable> met = new HashSet<>(named);
    met.add(hop.edge());
    if (hop.after() != null) {
      met.add(hop.after());
    }
    return completed(knownBehind(hop), met);
  }

  /** The positions of the comparisons that the end of the path completes. */
  List<Integer> completedAtEnd(Set<ElementVariable> named) {
    return completed(knownAtEnd, named);
  }

  private List<Integer> completed(Set<ElementVariable> all, Set<ElementVariable> met) {
    List<Integer> completed = new ArrayList<>();
    for (int i = 0; i < comparisons.size(); i++) {
      List<ElementVariable> elements = comparisons.get(i).elements();
      if (all.containsAll(elements) && elements.stream().anyMatch(met::contains)) {
        completed.add(i);
      }
    }
    return completed;
  }
}

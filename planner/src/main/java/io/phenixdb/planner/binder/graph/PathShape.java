package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * A path pattern of several edges, as alternating vertices and parts. The first and the last vertex
 * are joined, and not searched for.
 *
 * @param parts in the order of the text
 * @param between the vertices between the parts
 */
record PathShape(
    ElementVariable left,
    List<Part> parts,
    List<ElementVariable> between,
    ElementVariable right,
    List<Comparison> comparisons) {
  PathShape {
    parts = List.copyOf(parts);
    between = List.copyOf(between);
    comparisons = List.copyOf(comparisons);
  }

  /** A quantified sequence of edges. */
  record Part(Quantifier quantifier, List<Hop> hops) {
    Part {
      hops = List.copyOf(hops);
    }

    /** The vertices and edges that the part names. */
    Set<ElementVariable> elements() {
      Set<ElementVariable> elements = new LinkedHashSet<>();
      for (Hop hop : hops) {
        Stream.of(hop.before(), hop.edge(), hop.after())
            .filter(Objects::nonNull)
            .forEach(elements::add);
      }
      return elements;
    }

    private Part reversed() {
      return new Part(quantifier, hops.reversed().stream().map(Hop::reversed).toList());
    }
  }

  /**
   * An edge with the vertices beside it.
   *
   * @param before the vertex before it, or null where the part does not name one
   * @param after the vertex behind it, or null
   * @param number counts the edges of the path in the order of the text
   */
  record Hop(
      int number,
      ElementVariable edge,
      EdgeFilter.Direction direction,
      @Nullable ElementVariable before,
      @Nullable ElementVariable after,
      @Nullable SqlNode cost) {

    private Hop reversed() {
      return new Hop(number, edge, PatternReader.turned(direction), after, before, cost);
    }
  }

  /**
   * What several elements decide together.
   *
   * @param elements in the order in which a plan names their places
   */
  record Comparison(Kind kind, List<ElementVariable> elements, @Nullable SqlNode condition) {
    Comparison {
      elements = List.copyOf(elements);
    }

    /** What is asked of the elements. */
    enum Kind {
      /** The condition is true. */
      CONDITION,
      /** The two are one and the same. */
      SAME,
      /** The two are not. */
      DIFFERENT
    }
  }

  /** The same paths read from their end; hops keep their numbers. */
  PathShape reversed() {
    return new PathShape(
        right,
        parts.reversed().stream().map(Part::reversed).toList(),
        between.reversed(),
        left,
        comparisons);
  }

  /** Whether a condition reads the previous repetition, which only a forward search has met. */
  boolean readsPrevious() {
    return comparisons.stream()
        .flatMap(comparison -> comparison.elements().stream())
        .anyMatch(element -> element.previousOf != null);
  }

  /** All hops in order. */
  List<Hop> hops() {
    return parts.stream().flatMap(part -> part.hops().stream()).toList();
  }
}

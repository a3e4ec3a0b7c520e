package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.EdgePattern;
import io.phenixdb.parser.graph.NodePattern;
import io.phenixdb.parser.graph.PathGroup;
import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Reads a path that is searched as a whole into its shape. Used for one path. */
final class PathShapeReader {
  private final PatternReader reader;
  private final ElementVariable path;
  private final ElementVariable left;
  private final ElementVariable right;
  private final List<PathShape.Part> parts = new ArrayList<>();
  private final List<ElementVariable> between = new ArrayList<>();
  private final PathConditions conditions;

  /** The elements that may be named again: those of the path, or of the part being read. */
  private Set<ElementVariable> inSight = new HashSet<>();

  /** Whether the part being read is repeated. */
  private boolean repeated;

  private int hops;

  /**
   * A reader.
   *
   * @param path the synthetic edge variable of the link
   * @param left the vertex at which the path begins
   * @param right the vertex at which it ends
   */
  PathShapeReader(
      PatternReader reader, ElementVariable path, ElementVariable left, ElementVariable right) {
    this.reader = reader;
    this.path = path;
    this.left = left;
    this.right = right;
    this.conditions = new PathConditions(reader);
    this.inSight.add(left);
    this.inSight.add(right);
  }

  /**
   * The shape of edges, groups and the vertices between them; the ends are not among them.
   *
   * @param around conditions on the whole path
   */
  PathShape read(List<SqlNode> inner, List<SqlNode> around) {
    for (int i = 0; i < inner.size(); i++) {
      if (i % 2 == 1) {
        between.add(vertexBetween((NodePattern) inner.get(i), inner.get(i - 1), inner.get(i + 1)));
      } else if (inner.get(i) instanceof PathGroup group) {
        parts.add(group(group));
      } else {
        EdgePattern edge = (EdgePattern) inner.get(i);
        parts.add(
            new PathShape.Part(edge.quantifier, List.of(hop(edge, single(edge), null, null))));
      }
    }
    conditions.add(around);
    return conditions.complete(new PathShape(left, parts, between, right, List.of()));
  }

  private static boolean single(SqlNode part) {
    return part instanceof EdgePattern edge && edge.quantifier.isOnce();
  }

  private ElementVariable vertexBetween(NodePattern node, SqlNode before, SqlNode after) {
    ElementVariable vertex = vertex(node, false);
    if (single(before)) {
      vertex.member = new PathMember(path, Place.AFTER, hops - 1);
    } else if (single(after)) {
      vertex.member = new PathMember(path, Place.BEFORE, hops);
    } else {
      vertex.member = new PathMember(path, Place.BEFORE, PatternReader.NOWHERE);
    }
    return vertex;
  }

  private ElementVariable vertex(NodePattern node, boolean group) {
    return element(
        new PatternReader.Written(
            ElementKind.VERTEX, group, node.variable, node.label, node.where, node));
  }

  /** An element of the path; one that is named again is another that must be the same. */
  private ElementVariable element(PatternReader.Written written) {
    ElementVariable known = reader.known(written.variable());
    if (known == null) {
      ElementVariable element = reader.element(written);
      if (written.group() == repeated) {
        inSight.add(element);
      }
      return element;
    }
    reader.requireAlike(known, written);
    if (!inSight.contains(known)) {
      if (known.group) {
        throw PatternReader.repeatedElsewhere(known, written.place());
      }
      throw StatementErrors.unsupported(
          written.place(),
          "variable " + known.name + " is used in another pattern and inside this path",
          "give it another name here, or make it an end of the path");
    }
    ElementVariable again = reader.element(written.unnamed());
    reader.narrow(known, again.labelled);
    if (written.where() != null) {
      known.conditions.add(written.where());
    }
    conditions.add(PathShape.Comparison.Kind.SAME, known, again);
    return again;
  }

  private PathShape.Hop hop(
      EdgePattern edge,
      boolean single,
      @Nullable ElementVariable before,
      @Nullable ElementVariable after) {
    ElementVariable variable =
        element(
            new PatternReader.Written(
                ElementKind.EDGE, !single, edge.variable, edge.label, edge.where, edge));
    variable.member = new PathMember(path, Place.EDGE, hops);
    return new PathShape.Hop(
        hops++, variable, PatternReader.direction(edge), before, after, edge.cost);
  }

  private PathShape.Part group(PathGroup group) {
    repeated = !group.quantifier.isOnce();
    Set<ElementVariable> outside = inSight;
    inSight = repeated ? new HashSet<>() : outside;
    List<SqlNode> nodes = PatternGroups.flatten(group.elements);
    List<ElementVariable> vertices = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i += 2) {
      ElementVariable vertex = vertex((NodePattern) nodes.get(i), repeated);
      vertex.member =
          i == 0
              ? new PathMember(path, Place.BEFORE, hops)
              : new PathMember(path, Place.AFTER, hops + i / 2 - 1);
      vertices.add(vertex);
    }
    List<PathShape.Hop> own = new ArrayList<>();
    for (int i = 1; i < nodes.size(); i += 2) {
      if (!single(nodes.get(i))) {
        throw nested(nodes.get(i));
      }
      EdgePattern edge = (EdgePattern) nodes.get(i);
      own.add(hop(edge, !repeated, vertices.get(i / 2), vertices.get(i / 2 + 1)));
    }
    repeated = false;
    inSight = outside;
    conditions.restrict(group.mode, vertices, own.stream().map(PathShape.Hop::edge).toList());
    PathShape.Part part = new PathShape.Part(group.quantifier, own);
    if (group.variable != null) {
      List<ElementVariable> edges = own.stream().map(PathShape.Hop::edge).toList();
      reader.name(group.variable, new PathVariable(vertices, edges, List.of()));
    }
    if (group.where != null) {
      conditions.add(group.where, part);
    }
    return part;
  }

  /** A quantifier or parentheses inside a part; ISO/IEC 9075-16 forbids it in a quantified one. */
  private RuntimeException nested(SqlNode inner) {
    return repeated
        ? StatementErrors.at(
            inner,
            SqlState.SYNTAX_ERROR,
            "a quantified part cannot hold another quantifier",
            "write its repetitions out: -[]->-[]-> for -[]->{2}, or quantify the edge alone")
        : StatementErrors.unsupported(
            inner,
            "a quantifier inside parentheses in the middle of a path is not supported",
            "leave the parentheses out; a condition may appear in any vertex or edge of the path");
  }

  /** How many edges a shape has, at least and at most. */
  static Quantifier length(PathShape shape) {
    long minimum = 0;
    long maximum = 0;
    for (PathShape.Part part : shape.parts()) {
      minimum += (long) part.quantifier().minimum() * part.hops().size();
      maximum =
          part.quantifier().isUnbounded() || maximum >= Quantifier.UNBOUNDED
              ? Quantifier.UNBOUNDED
              : maximum + (long) part.quantifier().maximum() * part.hops().size();
    }
    return new Quantifier(
        (int) Math.min(minimum, Quantifier.UNBOUNDED - 1),
        (int) Math.min(maximum, Quantifier.UNBOUNDED));
  }
}

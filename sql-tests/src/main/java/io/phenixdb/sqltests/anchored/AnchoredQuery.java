package io.phenixdb.sqltests.anchored;

import io.phenixdb.sqltests.anchored.AnchoredGraph.Step;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A random query from {@code a} to {@code b} with at least one anchored end. Traversals over the
 * adjacency lists give its answer and the number of elements that it must meet.
 */
public final class AnchoredQuery {
  /** How the keys of the anchored end are given. */
  private enum Anchor {
    KEY,
    NAME,
    LIST,
    ARRAY,
    OUTER_WHERE,
    JOIN,
    LEFT_JOIN,
    LATERAL,
    IN,
    EXISTS,
    NOT_EXISTS,
    NEAREST,
    NEAREST_EXISTS
  }

  private enum Body {
    EDGES,
    QUANTIFIED,
    PARENTHESES,
    ANY_SHORTEST,
    ALL_SHORTEST,
    CHEAPEST
  }

  /** The condition on the other end. */
  private enum Other {
    NONE,
    COMMON,
    RARE,
    KEY
  }

  private final AnchoredGraph graph;
  private final Anchor anchor;
  private final Body body;
  private final Other other;
  private final boolean underPolicy;
  private final boolean fromA;
  private final int hops;
  private final int leastWeight;
  private final int firstSeed;
  private final List<Integer> keys;
  private final int otherKey;
  private long met;

  /** Draws a query. The same random numbers give the same form on graphs of any size. */
  public AnchoredQuery(SplittableRandom random, AnchoredGraph graph) {
    this.graph = graph;
    this.anchor = Anchor.values()[random.nextInt(Anchor.values().length)];
    this.body = Body.values()[random.nextInt(Body.values().length)];
    this.other = isSelective() ? Other.KEY : Other.values()[random.nextInt(4)];
    this.underPolicy = random.nextInt(4) == 0;
    this.fromA = random.nextBoolean();
    this.hops = 1 + random.nextInt(3);
    this.leastWeight = random.nextBoolean() ? 0 : 2 + random.nextInt(2);
    this.firstSeed = random.nextInt(AnchoredGraph.SEEDS - AnchoredGraph.GROUP_SIZE);
    this.keys =
        IntStream.range(0, anchor.compareTo(Anchor.NAME) <= 0 ? 1 : AnchoredGraph.GROUP_SIZE)
            .mapToObj(i -> graph.seed(firstSeed + i))
            .toList();
    boolean toHub = !fromA && random.nextInt(3) == 0;
    int near = keys.getFirst();
    for (int i = isSelective() ? 6 : hops; i > 0; i--) {
      List<Step> steps = graph.steps(near, fromA);
      near = steps.isEmpty() ? near : steps.get(random.nextInt(steps.size())).vertex();
    }
    this.otherKey = toHub ? graph.hub() : near;
  }

  /** Whether it is to run as the role {@code reader}. */
  public boolean isUnderPolicy() {
    return underPolicy;
  }

  /** Whether it asks for shortest or cheapest paths, whose length it does not bound. */
  public boolean isSelective() {
    return body.compareTo(Body.ANY_SHORTEST) >= 0;
  }

  /** A statement whose result is one number. */
  public String sql() {
    String end = fromA ? "a" : "b";
    String list = keys.stream().map(String::valueOf).collect(Collectors.joining(", "));
    String group = "n BETWEEN %s AND %s".formatted(firstSeed, firstSeed + keys.size() - 1);
    String seeds = "(SELECT id FROM seed WHERE " + group + ") AS s";
    String nearest =
        "(SELECT id FROM seed ORDER BY place <-> CAST(ARRAY[%s, 0] AS VECTOR(2)) LIMIT 3) AS s"
            .formatted(firstSeed + 1);
    String any = table("TRUE");
    String partner = "EXISTS (SELECT 1 FROM " + table(end + ".id = s.id") + ")";
    String sum = "SELECT COALESCE(SUM(t.n), 0) FROM ";
    return switch (anchor) {
      case KEY -> sum + table(end + ".id = " + list);
      case NAME -> sum + table(end + ".name = 'v" + list + "'");
      case LIST -> sum + table(end + ".id IN (" + list + ")");
      case ARRAY -> sum + table(end + ".id = ANY (ARRAY[" + list + "])");
      case OUTER_WHERE -> sum + any + " WHERE t.id IN (" + list + ")";
      case JOIN -> sum + seeds + " JOIN " + any + " ON t.id = s.id";
      case LEFT_JOIN -> sum + seeds + " LEFT JOIN " + any + " ON t.id = s.id";
      case LATERAL -> sum + seeds + ", LATERAL " + table(end + ".id = s.id");
      case IN -> sum + any + " WHERE t.id IN (SELECT id FROM " + seeds + ")";
      case EXISTS -> "SELECT COUNT(*) FROM " + seeds + " WHERE " + partner;
      case NOT_EXISTS -> "SELECT 3 - COUNT(*) FROM " + seeds + " WHERE NOT " + partner;
      case NEAREST -> sum + nearest + " JOIN " + any + " ON t.id = s.id";
      case NEAREST_EXISTS -> "SELECT COUNT(*) FROM " + nearest + " WHERE " + partner;
    };
  }

  private String table(String anchored) {
    String far = fromA ? "b" : "a";
    String condition =
        switch (other) {
          case NONE -> "TRUE";
          case COMMON -> far + ".rnk < 700";
          case RARE -> far + ".rnk = " + AnchoredGraph.rank(otherKey);
          case KEY -> far + ".id = " + otherKey;
        };
    String prefix =
        switch (body) {
          case EDGES, QUANTIFIED, PARENTHESES -> "";
          case ANY_SHORTEST -> "p = ANY SHORTEST TRAIL ";
          case ALL_SHORTEST -> "p = ALL SHORTEST ";
          case CHEAPEST -> "p = ANY CHEAPEST ACYCLIC ";
        };
    String value = body == Body.CHEAPEST ? "TOTAL_COST(p)" : isSelective() ? "PATH_LENGTH(p)" : "1";
    return "GRAPH_TABLE (g MATCH %s%s%s%s COLUMNS (%s.id AS id, %s AS n)) AS t"
        .formatted(
            prefix,
            vertex("a", fromA ? anchored : condition),
            edges(),
            vertex("b", fromA ? condition : anchored),
            fromA ? "a" : "b",
            value);
  }

  private static String vertex(String name, String condition) {
    return "(" + name + (condition.equals("TRUE") ? "" : " WHERE " + condition) + ")";
  }

  private String edges() {
    return switch (body) {
      case EDGES ->
          IntStream.range(0, hops).mapToObj(i -> edge("e" + i)).collect(Collectors.joining("()"));
      case QUANTIFIED -> edge("r") + "{1," + hops + "}";
      case PARENTHESES -> "((x WHERE x.rnk >= 0)" + edge("r") + "(y)){1," + hops + "}";
      case ANY_SHORTEST, ALL_SHORTEST, CHEAPEST ->
          hops == 1 ? "(" + edge("r") + "(y WHERE y.rnk >= 0))*" : edge("r") + "*";
    };
  }

  private String edge(String name) {
    return "-["
        + name
        + (leastWeight == 0 ? "" : " WHERE " + name + ".w >= " + leastWeight)
        + (body == Body.CHEAPEST ? " COST " + name + ".w" : "")
        + "]->";
  }

  long answer() {
    LongStream sums = keys.stream().mapToLong(key -> traverse(key, fromA, this::isOtherEnd));
    return switch (anchor) {
      case EXISTS, NOT_EXISTS, NEAREST_EXISTS ->
          keys.stream()
              .filter(key ->
                  traverse(key, fromA, this::isOtherEnd) > 0
                      || (isSelective() && key == otherKey && isVisible(key)))
              .count();
      default -> sums.sum();
    };
  }

  /** The vertices and edges that the traversals from the better end meet. */
  long elementsMet() {
    met = 0;
    keys.forEach(key -> traverse(key, fromA, this::isOtherEnd));
    long fromAnchor = met;
    if (other != Other.KEY) {
      return fromAnchor;
    }
    met = 0;
    keys.forEach(key -> traverse(otherKey, !fromA, vertex -> vertex == key));
    return Math.min(fromAnchor, met);
  }

  private boolean isOtherEnd(int vertex) {
    return switch (other) {
      case NONE -> true;
      case COMMON -> AnchoredGraph.rank(vertex) < 700;
      case RARE -> AnchoredGraph.rank(vertex) == AnchoredGraph.rank(otherKey);
      case KEY -> vertex == otherKey;
    };
  }

  private boolean isVisible(int vertex) {
    return !underPolicy || AnchoredGraph.isPermitted(vertex);
  }

  /** The sum of the query's values over the matches from one vertex. */
  private long traverse(int start, boolean forward, IntPredicate isEnd) {
    met++;
    if (!isVisible(start)) {
      return 0;
    }
    return isSelective() ? best(start, forward, isEnd) : walks(start, forward, isEnd, 0);
  }

  private List<Step> steps(int vertex, boolean forward) {
    List<Step> all = graph.steps(vertex, forward);
    met += 2L * all.size();
    return all.stream()
        .filter(step -> step.weight() >= leastWeight && isVisible(step.vertex()))
        .toList();
  }

  private long walks(int vertex, boolean forward, IntPredicate isEnd, int length) {
    long count = length >= (body == Body.EDGES ? hops : 1) && isEnd.test(vertex) ? 1 : 0;
    for (Step step : length < hops ? steps(vertex, forward) : List.<Step>of()) {
      count += walks(step.vertex(), forward, isEnd, length + 1);
    }
    return count;
  }

  /** Dijkstra's algorithm, which also counts the best paths. */
  private long best(int start, boolean forward, IntPredicate isEnd) {
    Map<Integer, Long> paths = new HashMap<>(Map.of(start, 1L));
    Map<Integer, Integer> distances = new HashMap<>(Map.of(start, 0));
    PriorityQueue<Step> queue = new PriorityQueue<>(Comparator.comparingInt(Step::weight));
    queue.add(new Step(start, 0));
    while (queue.poll() instanceof Step next) {
      long count = paths.getOrDefault(next.vertex(), 0L);
      if (next.weight() > distances.getOrDefault(next.vertex(), 0)) {
        continue;
      }
      if (isEnd.test(next.vertex())) {
        return next.weight() * (body == Body.ALL_SHORTEST ? count : 1);
      }
      for (Step step : steps(next.vertex(), forward)) {
        int distance = next.weight() + (body == Body.CHEAPEST ? step.weight() : 1);
        int known = distances.getOrDefault(step.vertex(), Integer.MAX_VALUE);
        if (distance < known) {
          distances.put(step.vertex(), distance);
          paths.put(step.vertex(), count);
          queue.add(new Step(step.vertex(), distance));
        } else if (distance == known) {
          paths.merge(step.vertex(), count, Long::sum);
        }
      }
    }
    return 0;
  }
}

package io.phenixdb.planner.optimizer.estimate;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.CyclicMetadataException;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.DelegatingMetadataRel;
import org.apache.calcite.rel.metadata.MetadataHandler;
import org.apache.calcite.rel.metadata.NullSentinel;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.jspecify.annotations.Nullable;

/**
 * One method of Calcite's metadata, such as the columns that are unique. Calcite has an overload of
 * it for each class of nodes; the one for the nearest class answers. Thread-safe.
 */
final class MetadataQuestion {
  private static final int NODE = 0;
  private static final int QUERY = 1;

  /** An implementation for the nodes of a class and its subclasses. */
  private record Overload(Class<?> nodes, MetadataHandler<?> owner, Method method) {}

  private final Method question;
  private final List<Overload> overloads = new ArrayList<>();
  private final Map<Class<?>, Overload> chosen = new ConcurrentHashMap<>();

  /** For a method of a handler's interface. */
  @SuppressWarnings("unchecked")
  MetadataQuestion(Method question) {
    this.question = question;
    var kind = (Class<? extends MetadataHandler<?>>) question.getDeclaringClass();
    for (MetadataHandler<?> owner : DefaultRelMetadataProvider.INSTANCE.handlers(kind)) {
      for (Method method : owner.getClass().getMethods()) {
        if (isOverload(method)) {
          overloads.add(new Overload(method.getParameterTypes()[NODE], owner, method));
        }
      }
    }
  }

  private boolean isOverload(Method method) {
    Class<?>[] wanted = question.getParameterTypes();
    Class<?>[] taken = method.getParameterTypes();
    return method.getName().equals(question.getName())
        && taken.length == wanted.length
        && RelNode.class.isAssignableFrom(taken[NODE])
        && Arrays.equals(taken, QUERY, taken.length, wanted, QUERY, wanted.length);
  }

  /**
   * The answer, which the query keeps until the node changes.
   *
   * @param arguments the node, the query, and what else the method takes; used up
   * @throws CyclicMetadataException when the answer depends on itself
   */
  @Nullable Object answer(@Nullable Object[] arguments) throws Throwable {
    RelNode node = (RelNode) requireNonNull(arguments[NODE]);
    while (node instanceof DelegatingMetadataRel vertex) {
      node = vertex.getMetadataDelegateRel();
    }
    arguments[NODE] = node;
    RelMetadataQuery query = (RelMetadataQuery) requireNonNull(arguments[QUERY]);
    Object key = key(arguments);
    Object known = query.map.get(node, key);
    if (known == NullSentinel.ACTIVE) {
      throw new CyclicMetadataException();
    }
    if (known != null) {
      return known == NullSentinel.INSTANCE ? null : known;
    }
    Overload overload = chosen.computeIfAbsent(node.getClass(), this::nearest);
    query.map.put(node, key, NullSentinel.ACTIVE);
    try {
      Object answer = overload.method.invoke(overload.owner, arguments);
      query.map.put(node, key, NullSentinel.mask(answer));
      return answer;
    } catch (InvocationTargetException e) {
      query.clearCache(node);
      throw requireNonNull(e.getCause());
    }
  }

  private Object key(@Nullable Object[] arguments) {
    if (arguments.length == QUERY + 1) {
      return this;
    }
    @Nullable Object[] key = Arrays.copyOfRange(arguments, QUERY, arguments.length);
    key[0] = this;
    return Arrays.asList(key);
  }

  private Overload nearest(Class<?> nodes) {
    Overload nearest = null;
    for (Overload overload : overloads) {
      boolean nearer =
          nearest == null
              || (nearest.nodes != overload.nodes
                  && nearest.nodes.isAssignableFrom(overload.nodes));
      if (nearer && overload.nodes.isAssignableFrom(nodes)) {
        nearest = overload;
      }
    }
    if (nearest == null) {
      throw new IllegalArgumentException("nothing answers " + question + " for " + nodes);
    }
    return nearest;
  }
}

package io.phenixdb.storage.runtime.collection;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map whose versions share structure: a weight-balanced tree with the
 * parameters (3, 2). Lookups, updates and ranges take logarithmic time. Thread-safe.
 */
public final class PersistentMap<K extends Comparable<K>, V> extends AbstractMap<K, V>
    implements SortedMap<K, V> {
  private static final int MAX_WEIGHT_RATIO = 3;
  private static final int SINGLE_ROTATION_RATIO = 2;

  private final @Nullable Node<K, V> root;

  /** Computed on first use. Races are harmless: the list is immutable. */
  private @Nullable List<V> valueList;

  /** A key whose value differs between two versions; null where it has none. */
  public record Change<K, V>(K key, @Nullable V before, @Nullable V after) {}

  private record Node<K, V>(
      Map.Entry<K, V> entry, @Nullable Node<K, V> left, @Nullable Node<K, V> right, int weight) {
    Node<K, V> over(@Nullable Node<K, V> smaller, @Nullable Node<K, V> larger) {
      return new Node<>(entry, smaller, larger, weightOf(smaller) + weightOf(larger));
    }
  }

  private PersistentMap(@Nullable Node<K, V> root) {
    this.root = root;
  }

  /** A map without entries. */
  public static <K extends Comparable<K>, V> PersistentMap<K, V> empty() {
    return new PersistentMap<K, V>(null);
  }

  /** The map with a value for a key, or without the key for null. */
  public PersistentMap<K, V> with(K key, @Nullable V value) {
    return get(key) == value ? this : new PersistentMap<>(update(root, key, value));
  }

  /** The map without a key. */
  public PersistentMap<K, V> without(K key) {
    return with(key, null);
  }

  private @Nullable Node<K, V> update(@Nullable Node<K, V> node, K key, @Nullable V value) {
    if (node == null) {
      return value == null ? null : new Node<>(Map.entry(key, value), null, null, 2);
    }
    int order = key.compareTo(node.entry.getKey());
    if (order != 0) {
      return order < 0
          ? balanced(node, update(node.left, key, value), node.right)
          : balanced(node, node.left, update(node.right, key, value));
    }
    if (value != null) {
      return new Node<>(Map.entry(key, value), node.left, node.right, node.weight);
    }
    if (node.right == null) {
      return node.left;
    }
    Node<K, V> next = node.right;
    while (next.left != null) {
      next = next.left;
    }
    return balanced(next, node.left, update(node.right, next.entry.getKey(), null));
  }

  private Node<K, V> balanced(
      Node<K, V> top, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
    if (right != null && right.weight > MAX_WEIGHT_RATIO * weightOf(left)) {
      Node<K, V> inner = right.left;
      return inner == null || inner.weight < SINGLE_ROTATION_RATIO * weightOf(right.right)
          ? right.over(top.over(left, inner), right.right)
          : inner.over(top.over(left, inner.left), right.over(inner.right, right.right));
    }
    if (left != null && left.weight > MAX_WEIGHT_RATIO * weightOf(right)) {
      Node<K, V> inner = left.right;
      return inner == null || inner.weight < SINGLE_ROTATION_RATIO * weightOf(left.left)
          ? left.over(left.left, top.over(inner, right))
          : inner.over(left.over(left.left, inner.left), top.over(inner.right, right));
    }
    return top.over(left, right);
  }

  /** One more than the number of entries. */
  private static int weightOf(@Nullable Node<?, ?> node) {
    return node == null ? 1 : node.weight;
  }

  /**
   * The keys whose values differ from those of another version, in order. Shared subtrees are
   * skipped, so the time depends on the updates between the versions and not on their size.
   */
  @SuppressWarnings("ReferenceEquality")
  public List<Change<K, V>> changesSince(PersistentMap<K, V> earlier) {
    List<Change<K, V>> changes = new ArrayList<>();
    Cursor<K, V> old = new Cursor<>(earlier.root);
    Cursor<K, V> now = new Cursor<>(root);
    while (old.hasNext() || now.hasNext()) {
      if (old.subtree != now.subtree) {
        (weightOf(old.subtree) > weightOf(now.subtree) ? old : now).descend();
      } else if (old.subtree != null) {
        old.subtree = null;
        now.subtree = null;
      } else {
        int order = !old.hasNext() ? 1 : !now.hasNext() ? -1 : old.key().compareTo(now.key());
        K key = order <= 0 ? old.key() : now.key();
        V before = order <= 0 ? old.next().getValue() : null;
        V after = order >= 0 ? now.next().getValue() : null;
        if (!Objects.equals(before, after)) {
          changes.add(new Change<>(key, before, after));
        }
      }
    }
    return changes;
  }

  /** An in-order traversal: first a whole subtree, then each ancestor with its right subtree. */
  private static final class Cursor<K, V> implements Iterator<Map.Entry<K, V>> {
    private final Deque<Node<K, V>> ancestors = new ArrayDeque<>();
    private @Nullable Node<K, V> subtree;

    Cursor(@Nullable Node<K, V> root) {
      subtree = root;
    }

    void descend() {
      Node<K, V> top = Objects.requireNonNull(subtree);
      ancestors.push(top);
      subtree = top.left;
    }

    K key() {
      return ancestors.element().entry.getKey();
    }

    @Override
    public boolean hasNext() {
      return subtree != null || !ancestors.isEmpty();
    }

    @Override
    public Map.Entry<K, V> next() {
      while (subtree != null) {
        descend();
      }
      Node<K, V> node = ancestors.pop();
      subtree = node.right;
      return node.entry;
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public @Nullable V get(Object key) {
    Node<K, V> node = root;
    while (node != null) {
      int order = ((K) key).compareTo(node.entry.getKey());
      if (order == 0) {
        return node.entry.getValue();
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return weightOf(root) - 1;
  }

  /** The values in the order of their keys. */
  public List<V> valueList() {
    List<V> list = valueList;
    if (list == null) {
      list = List.copyOf(values());
      valueList = list;
    }
    return list;
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<K, V>> iterator() {
        return new Cursor<>(root);
      }

      @Override
      public int size() {
        return PersistentMap.this.size();
      }
    };
  }

  @Override
  public @Nullable Comparator<? super K> comparator() {
    return null;
  }

  @Override
  public SortedMap<K, V> subMap(K from, K to) {
    return tailMap(from).headMap(to);
  }

  @Override
  public SortedMap<K, V> headMap(K to) {
    return new PersistentMap<>(below(root, to));
  }

  @Override
  public SortedMap<K, V> tailMap(K from) {
    return new PersistentMap<>(atLeast(root, from));
  }

  private @Nullable Node<K, V> below(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    return node.entry.getKey().compareTo(key) < 0
        ? node.over(node.left, below(node.right, key))
        : below(node.left, key);
  }

  private @Nullable Node<K, V> atLeast(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    return node.entry.getKey().compareTo(key) < 0
        ? atLeast(node.right, key)
        : node.over(atLeast(node.left, key), node.right);
  }

  @Override
  public K firstKey() {
    return keySet().iterator().next();
  }

  @Override
  public K lastKey() {
    Node<K, V> node = root;
    if (node == null) {
      throw new NoSuchElementException();
    }
    while (node.right != null) {
      node = node.right;
    }
    return node.entry.getKey();
  }
}

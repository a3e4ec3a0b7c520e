package io.phenixdb.planner.plan.verification;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts the rules, operators and pairs of adjacent operators of plans. Thread-safe. */
public final class PlanCoverage {
  private final Map<Item, LongAdder> counts = new ConcurrentHashMap<>();

  /**
   * Something that is counted.
   *
   * @param kind rule, operator or pair
   */
  public record Item(String kind, String name) {}

  PlanCoverage() {}

  void add(Rule rule) {
    add(new Item("rule", rule.title()));
  }

  void add(PhysicalPlan operator) {
    String name = operator.getClass().getSimpleName();
    add(new Item("operator", name));
    Stream.concat(operator.inputs().stream(), operator.fallbacks().stream())
        .forEach(input -> add(new Item("pair", name + ">" + input.getClass().getSimpleName())));
  }

  private void add(Item item) {
    counts.computeIfAbsent(item, _ -> new LongAdder()).increment();
  }

  /** The counts by kind and name, with 0 for the rules and operators that never occurred. */
  public Map<Item, Long> counts() {
    Map<Item, Long> all = new TreeMap<>(Comparator.comparing(Item::kind).thenComparing(Item::name));
    for (Rule rule : Rule.values()) {
      all.put(new Item("rule", rule.title()), 0L);
    }
    operators(PhysicalPlan.class).forEach(name -> all.put(new Item("operator", name), 0L));
    counts.forEach((item, count) -> all.put(item, count.sum()));
    return all;
  }

  private static Stream<String> operators(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(PlanCoverage::operators)
        : Stream.of(type.getSimpleName());
  }
}

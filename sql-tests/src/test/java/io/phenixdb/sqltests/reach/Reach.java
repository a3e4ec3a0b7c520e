package io.phenixdb.sqltests.reach;

import io.phenixdb.sqltests.language.Universe.Group;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How often each generator ran each item under a judge. Confined to one thread. */
final class Reach {
  private static final int REQUIRED_PERCENT = 95;

  private final Map<String, Group> universe;
  private final Map<String, String> reasons = new TreeMap<>();
  private final Map<String, Map<String, Integer>> byGenerator = new LinkedHashMap<>();

  /**
   * An empty report.
   *
   * @param unreached the items that each reason explains
   */
  Reach(Map<String, Group> universe, Map<String, List<String>> unreached) {
    this.universe = universe;
    unreached.forEach((reason, items) -> items.forEach(item -> reasons.put(item, reason)));
  }

  /** Gives the reason of items that the engine parses but refuses. */
  void refuse(List<String> items, String statement) {
    items.forEach(item -> reasons.put(item, "The engine refuses it, as in " + statement));
  }

  void add(String generator, Map<String, Integer> counts) {
    byGenerator.put(generator, counts);
  }

  private int count(String item) {
    return byGenerator.values().stream().mapToInt(each -> each.getOrDefault(item, 0)).sum();
  }

  private List<String> itemsOf(Group group) {
    return universe.keySet().stream().filter(item -> universe.get(item) == group).sorted().toList();
  }

  private long reached(Collection<String> items) {
    return items.stream().filter(item -> count(item) > 0).count();
  }

  private boolean isEnough(Collection<String> items) {
    return 100 * reached(items) >= (long) REQUIRED_PERCENT * items.size();
  }

  /** What keeps the report from passing. */
  List<String> faults() {
    List<String> faults = new ArrayList<>();
    for (String item :
        Stream.concat(universe.keySet().stream(), reasons.keySet().stream()).distinct().toList()) {
      if (!universe.containsKey(item)) {
        faults.add(item + " has a reason, but does not exist");
      } else if (count(item) > 0 && reasons.containsKey(item)) {
        faults.add(item + " has a reason, but is reached");
      } else if (count(item) == 0 && !reasons.containsKey(item)) {
        faults.add(item + " is not reached");
      }
    }
    if (!Stream.of(Group.values()).map(this::itemsOf).allMatch(this::isEnough)) {
      faults.add("too few are reached: " + summary());
    }
    return faults;
  }

  List<String> summary() {
    List<String> lines = new ArrayList<>(List.of(summary("ALL", List.copyOf(universe.keySet()))));
    Stream.of(Group.values()).forEach(group -> lines.add(summary(group.name(), itemsOf(group))));
    return lines;
  }

  private String summary(String title, List<String> items) {
    return title + " " + share(items);
  }

  private String share(Collection<String> items) {
    double percent = 100.0 * reached(items) / items.size();
    return String.format(Locale.ROOT, "%d of %d (%.1f %%)", reached(items), items.size(), percent);
  }

  /** The report as values that tabs separate. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("group\titem\tjudged\t" + String.join("\t", byGenerator.keySet()) + "\treason");
    for (Group group : Group.values()) {
      for (String item : itemsOf(group)) {
        StringBuilder line = new StringBuilder(group + "\t" + item + "\t" + count(item) + "\t");
        byGenerator.values().forEach(each -> line.append(each.getOrDefault(item, 0)).append('\t'));
        lines.add(line + reasons.getOrDefault(item, ""));
      }
    }
    summary().forEach(line -> lines.add("# " + line));
    return lines;
  }
}

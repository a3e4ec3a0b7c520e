package io.phenixdb.executor.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScanKeysTest {
  @Test
  void aSkipScanFindsWhatAFilterDoes() {
    Random random = new Random(1);
    TreeMap<String, String> names = new TreeMap<>();
    for (int i = 0; i < 300; i++) {
      names.put(word(random, "a", "b", "c", "_", "😀", "\uffff"), "");
    }
    for (int i = 0; i < 2000; i++) {
      String pattern = word(random, "a", "b", "_", "_", "!_", "😀") + (i % 3 == 0 ? "%" : "");
      Pattern regex =
          Pattern.compile(pattern.replace("_", ".").replace("!.", "_").replace("%", ".*"));
      assertEquals(
          names.keySet().stream().filter(regex.asMatchPredicate()).toList(),
          like(pattern).select(names::tailMap, name -> name).map(Map.Entry::getKey).toList(),
          pattern);
    }
  }

  @Test
  void anUnderscoreDoesNotVisitAllNamesWithItsPrefix() {
    TreeMap<String, String> names = new TreeMap<>();
    IntStream.range(0, 5000).forEach(i -> names.put("item_" + i, ""));
    List<String> seeks = new ArrayList<>();
    assertEquals(
        1,
        like("item_77")
            .select(
                from -> {
                  seeks.add(from);
                  return names.tailMap(from);
                },
                name -> name)
            .count());
    assertTrue(seeks.size() < 10, seeks::toString);
  }

  private static ScanKeys.Names like(String pattern) {
    return new ScanKeys.Names(List.of(ScanKeys.NameFilter.like(pattern, "!")));
  }

  private static String word(Random random, String... letters) {
    return random
        .ints(random.nextInt(5), 0, letters.length)
        .mapToObj(i -> letters[i])
        .collect(Collectors.joining());
  }
}

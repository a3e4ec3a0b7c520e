package io.phenixdb.graphql;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Hands out the names of one GraphQL name space. Confined to one thread. */
final class Names {
  private final Set<String> taken;

  Names(String... reserved) {
    this.taken = new HashSet<>(List.of(reserved));
  }

  /** A valid name like the given one, which is free alone and with each suffix. */
  String take(String wanted, String... suffixes) {
    String valid = wanted.replaceAll("[^A-Za-z0-9_]", "_").replaceFirst("^(__+|(?=[0-9])|$)", "_");
    for (int number = 1; ; number++) {
      String name =
          number == 1 && !valid.equals("_") ? valid : valid.replaceFirst("_$", "") + "_" + number;
      List<String> all =
          Stream.concat(Stream.of(name), Arrays.stream(suffixes).map(name::concat)).toList();
      if (Collections.disjoint(taken, all)) {
        taken.addAll(all);
        return name;
      }
    }
  }

  boolean isTaken(String name) {
    return taken.contains(name);
  }
}

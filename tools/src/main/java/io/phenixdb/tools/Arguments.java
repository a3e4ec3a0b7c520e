package io.phenixdb.tools;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A command line whose options are taken out one by one. Confined to one thread. */
final class Arguments {
  private final List<String> left;

  Arguments(List<String> arguments) {
    this.left = new ArrayList<>(arguments);
  }

  /** Takes an option without a value, and returns whether it was given. */
  boolean flag(String name) {
    return left.removeIf(name::equals);
  }

  /** Takes an option and the value after it. */
  Optional<String> value(String name) {
    int position = left.indexOf(name);
    if (position < 0) {
      return Optional.empty();
    }
    left.remove(position);
    if (position == left.size()) {
      throw new IllegalArgumentException(name + " needs a value");
    }
    return Optional.of(left.remove(position));
  }

  /** Takes an option and the whole number after it. */
  Optional<Integer> number(String name) {
    return value(name)
        .map(text -> {
          if (!text.matches("\\d{1,9}")) {
            throw new IllegalArgumentException(name + " needs a number, not '" + text + "'");
          }
          return Integer.valueOf(text);
        });
  }

  /** Takes the flags for the test JVMs: {@code -D...}, {@code -X...} and agents. */
  List<String> jvmFlags() {
    List<String> flags = left.stream().filter(each -> each.matches("-(D|X|agentlib:).+")).toList();
    left.removeAll(flags);
    return flags;
  }

  /** What is left after all options were taken. */
  List<String> operands() {
    for (String each : left) {
      if (each.startsWith("-")) {
        throw new IllegalArgumentException("unknown option '" + each + "': see ./phenix --help");
      }
    }
    return List.copyOf(left);
  }
}

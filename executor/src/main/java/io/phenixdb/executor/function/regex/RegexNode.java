package io.phenixdb.executor.function.regex;

import java.util.List;
import java.util.stream.Stream;

/** A part of a parsed regular expression. Sources are in the syntax of {@link RegexTranslator}. */
sealed interface RegexNode {
  /** Which of its possible matches a part takes. */
  enum Preference {
    NONE,
    LONGEST,
    SHORTEST
  }

  /** One character out of a class. */
  record Characters(String source) implements RegexNode {}

  /** An anchor or a lookaround, which reads no character. */
  record Constraint(String source) implements RegexNode {}

  /** The text that a group has captured. */
  record BackReference(Group group) implements RegexNode {}

  /** A capturing group. */
  record Group(int number, RegexNode body) implements RegexNode {}

  record Sequence(List<RegexNode> items) implements RegexNode {}

  record Choice(List<RegexNode> branches) implements RegexNode {}

  /** A quantified part. The preference {@code own} is NONE for a single count. */
  record Repetition(RegexNode body, int min, int max, Preference own) implements RegexNode {
    static final int UNBOUNDED = Integer.MAX_VALUE;

    /** What remains after one repetition. */
    Repetition lessOne() {
      return new Repetition(
          body, Math.max(0, min - 1), max == UNBOUNDED ? max : max - 1, preference());
    }
  }

  private List<RegexNode> children() {
    return switch (this) {
      case Characters _, Constraint _, BackReference _ -> List.of();
      case Group group -> List.of(group.body);
      case Sequence sequence -> sequence.items;
      case Choice choice -> choice.branches;
      case Repetition repetition -> List.of(repetition.body);
    };
  }

  /** This part and all that it contains, from left to right. */
  default Stream<RegexNode> parts() {
    return Stream.concat(Stream.of(this), children().stream().flatMap(RegexNode::parts));
  }

  /** That of its first quantifier. Alternatives prefer the longest match. */
  default Preference preference() {
    Preference result =
        this instanceof Choice
            ? Preference.LONGEST
            : this instanceof Repetition repetition ? repetition.own : Preference.NONE;
    for (RegexNode child : children()) {
      result = result == Preference.NONE ? child.preference() : result;
    }
    return result;
  }

  /** Whether it has a group or a back reference. */
  default boolean captures() {
    boolean found = this instanceof Group || this instanceof BackReference;
    for (RegexNode child : children()) {
      found = found || child.captures();
    }
    return found;
  }
}

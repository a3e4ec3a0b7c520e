package io.phenixdb.executor.function.regex;

import com.google.re2j.Pattern;
import io.phenixdb.executor.function.regex.AsciiProgram.CharacterSet;
import io.phenixdb.executor.function.regex.AsciiProgram.Operation;
import io.phenixdb.executor.function.regex.AsciiProgram.Step;
import io.phenixdb.executor.function.regex.RegexNode.Repetition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a pattern of {@link RegexTranslator}, which RE2/J has accepted, to an {@link
 * AsciiProgram}. RE2/J tells which characters a class contains. It keeps the patterns with inner
 * flags, line or word anchors, repetitions of what may be empty, or many branches. Used for one
 * pattern.
 */
final class AsciiCompiler {
  private static final int MAX_STEPS = 1_000;
  private static final int MAX_PATTERN_LENGTH = 1_000;
  private static final int UNBOUNDED = -1;

  private final int flags;
  private final Map<String, CharacterSet> sets = new HashMap<>();

  private boolean supported = true;

  /**
   * Steps whose targets are relative, so that they can be copied, and how a match of them starts.
   */
  private record Fragment(List<Step> steps, CharacterSet first, boolean mayBeEmpty) {
    static final Fragment EMPTY = new Fragment(List.of(), CharacterSet.NONE, true);

    static Fragment of(Operation operation, int target, int alternative) {
      return new Fragment(
          List.of(new Step(operation, target, alternative)), CharacterSet.NONE, true);
    }

    int size() {
      return steps.size();
    }

    Fragment then(Fragment next) {
      List<Step> both = new ArrayList<>(steps);
      both.addAll(next.steps);
      return new Fragment(
          both, mayBeEmpty ? first.or(next.first) : first, mayBeEmpty && next.mayBeEmpty);
    }
  }

  private AsciiCompiler(int flags) {
    this.flags = flags;
  }

  /** The program, or null if the pattern is left to RE2/J. */
  static @Nullable AsciiProgram compile(Pattern linear) {
    if (linear.pattern().length() > MAX_PATTERN_LENGTH
        || !(RegexParser.parse(linear.pattern()) instanceof RegexNode tree)) {
      return null;
    }
    AsciiCompiler compiler = new AsciiCompiler(linear.flags());
    Fragment whole = compiler.fragment(tree).then(Fragment.of(Operation.MATCH, 0, 0));
    List<Step> steps = new ArrayList<>();
    int branches = 0;
    for (Step step : whole.steps()) {
      boolean branching =
          step.operation() == Operation.BRANCH || step.operation() == Operation.READ_MANY;
      steps.add(
          new Step(
              step.operation(),
              step.set(),
              step.target(),
              step.alternative(),
              branching ? 1L << branches++ : 0));
    }
    return compiler.supported && branches <= AsciiProgram.MAX_BRANCHES
        ? new AsciiProgram(
            steps.toArray(Step[]::new),
            linear.groupCount(),
            (linear.flags() & Pattern.LONGEST_MATCH) != 0,
            whole.mayBeEmpty() ? null : whole.first())
        : null;
  }

  private Fragment fragment(RegexNode node) {
    return switch (node) {
      case RegexNode.Characters(String source) -> {
        CharacterSet set = sets.computeIfAbsent(source, this::characters);
        yield new Fragment(List.of(new Step(Operation.READ, set)), set, false);
      }
      case RegexNode.Constraint(String source) ->
          source.equals("\\A") || (source.equals("^") && (flags & Pattern.MULTILINE) == 0)
              ? Fragment.of(Operation.AT_START, 0, 0)
              : source.equals("\\z") ? Fragment.of(Operation.AT_END, 0, 0) : unsupported();
      case RegexNode.BackReference _ -> unsupported();
      case RegexNode.Group(int number, RegexNode body) ->
          Fragment.of(Operation.SAVE, 2 * number, 0)
              .then(fragment(body))
              .then(Fragment.of(Operation.SAVE, 2 * number + 1, 0));
      case RegexNode.Sequence(List<RegexNode> items) ->
          items.stream().map(this::fragment).reduce(Fragment.EMPTY, this::bounded);
      case RegexNode.Choice(List<RegexNode> branches) ->
          branches.reversed().stream()
              .map(this::fragment)
              .reduce((other, one) -> either(one, other))
              .orElseThrow();
      case Repetition repetition -> repeated(repetition);
    };
  }

  private Fragment bounded(Fragment first, Fragment next) {
    return first.size() + next.size() > MAX_STEPS ? unsupported() : first.then(next);
  }

  private static Fragment either(Fragment one, Fragment other) {
    Fragment both =
        Fragment.of(Operation.BRANCH, 1, one.size() + 2)
            .then(one)
            .then(Fragment.of(Operation.JUMP, other.size() + 1, 0))
            .then(other);
    return new Fragment(
        both.steps(), one.first().or(other.first()), one.mayBeEmpty() || other.mayBeEmpty());
  }

  private CharacterSet characters(String atom) {
    int code =
        atom.startsWith("\\x{")
            ? Integer.parseInt(atom, 3, atom.length() - 1, 16)
            : atom.length() == 1 && !atom.equals(".") ? atom.charAt(0) : Integer.MAX_VALUE;
    if (code < 128 && (flags & Pattern.CASE_INSENSITIVE) == 0) {
      return CharacterSet.of(code);
    }
    Pattern compiled = Pattern.compile(atom, flags);
    return IntStream.range(0, 128)
        .filter(c -> compiled.matches(Character.toString(c)))
        .mapToObj(CharacterSet::of)
        .reduce(CharacterSet.NONE, CharacterSet::or);
  }

  private Fragment repeated(Repetition repetition) {
    Fragment body = fragment(repetition.body());
    boolean lazy = repetition.own() == RegexNode.Preference.SHORTEST;
    int least = repetition.min();
    int most = repetition.max() == Repetition.UNBOUNDED ? UNBOUNDED : repetition.max();
    if (body.mayBeEmpty() || most == 0 || (long) body.size() * Math.max(least, most) > MAX_STEPS) {
      return unsupported();
    }
    Fragment tail = most == UNBOUNDED ? loop(body, lazy) : Fragment.EMPTY;
    for (int i = least; i < most; i++) {
      tail = optional(body.then(tail), lazy);
    }
    for (int i = 0; i < least; i++) {
      tail = body.then(tail);
    }
    return tail;
  }

  private static Fragment loop(Fragment body, boolean lazy) {
    return body.size() == 1 && !lazy
        ? new Fragment(List.of(new Step(Operation.READ_MANY, body.first())), body.first(), true)
        : optional(body.then(Fragment.of(Operation.JUMP, -body.size() - 1, 0)), lazy);
  }

  private static Fragment optional(Fragment body, boolean lazy) {
    int behind = body.size() + 1;
    Fragment branch = Fragment.of(Operation.BRANCH, lazy ? behind : 1, lazy ? 1 : behind);
    return new Fragment(branch.then(body).steps(), body.first(), true);
  }

  private Fragment unsupported() {
    supported = false;
    return Fragment.EMPTY;
  }
}

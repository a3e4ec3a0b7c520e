package io.phenixdb.executor.function.regex;

import com.google.re2j.Pattern;
import io.phenixdb.executor.function.regex.AsciiProgram.CharacterSet;
import io.phenixdb.executor.function.regex.AsciiProgram.Operation;
import io.phenixdb.executor.function.regex.AsciiProgram.Step;
import java.util.ArrayList;
import java.util.Arrays;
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

  private final String pattern;
  private final int flags;
  private final Map<String, CharacterSet> sets = new HashMap<>();
  private int at;
  private int groups;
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

  private AsciiCompiler(String pattern, int flags) {
    this.pattern = pattern;
    this.flags = flags;
  }

  /** The program, or null if the pattern is left to RE2/J. */
  static @Nullable AsciiProgram compile(Pattern linear) {
    if (linear.pattern().length() > MAX_PATTERN_LENGTH) {
      return null;
    }
    AsciiCompiler compiler = new AsciiCompiler(linear.pattern(), linear.flags());
    Fragment whole = compiler.alternatives().then(Fragment.of(Operation.MATCH, 0, 0));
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
            compiler.groups,
            (linear.flags() & Pattern.LONGEST_MATCH) != 0,
            whole.mayBeEmpty() ? null : whole.first())
        : null;
  }

  private Fragment alternatives() {
    Fragment one = Fragment.EMPTY;
    while (supported && at < pattern.length() && "|)".indexOf(pattern.charAt(at)) < 0) {
      one = one.then(repeated(atom()));
      supported &= one.size() <= MAX_STEPS;
    }
    if (!supported || !take("|")) {
      return one;
    }
    Fragment other = alternatives();
    Fragment both =
        Fragment.of(Operation.BRANCH, 1, one.size() + 2)
            .then(one)
            .then(Fragment.of(Operation.JUMP, other.size() + 1, 0))
            .then(other);
    return new Fragment(
        both.steps(), one.first().or(other.first()), one.mayBeEmpty() || other.mayBeEmpty());
  }

  private Fragment atom() {
    int start = at;
    if (take("(")) {
      return group();
    } else if (take("\\A") || ((flags & Pattern.MULTILINE) == 0 && take("^"))) {
      return Fragment.of(Operation.AT_START, 0, 0);
    } else if (take("\\z")) {
      return Fragment.of(Operation.AT_END, 0, 0);
    } else if (take("^") || take("$") || take("\\b") || take("\\B")) {
      return unsupported();
    } else if (take("[")) {
      at = pattern.indexOf(']', at) + 1; // The translator writes a literal bracket as a code.
    } else if (take("\\x") || take("\\p") || take("\\P")) {
      at = pattern.indexOf('}', at) + 1;
    } else {
      take("\\");
      at = pattern.offsetByCodePoints(at, 1);
    }
    CharacterSet set = sets.computeIfAbsent(pattern.substring(start, at), this::characters);
    return new Fragment(List.of(new Step(Operation.READ, set)), set, false);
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

  private Fragment group() {
    int number = take("?:") ? 0 : ++groups;
    if (pattern.startsWith("?", at)) {
      return unsupported();
    }
    Fragment inner = alternatives();
    take(")");
    return number == 0
        ? inner
        : Fragment.of(Operation.SAVE, 2 * number, 0)
            .then(inner)
            .then(Fragment.of(Operation.SAVE, 2 * number + 1, 0));
  }

  private Fragment repeated(Fragment body) {
    if (take("*")) {
      return repeated(body, 0, UNBOUNDED);
    } else if (take("+")) {
      return repeated(body, 1, UNBOUNDED);
    } else if (take("?")) {
      return repeated(body, 0, 1);
    } else if (!take("{")) {
      return body;
    }
    int end = pattern.indexOf('}', at);
    String[] bounds = pattern.substring(at, end).split(",", -1);
    at = end + 1;
    if (Arrays.stream(bounds).anyMatch(bound -> bound.length() > 1 && bound.startsWith("0"))) {
      return unsupported(); // RE2/J reads these braces as literal characters.
    }
    String most = bounds[bounds.length - 1];
    return repeated(
        body, Integer.parseInt(bounds[0]), most.isEmpty() ? UNBOUNDED : Integer.parseInt(most));
  }

  private Fragment repeated(Fragment body, int least, int most) {
    boolean lazy = take("?");
    if (body.mayBeEmpty()
        || most == 0
        || pattern.startsWith("{", at)
        || (long) body.size() * Math.max(least, most) > MAX_STEPS) {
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

  private boolean take(String text) {
    boolean found = pattern.startsWith(text, at);
    at += found ? text.length() : 0;
    return found;
  }
}

package io.phenixdb.storage.index.gpu;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An interpreter for one entry of a PTX text, as far as our kernels use the language; it refuses
 * all else, and the reading of a register that was not written. Threads run one after the other.
 */
final class PtxKernel {
  private static final Pattern ENTRY =
      Pattern.compile("\\.entry (\\w+)\\(([^)]*)\\)\\s*\\{([^}]*)}");
  private static final Pattern STATEMENT = Pattern.compile("(?:@(%\\w+) )?([\\w.]+) ?(.*)");
  private static final int MOST_STEPS = 10_000_000;

  /** The card's global memory, a word at a time. */
  interface Memory {
    int load(long address);

    void store(long address, int word);
  }

  private enum Kind {
    COMPUTE,
    LOAD,
    STORE,
    BRANCH,
    RETURN
  }

  /**
   * A statement; operands are places in the values, 0 standing for none.
   *
   * @param reads a bit for each register that must have been written
   */
  private record Step(
      Kind kind,
      PtxOperations.Operation operation,
      int guard,
      int target,
      int a,
      int b,
      int c,
      long reads,
      String text) {}

  /** Places of registers, parameters and constants, the registers first. */
  private final Map<String, Integer> places = new HashMap<>(Map.of("0", 0));

  private final Map<String, Integer> labels = new HashMap<>();
  private final List<String[]> parameters = new ArrayList<>();
  private final long[] constants = new long[256];
  private final int registers;
  private final Step[] steps;

  /** The entries of a text by their names. */
  static Map<String, PtxKernel> parse(String text) {
    Map<String, PtxKernel> kernels = new HashMap<>();
    Matcher entry = ENTRY.matcher(text.replaceAll("//.*", ""));
    while (entry.find()) {
      kernels.put(entry.group(1), new PtxKernel(entry.group(2), entry.group(3)));
    }
    return kernels;
  }

  private PtxKernel(String head, String body) {
    List<String> statements = new ArrayList<>();
    for (String piece : body.replace(":", ":;").split(";")) {
      String statement = piece.strip().replaceAll("\\s+", " ");
      if (statement.startsWith(".reg ")) {
        Arrays.stream(statement.split(" ", 3)[2].split(", ")).forEach(this::declare);
      } else if (statement.endsWith(":")) {
        labels.put(statement.replace(":", ""), statements.size());
      } else if (!statement.isEmpty()) {
        statements.add(statement);
      }
    }
    registers = places.size();
    if (registers > Long.SIZE) {
      throw new IllegalArgumentException("too many registers");
    }
    List.of("%tid.x", "%ctaid.x", "%ntid.x").forEach(this::declare);
    for (String parameter : head.split(",")) {
      String[] words = parameter.strip().split("\\s+");
      parameters.add(words);
      declare(words[1] + words[2]);
    }
    steps = statements.stream().map(this::step).toArray(Step[]::new);
  }

  private void declare(String name) {
    places.put(name, places.size());
  }

  private int place(String operand) {
    if (!places.containsKey(operand)) {
      constants[places.size()] =
          operand.startsWith("0f")
              ? Long.parseLong(operand.substring(2), 16)
              : Integer.toUnsignedLong(Integer.parseInt(operand));
      declare(operand);
    }
    return places.get(operand);
  }

  private Step step(String text) {
    Matcher parts = STATEMENT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(text);
    }
    int guard = parts.group(1) == null ? 0 : place(parts.group(1));
    String name = parts.group(2);
    String[] operands = parts.group(3).replaceAll("[\\[\\]]", "").split(", ");
    PtxOperations.Operation copy = PtxOperations.named("mov.u32");
    return switch (name) {
      case "ret" -> step(text, Kind.RETURN, copy, guard, 0);
      case "bra" -> step(text, Kind.BRANCH, copy, guard, labels.get(operands[0]));
      case "ld.param.u32", "ld.param.u64", "ld.param.f32" ->
          step(
              text, Kind.COMPUTE, copy, guard, place(operands[0]), name.substring(8) + operands[1]);
      case "ld.global.u32", "ld.global.f32" ->
          step(text, Kind.LOAD, copy, guard, place(operands[0]), operands[1].split("\\+"));
      case "st.global.u32", "st.global.f32" ->
          step(text, Kind.STORE, copy, guard, 0, (operands[1] + "+" + operands[0]).split("\\+"));
      default ->
          step(
              text,
              Kind.COMPUTE,
              PtxOperations.named(name),
              guard,
              place(operands[0]),
              Arrays.copyOfRange(operands, 1, operands.length));
    };
  }

  private Step step(
      String text,
      Kind kind,
      PtxOperations.Operation operation,
      int guard,
      int target,
      String... sources) {
    int[] read = new int[3];
    long reads = 0;
    for (int i = 0; i < sources.length; i++) {
      read[i] = place(sources[i]);
      reads |= read[i] < registers ? 1L << read[i] : 0;
    }
    return new Step(kind, operation, guard, target, read[0], read[1], read[2], reads, text);
  }

  /**
   * Runs all threads of a grid.
   *
   * @param arguments a pointer to each parameter's value
   */
  @SuppressWarnings("restricted")
  void launch(int blocks, int width, MemorySegment arguments, Memory memory) {
    long[] values = constants.clone();
    MemorySegment pointers = arguments.reinterpret(parameters.size() * ADDRESS.byteSize());
    for (int i = 0; i < parameters.size(); i++) {
      String[] words = parameters.get(i);
      MemorySegment value = pointers.getAtIndex(ADDRESS, i).reinterpret(Long.BYTES);
      values[place(words[1] + words[2])] =
          words[1].equals(".u64")
              ? value.get(JAVA_LONG, 0)
              : Integer.toUnsignedLong(value.get(JAVA_INT, 0));
    }
    values[registers + 2] = width;
    for (int block = blocks - 1; block >= 0; block--) {
      values[registers + 1] = block;
      for (int thread = 0; thread < width; thread++) {
        values[registers] = thread;
        run(values, memory);
      }
    }
  }

  private void run(long[] values, Memory memory) {
    long written = 1;
    int next = 0;
    for (int done = 0; done < MOST_STEPS; done++) {
      Step step = steps[next++];
      boolean skipped = step.guard != 0 && values[step.guard] == 0;
      if (((1L << step.guard | (skipped ? 0 : step.reads)) & ~written) != 0) {
        throw new IllegalStateException("a register was not written before " + step.text);
      }
      if (skipped) {
        continue;
      }
      if (step.kind == Kind.COMPUTE) {
        values[step.target] = step.operation.apply(values[step.a], values[step.b], values[step.c]);
        written |= 1L << step.target;
      } else if (step.kind == Kind.LOAD) {
        values[step.target] = Integer.toUnsignedLong(memory.load(values[step.a] + values[step.b]));
        written |= 1L << step.target;
      } else if (step.kind == Kind.STORE) {
        memory.store(values[step.b] + values[step.c], (int) values[step.a]);
      } else if (step.kind == Kind.BRANCH) {
        next = step.target;
      } else {
        return;
      }
    }
    throw new IllegalStateException("a thread does not end");
  }
}

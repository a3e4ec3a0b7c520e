package io.phenixdb.benchmarks.adaptive;

import io.phenixdb.benchmarks.adaptive.Walks.Walk;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Pages with links, and the walks of people along them in the order of time.
 *
 * @param links for each page, those that it links to in ascending order
 */
record Walks(int[][] links, List<Walk> walks) {
  private static final long GENERATED_START_SECONDS = 1_300_000_000;

  /**
   * One visit.
   *
   * @param pages as they were shown, with those that the back button returned to
   * @param clicks the positions of the pages that a link led to
   */
  record Walk(Instant start, int[] pages, BitSet clicks) {}

  /**
   * The data of a run: Wikispeedia's {@code links.tsv} and {@code paths.tsv}, or generated walks.
   */
  static Walks of(Workbench bench) throws IOException {
    return bench.data() instanceof Path folder
        ? read(folder)
        : generated(bench.scale().isQuick() ? 300 : 15_000);
  }

  /** Whether a walk is among the last fifth, on which suggestions are judged. */
  boolean isJudged(int walk) {
    return walk >= walks.size() * 4 / 5;
  }

  private static Walks read(Path folder) throws IOException {
    Map<String, Integer> ids = new HashMap<>();
    Function<String, Integer> id = name -> ids.computeIfAbsent(name, _ -> ids.size());
    Map<Integer, List<Integer>> targets = new HashMap<>();
    for (String line : Files.readAllLines(folder.resolve("links.tsv"))) {
      String[] ends = line.split("\t", -1);
      targets.computeIfAbsent(id.apply(ends[0]), _ -> new ArrayList<>()).add(id.apply(ends[1]));
    }
    List<Walk> walks = new ArrayList<>();
    for (String line : Files.readAllLines(folder.resolve("paths.tsv"))) {
      String[] fields = line.split("\t", -1);
      String[] steps = fields[3].split(";", -1);
      Deque<Integer> history = new ArrayDeque<>();
      int[] pages = new int[steps.length];
      BitSet clicks = new BitSet();
      for (int i = 0; i < steps.length; i++) {
        if (!steps[i].equals("<")) {
          history.push(id.apply(steps[i]));
          clicks.set(i, i > 0);
        } else if (history.size() > 1) {
          history.pop();
        }
        pages[i] = history.getFirst();
      }
      walks.add(new Walk(Instant.ofEpochSecond(Long.parseLong(fields[1])), pages, clicks));
    }
    int[][] links = new int[ids.size()][];
    Arrays.setAll(
        links,
        page ->
            targets.getOrDefault(page, List.of()).stream()
                .mapToInt(Integer::intValue)
                .distinct()
                .sorted()
                .toArray());
    return new Walks(links, walks);
  }

  /** Walks over two years that prefer a few links of each page, and change them four times. */
  private static Walks generated(int count) {
    Random random = new Random(7);
    int[][] links = new int[count / 30 + 30][];
    Arrays.setAll(
        links,
        page ->
            random
                .ints(0, links.length)
                .filter(to -> to != page)
                .distinct()
                .limit(20)
                .sorted()
                .toArray());
    List<Walk> walks = new ArrayList<>();
    for (int walk = 0; walk < count; walk++) {
      int[] pages = new int[random.nextInt(2, 9)];
      pages[0] = random.nextInt(links.length);
      for (int i = 1; i < pages.length; i++) {
        int[] choices = links[pages[i - 1]];
        int rank = Integer.numberOfTrailingZeros(random.nextInt());
        pages[i] = choices[(pages[i - 1] + 3 * (5 * walk / count) + 7 * rank) % choices.length];
      }
      BitSet clicks = new BitSet();
      clicks.set(1, pages.length);
      long seconds = TimeUnit.DAYS.toSeconds(730) * walk / count;
      walks.add(new Walk(Instant.ofEpochSecond(GENERATED_START_SECONDS + seconds), pages, clicks));
    }
    return new Walks(links, walks);
  }
}

package io.phenixdb.storage.index.gpu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.TestVectors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When the card is not used, or no longer: the answers are the same, and nothing is left behind.
 */
class GpuFallbackTest {
  private static final int DIMENSION = 2;
  private static final TestVectors VECTORS = new TestVectors(DIMENSION, 20, 2, 0.3f, 1);
  private static final float[] QUERY = VECTORS.draw(1, 2);

  private final StandInDriver driver = new StandInDriver();

  @AfterEach
  void allIsGivenBack() {
    driver.close();
  }

  private static TwinIndexes twins(Gpu gpu, int count) {
    return TwinIndexes.exact(gpu, DIMENSION, Distance.EUCLIDEAN, VECTORS.draw(count, 3));
  }

  private static String statusAfterSearch(Gpu gpu) {
    try (TwinIndexes twins = twins(gpu, 512)) {
      twins.nearest(QUERY, 1, RowFilter.ALL);
      return twins.status();
    }
  }

  /** Opens the card, copies, searches, grows, routes and closes. */
  private static void useInEveryWay(Gpu gpu) {
    try (TwinIndexes twins = twins(gpu, 256)) {
      twins.nearest(QUERY, 1, RowFilter.ALL);
      twins.add(VECTORS.draw(64, 4));
      twins.within(QUERY, 0.5);
      RandomTree tree = new RandomTree(new Random(5), DIMENSION, 4, 2, 3);
      int[] leaves = twins.helped.accelerator().route(tree);
      if (leaves != null) {
        tree.assertRouted(leaves);
      }
    }
  }

  @Test
  @Tag("long")
  void whicheverCallFailsTheAnswersAreTheSame() {
    useInEveryWay(driver.gpu(StandInDriver.EAGER));
    List<String> calls = driver.calls();
    for (int call = 0; call < calls.size(); call++) {
      int failing = call;
      String function = calls.get(call);
      // The changes of the context and the rounds of the trial repeat themselves.
      boolean repeats = function.matches("cuCtxP.*") || call < calls.indexOf("cuMemFree_v2");
      if (repeats
          && Collections.frequency(calls.subList(0, call), function) >= 3
          && call % 25 != 0) {
        continue;
      }
      boolean forGood = call % 2 == 0;
      driver.fail((number, name) ->
          number == failing || (forGood && number > failing) ? StandInDriver.LAUNCH_FAILED : 0);
      Gpu gpu = driver.gpu(StandInDriver.EAGER);
      useInEveryWay(gpu);
      assertTrue(
          String.valueOf(gpu.failure()).endsWith(": CUDA_ERROR_LAUNCH_FAILED"),
          function + " " + gpu.failure());
      driver.assertAllIsGivenBack();
    }
  }

  @Test
  void aWantOfMemoryPassesAndLeavesNothingAllocated() {
    Gpu gpu = driver.gpu(StandInDriver.EAGER);
    try (TwinIndexes keeper = twins(gpu, 256)) {
      keeper.nearest(QUERY, 1, RowFilter.ALL);
      long held = driver.usedBytes();
      driver.fail((number, name) -> 0);
      useInEveryWay(gpu);
      List<String> calls = driver.calls();
      for (int call = 0; call < calls.size(); call++) {
        int failing = call;
        if (calls.get(call).equals("cuMemAlloc_v2")) {
          driver.fail((number, name) -> number == failing ? StandInDriver.OUT_OF_MEMORY : 0);
          useInEveryWay(gpu);
          assertEquals(held, driver.usedBytes());
          assertNull(gpu.failure());
        }
      }
    }
  }

  @Test
  void aCardThatHasFailedIsNotCalledAgain() {
    driver.fail((number, name) -> StandInDriver.NO_DEVICE);
    Gpu gpu = driver.gpu(StandInDriver.EAGER);
    assertEquals("not used: cuInit: CUDA_ERROR_NO_DEVICE", statusAfterSearch(gpu));
    useInEveryWay(gpu);
    assertEquals(List.of("cuInit"), driver.calls());
    driver.fail((number, name) -> 4711);
    assertEquals(
        "not used: cuInit: error 4711", statusAfterSearch(driver.gpu(StandInDriver.EAGER)));
  }

  @Test
  void aMissingLibraryOrFunctionIsNamed() {
    Gpu none = new Gpu(() -> CudaDriver.library("libphenix-none.so"), StandInDriver.EAGER, () -> 0);
    assertEquals("not used: there is no libphenix-none.so", statusAfterSearch(none));
    Gpu old =
        new Gpu(
            () -> name -> name.endsWith("_v2") ? Optional.empty() : driver.find(name),
            StandInDriver.EAGER,
            () -> 0);
    assertEquals("not used: the driver has no cuCtxCreate_v2", statusAfterSearch(old));
  }

  @Test
  void aJvmWithoutNativeAccessWarnsOfNothing() throws IOException, InterruptedException {
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(java, "-cp", classPath, Search.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    assertTrue(
        output.contains("not used: the JVM was started without --enable-native-access"), output);
    assertFalse(output.contains("restricted"), output);
  }

  /** Searches with this machine's card, if it may. */
  static final class Search {
    public static void main(String[] arguments) {
      System.out.println(statusAfterSearch(Gpu.ofThisMachine(StandInDriver.EAGER)));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "abs.f32 %t, %t;|mov.f32 %t, %t;|MANHATTAN",
        "sqrt.rn.f32 %t, %third;|mov.f32 %t, %third;|COSINE",
        "min.f32 %smallest, %smallest, %key;|mov.f32 %smallest, %key;|EUCLIDEAN"
      })
  void aCardThatComputesOtherwiseFailsItsTrial(String right, String wrong, Distance distance) {
    driver.miscompile(text -> text.replace(right, wrong));
    assertEquals(
        "not used: the card's results for " + distance + " are not the processor's",
        statusAfterSearch(driver.gpu(StandInDriver.EAGER)));
  }

  @Test
  void aCardThatFindsOtherLeavesIsGivenUp() {
    driver.miscompile(
        text -> text.replace("@%is mov.u32 %leaf, %place;", "mov.u32 %leaf, %place;"));
    Gpu gpu = driver.gpu(StandInDriver.EAGER);
    try (TwinIndexes twins = twins(gpu, 64)) {
      assertNull(twins.helped.accelerator().route(new RandomTree(new Random(1), 4, 64, 1, 9)));
      assertEquals("the card has found another leaf than the processor", gpu.failure());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "abs.f32 %t, %t;|mov.f32 %t, %t;",
        "@%is mov.u32 %leaf, %place;|mov.u32 %leaf, %place;"
      })
  void aWrongKernelIsFoundBeforeTheFirstUseAndLoggedOnce(String right, String wrong) {
    driver.miscompile(text -> text.replace(right, wrong));
    List<String> warnings = new ArrayList<>();
    Logger log = Logger.getLogger(Gpu.class.getName());
    log.setFilter(
        line -> line.getLevel().equals(Level.WARNING) && !warnings.add(line.getMessage()));
    try {
      Gpu gpu = driver.gpu(StandInDriver.EAGER);
      assertTrue(statusAfterSearch(gpu).startsWith("not used: the card"));
      useInEveryWay(gpu);
      assertEquals(
          List.of("The GPU is not used, the processor does its work: " + gpu.failure()), warnings);
    } finally {
      log.setFilter(null);
    }
  }

  /** Time passes in the driver alone. */
  private long driverNanos() {
    return 1000L * driver.calls().size();
  }

  @Test
  void aCardThatScansSlowerThanACoreIsNotUsed() {
    String status =
        statusAfterSearch(new Gpu(() -> driver, StandInDriver.EAGER, this::driverNanos));
    assertTrue(status.startsWith("not used: the card is slower than a core"), status);
  }

  @Test
  void aCardThatRoutesSlowerGetsSearchesAlone() {
    AtomicBoolean slow = new AtomicBoolean();
    Gpu gpu = new Gpu(() -> driver, StandInDriver.EAGER, () -> slow.get() ? driverNanos() : 0);
    try (TwinIndexes twins = twins(gpu, 512)) {
      twins.nearest(QUERY, 1, RowFilter.ALL);
      slow.set(true);
      Accelerator accelerator = twins.helped.accelerator();
      for (int i = 0; i < 3; i++) {
        assertTrue(accelerator.routes(64));
        assertNotNull(accelerator.route(new RandomTree(new Random(i), DIMENSION, 4, 2, 3)));
      }
      assertFalse(accelerator.routes(64));
      twins.nearest(QUERY, 1, RowFilter.ALL);
      assertEquals(
          "Stand-in: 512 vectors held, 2 searches, 9 vectors routed; the processor routes faster",
          twins.status());
    }
  }

  @Test
  void smallOrRareWorkLoadsNothing() {
    try (TwinIndexes small = twins(driver.gpu(GpuLimits.defaults()), 5000);
        TwinIndexes rare = twins(driver.gpu(new GpuLimits(0, 5 * 1024, 1 << 20, 0, 1, 1)), 512)) {
      for (int i = 0; i < 3; i++) {
        small.nearest(QUERY, 1, RowFilter.ALL);
        rare.nearest(QUERY, 1, RowFilter.ALL);
      }
      rare.nearest(QUERY, 100, RowFilter.ALL);
      assertFalse(small.helped.accelerator().routes(1 << 16));
      assertEquals("not needed so far", small.status());
      assertEquals(List.of(), driver.calls());
      rare.nearest(QUERY, 1, RowFilter.ALL);
      assertEquals(1, Collections.frequency(driver.calls(), "cuInit"));
    }
  }

  @Test
  void vectorsAreCopiedInStepsAndOnce() {
    Gpu gpu = driver.gpu(new GpuLimits(0, 0, 400 * DIMENSION, 0, 1, 1));
    try (TwinIndexes twins = twins(gpu, 1000)) {
      for (int held : new int[] {384, 768, 960}) {
        twins.nearest(QUERY, 1, RowFilter.ALL);
        assertTrue(twins.status().contains(held + " vectors held"), twins.status());
      }
      long before = driver.uploadedBytes();
      twins.nearest(QUERY, 1, RowFilter.ALL);
      assertEquals(QUERY.length * Float.BYTES, driver.uploadedBytes() - before);
    }
  }

  @Test
  void aSmallCardHoldsAPartAndTheProcessorRanksTheRest() {
    float[] rows = new TestVectors(32, 20, 4, 0.3f, 1).draw(3000, 2);
    Gpu gpu = driver.gpu(StandInDriver.EAGER);
    try (TwinIndexes twins = TwinIndexes.exact(gpu, 32, Distance.EUCLIDEAN, rows)) {
      driver.othersTake(600_000);
      for (int row : new int[] {5, 2995}) {
        float[] query = Arrays.copyOfRange(rows, row * 32, row * 32 + 32);
        assertEquals(row + 1, twins.nearest(query, 1, RowFilter.ALL).rowIds()[0]);
      }
      assertEquals("Stand-in: 1408 vectors held, 2 searches, 0 vectors routed", twins.status());
    }
  }

  @Test
  void vectorsThatCannotBeReadFailTheSearchAndAreCopiedLater() {
    int count = 8192 + 64;
    float[] rows = VECTORS.draw(count, 3);
    AtomicBoolean reachable = new AtomicBoolean(true);
    Gpu gpu = driver.gpu(StandInDriver.EAGER);
    try (TwinIndexes twins = TwinIndexes.exact(gpu, DIMENSION, Distance.EUCLIDEAN, rows)) {
      twins
          .helped
          .store()
          .readFrom(
              new TableVectors() {

                @Override
                public boolean read(long rowId, float[] out, int offset) {
                  if (!reachable.get()) {
                    throw new DatabaseException(SqlState.DATA_EXCEPTION, "out of reach");
                  }
                  System.arraycopy(rows, (int) (rowId - 1) * DIMENSION, out, offset, DIMENSION);
                  return true;
                }
              });
      reachable.set(false);
      assertThrows(
          DatabaseException.class, () -> twins.helped.nearest(QUERY, 1, 100, RowFilter.ALL));
      reachable.set(true);
      assertTrue(twins.nearest(QUERY, 3, RowFilter.ALL).vectorsRanked() < 1000);
    }
  }
}

package io.phenixdb.storage.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a process gets that was not started with the module of the Vector API. */
@Tag("long")
@Tag("required")
class KernelChoiceTest {

  /** Runs in a process of its own, without {@code --add-modules}. */
  static final class Probe {
    private Probe() {}

    public static void main(String[] arguments) {
      float[] vector = {1, 2, 3};
      System.out.println(
          VectorKernels.best().description()
              + " "
              + VectorKernels.best().dot(vector, 0, vector, 0, 3));
    }
  }

  @Test
  void kernelsLoadWithoutTheVectorModule() throws IOException, InterruptedException {
    assertEquals("scalar 14.0", probe("-ea"));
  }

  @Test
  void theModuleIsLoadedLaterWhereThatIsAllowed() throws IOException, InterruptedException {
    assertEquals(
        VectorKernels.best().description() + " 14.0",
        probe("--add-exports=java.base/jdk.internal.module=ALL-UNNAMED"));
  }

  @Test
  void aProcessorWithoutFusedMultiplyAddGetsTheScalarKernels()
      throws IOException, InterruptedException {
    assertEquals("scalar 14.0", probe("--add-modules=jdk.incubator.vector", "-XX:-UseFMA"));
  }

  @Test
  void aJvmWithoutTheOptimizingCompilerGetsTheScalarKernels()
      throws IOException, InterruptedException {
    assertEquals(
        "scalar 14.0", probe("--add-modules=jdk.incubator.vector", "-XX:TieredStopAtLevel=1"));
  }

  @Test
  void aJvmThatRecordsItsClassesIsToldFromOneThatUsesThem() {
    assertEquals(
        List.of(true, true, false),
        Stream.of("-XX:AOTCacheOutput=a.aot", "-XX:AOTMode=record", "-XX:AOTCache=a.aot")
            .map(flag -> VectorModule.records(List.of("-ea", flag)))
            .toList());
  }

  private static String probe(String... flags) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(flags));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Probe.class.getName()));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String output = new String(process.getInputStream().readAllBytes()).trim();
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}

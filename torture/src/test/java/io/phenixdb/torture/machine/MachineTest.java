package io.phenixdb.torture.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineTest {
  @TempDir private Path folder;

  /** Prints what it finds of its machine. */
  public static final class Probe {
    private Probe() {}

    private interface Write {
      void run() throws IOException;
    }

    /** Arguments: a folder on the disk with a file "old", and one elsewhere. */
    public static void main(String[] arguments) throws IOException {
      Path disk = Path.of(arguments[0]);
      long now = System.currentTimeMillis();
      long half = Duration.ofHours(12).toMillis();
      System.out.print(Duration.ofMillis(Clock.systemUTC().millis() - now + half).toDays());
      System.out.print(" " + Duration.ofMillis(Instant.now().toEpochMilli() - now + half).toDays());
      tell(() -> Files.writeString(disk.resolve("new"), "text"));
      try (RandomAccessFile old = new RandomAccessFile(disk.resolve("old").toFile(), "rw")) {
        tell(() -> old.write(new byte[] {1}, 0, 1));
      }
      tell(() -> Files.writeString(Path.of(arguments[1], "elsewhere"), "text"));
    }

    private static void tell(Write write) {
      try {
        write.run();
        System.out.print(" written");
      } catch (IOException e) {
        System.out.print(" refused");
      }
    }
  }

  private String probe(Machine machine, Path disk) throws IOException {
    String classPath = System.getProperty("java.class.path");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                machine.flag(),
                "-cp",
                System.getProperty("surefire.test.class.path", classPath),
                Probe.class.getName(),
                disk.toString(),
                folder.toString())
            .redirectError(folder.resolve("errors").toFile())
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void aJvmFeelsTheFaultsOfItsMachine() throws IOException {
    Path disk = Files.createDirectory(folder.resolve("disk"));
    Files.writeString(disk.resolve("old"), "text");
    Machine machine = new Machine(folder.resolve("machine"), disk);
    machine.setRoom(Machine.Room.IN_FILES);
    assertEquals("0 0 refused written written", probe(machine, disk));
    machine.setRoom(Machine.Room.NONE);
    machine.setSkewMillis(Duration.ofDays(3).toMillis());
    assertEquals("3 3 refused refused written", probe(machine, disk));
  }
}

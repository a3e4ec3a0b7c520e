package io.phenixdb.storage.runtime.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.runtime.file.Disk.DiskLock;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLockTest {
  @TempDir Path folder;

  /** Another process that tries to lock a file. */
  public static final class Other {
    private Other() {}

    /** Prints whether it got the lock. */
    public static void main(String[] arguments) throws IOException {
      try (FileChannel channel =
          FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
        System.out.print(channel.tryLock() != null);
      }
    }
  }

  private static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }

  private static boolean anotherProcessCanLock(Path file) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath(),
                Other.class.getName(),
                file.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor());
    assertTrue(List.of("true", "false").contains(said), said);
    return said.equals("true");
  }

  @Test
  void whoIsRefusedThroughAnotherPathTakesNothingFromTheHolder()
      throws IOException, InterruptedException {
    Path real = Files.createDirectory(folder.resolve("real"));
    Path linked = Files.createSymbolicLink(folder.resolve("linked"), real);
    try (DiskLock held = new LocalDisk().lock(linked.resolve("LOCK"))) {
      assertNotNull(held);
      assertNull(new LocalDisk().lock(real.resolve("LOCK")));
      assertNull(new LocalDisk().lock(linked.resolve("LOCK")));
      assertEquals(false, anotherProcessCanLock(real.resolve("LOCK")));
    }
    assertTrue(anotherProcessCanLock(real.resolve("LOCK")));
    try (DiskLock again = new LocalDisk().lock(linked.resolve("LOCK"))) {
      assertNotNull(again);
    }
  }

  /** As when two programs in one server bring the library along. */
  @Test
  void anotherCopyOfTheClassTakesNothingFromTheHolder() throws Exception {
    Path file = folder.resolve("LOCK");
    List<URL> classPath = new ArrayList<>();
    for (String entry : classPath().split(File.pathSeparator)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class<?> type = loader.loadClass(LocalDisk.class.getName());
      Method lock = type.getMethod("lock", Path.class);
      Object other = type.getConstructor().newInstance();
      try (DiskLock held = new LocalDisk().lock(file)) {
        assertNotNull(held);
        assertNull(lock.invoke(other, file));
        assertNull(lock.invoke(other, file));
        assertEquals(false, anotherProcessCanLock(file));
      }
      try (AutoCloseable free = (AutoCloseable) lock.invoke(other, file)) {
        assertNotNull(free);
        assertNull(new LocalDisk().lock(file));
        assertEquals(false, anotherProcessCanLock(file));
      }
    }
    assertTrue(anotherProcessCanLock(file));
  }
}

package io.phenixdb.storage.runtime.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.Arrays;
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

  /** Another process that takes our lock and copies the file. A line of input makes it close. */
  public static final class Holder {
    private Holder() {}

    /** Prints whether it got the lock. */
    public static void main(String[] arguments) throws IOException {
      Path file = Path.of(arguments[0]);
      try (DiskLock lock = LocalLock.take(file)) {
        Files.copy(file, file.resolveSibling("copy"));
        System.out.println(lock != null);
        System.in.read();
      }
      System.out.println("closed");
      System.in.read();
    }
  }

  /** Starts a {@link Holder}, and returns when the system has dropped its lock. */
  private static Process holderThatHasRead(Path file) throws IOException {
    Process process = start(Holder.class, file);
    assertEquals("true", process.inputReader().readLine());
    return process;
  }

  private static Process start(Class<?> main, Path file) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classPath(),
            main.getName(),
            file.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  private static boolean isFree(Path file) throws IOException {
    try (DiskLock lock = LocalLock.take(file)) {
      return lock != null;
    }
  }

  private static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }

  private static boolean anotherProcessCanLock(Path file) throws IOException, InterruptedException {
    Process process = start(Other.class, file);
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

  @Test
  void aHolderThatReadsTheFileKeepsOutWritersAndReadersUntilItIsKilled() throws Exception {
    Path file = folder.resolve("LOCK");
    Process holder = holderThatHasRead(file);
    try {
      assertFalse(isFree(file));
      assertNull(LocalLock.share(file));
      assertFalse(isFree(Files.createSymbolicLink(folder.resolve("link"), folder).resolve("LOCK")));
    } finally {
      holder.destroyForcibly().waitFor();
    }
    assertTrue(Files.size(file) > 0);
    assertTrue(isFree(file));
  }

  @Test
  void aCopyOfTheFileLocksNothing() throws Exception {
    Path file = folder.resolve("LOCK");
    Process holder = holderThatHasRead(file);
    try {
      Path elsewhere = Files.createDirectory(folder.resolve("elsewhere")).resolve("LOCK");
      assertTrue(isFree(Files.copy(folder.resolve("copy"), elsewhere)));
      holder.outputWriter().append('\n').flush();
      assertEquals("closed", holder.inputReader().readLine());
      assertTrue(isFree(file));
      if (Files.isDirectory(Path.of("/proc/self/fd"))) {
        assertTrue(isFree(Files.write(file, Files.readAllBytes(folder.resolve("copy")))));
      }
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  @Test
  void aDamagedRecordOrAReusedProcessIdLocksNothing() throws Exception {
    Path file = folder.resolve("LOCK");
    Process holder = holderThatHasRead(file);
    try {
      byte[] record = Files.readAllBytes(file);
      for (int length = 0; length < record.length; length++) {
        assertTrue(isFree(Files.write(file, Arrays.copyOf(record, length))), length + " bytes");
      }
      LockOwner owner = LockOwner.decode(record).orElseThrow();
      assertTrue(
          isFree(Files.write(file, new LockOwner(owner.pid(), "1", owner.folder()).encode())));
      assertFalse(isFree(Files.write(file, record)));
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  @Test
  void anInterruptedThreadLocksAndUnlocks() throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertTrue(isFree(folder.resolve("LOCK")));
      assertTrue(isFree(folder.resolve("LOCK")));
    } finally {
      assertTrue(Thread.interrupted());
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

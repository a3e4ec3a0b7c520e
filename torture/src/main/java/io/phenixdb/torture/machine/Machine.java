package io.phenixdb.torture.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Disk and clock of JVMs that are started with {@link #flag}. A change reaches one that runs within
 * a tenth of a second, and holds for those that are started later. Thread-safe.
 */
public final class Machine {
  private final Path agent;
  private final Path state;
  private final Path disk;
  private Room room = Room.PLENTY;
  private long syncMillis;
  private long skewMillis;

  /** What can be written to a disk. */
  public enum Room {
    PLENTY,
    /** It is full: files can be overwritten, but not grow. */
    IN_FILES,
    /** It is full and copies on write, as Btrfs and ZFS do. */
    NONE
  }

  /**
   * A machine without faults.
   *
   * @param folder an absent one, for its own files
   * @param disk the folder whose files are on its disk
   */
  public Machine(Path folder, Path disk) throws IOException {
    Files.createDirectories(folder);
    this.agent = folder.resolve("agent.jar");
    this.state = folder.resolve("state");
    this.disk = disk.toAbsolutePath();
    writeAgent();
    tell();
  }

  /** The agent itself is on the class path; what the JDK calls has to be beside the JDK. */
  private void writeAgent() throws IOException {
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.putValue("Premain-Class", MachineAgent.class.getName());
    main.putValue("Can-Retransform-Classes", "true");
    main.putValue("Boot-Class-Path", agent.getFileName().toString());
    String hooks = Hooks.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(agent), manifest);
        InputStream in = Objects.requireNonNull(Hooks.class.getResourceAsStream("/" + hooks))) {
      out.putNextEntry(new JarEntry(hooks));
      in.transferTo(out);
    }
  }

  /** For the command line of a JVM that has this class on its class path. */
  public String flag() {
    return "-javaagent:" + agent + "=" + state;
  }

  /** Fills the disk, or makes room. */
  public synchronized void setRoom(Room left) throws IOException {
    room = left;
    tell();
  }

  /** Has each sync take this much longer. */
  public synchronized void setSyncMillis(long millis) throws IOException {
    syncMillis = millis;
    tell();
  }

  /** Sets the clock ahead of the true time, or behind it. */
  public synchronized void setSkewMillis(long millis) throws IOException {
    skewMillis = millis;
    tell();
  }

  private void tell() throws IOException {
    Path next = state.resolveSibling("next");
    Files.writeString(next, disk + "\n" + room + "\n" + syncMillis + "\n" + skewMillis);
    Files.move(next, state, StandardCopyOption.ATOMIC_MOVE);
  }
}

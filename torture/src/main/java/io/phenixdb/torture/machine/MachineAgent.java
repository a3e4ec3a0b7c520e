package io.phenixdb.torture.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Runs in the JVM of a {@link Machine}, and makes true there what its file says. */
public final class MachineAgent {
  private static final long LOOK_NANOS = 100_000_000;

  private MachineAgent() {}

  /** Called by the JVM with the name of the file. */
  public static void premain(String file, Instrumentation jvm)
      throws ClassNotFoundException, UnmodifiableClassException {
    Path state = Path.of(file);
    follow(state);
    HookedJdk hooked = new HookedJdk();
    jvm.addTransformer(hooked, true);
    for (String name : hooked.classes()) {
      jvm.retransformClasses(Class.forName(name));
    }
    jvm.removeTransformer(hooked);
    if (!hooked.missed().isEmpty()) {
      throw new IllegalStateException("this JDK cannot be given faults in " + hooked.missed());
    }
    Thread.ofPlatform()
        .daemon()
        .name("machine")
        .start(() -> {
          while (true) {
            LockSupport.parkNanos(LOOK_NANOS);
            follow(state);
          }
        });
  }

  private static void follow(Path state) {
    try {
      String[] lines = Files.readString(state).split("\n", -1);
      Machine.Room room = Machine.Room.valueOf(lines[1]);
      Hooks.setDisk(
          lines[0],
          room != Machine.Room.PLENTY,
          room == Machine.Room.NONE,
          Long.parseLong(lines[2]));
      Hooks.setSkew(Long.parseLong(lines[3]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.phenixdb.executor.monitor.hardware;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Makes the calls through the C library, which is linked on first use. Thread-safe. */
final class LinuxCalls implements SystemCalls {
  private static final int MLOCK_ONFAULT = 1;

  private final Map<String, MethodHandle> functions = new ConcurrentHashMap<>();

  @Override
  public void setAffinity(int threadId, BitSet cores) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocateFrom(ValueLayout.JAVA_LONG, cores.toLongArray());
      call("sched_setaffinity", threadId, mask.byteSize(), mask.address());
    }
  }

  @Override
  public void lock(long address, long bytes) throws IOException {
    call("mlock2", address, bytes, MLOCK_ONFAULT);
  }

  @Override
  public void unlockAll() throws IOException {
    call("munlockall");
  }

  /** Calls a function of ints and longs that returns 0 for success. */
  private void call(String name, Object... arguments) throws IOException {
    MethodHandle function = function(name, arguments);
    int error;
    try (Arena arena = Arena.ofConfined()) {
      StructLayout layout = Linker.Option.captureStateLayout();
      MemorySegment state = arena.allocate(layout);
      List<Object> all = Stream.concat(Stream.of(state), Stream.of(arguments)).toList();
      if ((int) function.invokeWithArguments(all) == 0) {
        return;
      }
      error =
          state.get(
              ValueLayout.JAVA_INT,
              layout.byteOffset(MemoryLayout.PathElement.groupElement("errno")));
    } catch (Throwable failure) {
      throw new IOException(name + " cannot be called: " + failure, failure);
    }
    throw new IOException(name + " failed with errno " + error);
  }

  @SuppressWarnings("restricted")
  private MethodHandle function(String name, Object[] arguments) throws IOException {
    if (!LinuxCalls.class.getModule().isNativeAccessEnabled()) {
      throw new IOException("the JVM was started without --enable-native-access");
    }
    Linker linker = Linker.nativeLinker();
    MemorySegment address =
        linker
            .defaultLookup()
            .find(name)
            .orElseThrow(() -> new IOException("this system has no " + name));
    MemoryLayout[] layouts =
        Stream.of(arguments)
            .map(value -> value instanceof Long ? ValueLayout.JAVA_LONG : ValueLayout.JAVA_INT)
            .toArray(MemoryLayout[]::new);
    return functions.computeIfAbsent(
        name,
        key ->
            linker.downcallHandle(
                address,
                FunctionDescriptor.of(ValueLayout.JAVA_INT, layouts),
                Linker.Option.captureCallState("errno")));
  }
}

package io.phenixdb.storage.index.gpu;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A CUDA driver without a card: native functions that call back into this JVM and interpret the PTX
 * that they are given. What a real driver would refuse, or suffer from, is noted as a misuse, and
 * {@link #close} fails for it, as for anything that was not given back.
 */
@SuppressWarnings("restricted")
public final class StandInDriver implements SymbolLookup, AutoCloseable {
  /** Everything goes to the card, from the third search of a store on. */
  public static final GpuLimits EAGER = new GpuLimits(0, 0, 1 << 26, 0, 64, 1);

  static final int OUT_OF_MEMORY = 2;
  static final int NO_DEVICE = 100;
  static final int LAUNCH_FAILED = 719;

  private static final long CONTEXT = 0x7f00_0000_1000L;
  private static final long MODULE = 0x7f00_0000_2000L;
  private static final long FUNCTIONS = 0x7f00_0000_3000L;

  /** The parameters of cuda.h: p a pointer or handle, i 32 bits, l 64 bits. */
  private static final Map<String, String> SIGNATURES =
      Map.ofEntries(
          Map.entry("cuInit", "i"),
          Map.entry("cuGetErrorName", "ip"),
          Map.entry("cuDeviceGet", "pi"),
          Map.entry("cuDeviceGetName", "pii"),
          Map.entry("cuCtxCreate_v2", "pii"),
          Map.entry("cuCtxDestroy_v2", "p"),
          Map.entry("cuCtxPushCurrent_v2", "p"),
          Map.entry("cuCtxPopCurrent_v2", "p"),
          Map.entry("cuCtxSynchronize", ""),
          Map.entry("cuModuleLoadData", "pp"),
          Map.entry("cuModuleGetFunction", "ppp"),
          Map.entry("cuMemGetInfo_v2", "pp"),
          Map.entry("cuMemAlloc_v2", "pl"),
          Map.entry("cuMemFree_v2", "l"),
          Map.entry("cuMemcpyHtoD_v2", "lpl"),
          Map.entry("cuMemcpyDtoH_v2", "pll"),
          Map.entry("cuLaunchKernel", "piiiiiiippp"));

  private static final Map<Integer, String> ERRORS =
      Map.of(
          OUT_OF_MEMORY,
          "CUDA_ERROR_OUT_OF_MEMORY",
          NO_DEVICE,
          "CUDA_ERROR_NO_DEVICE",
          LAUNCH_FAILED,
          "CUDA_ERROR_LAUNCH_FAILED");

  /** Decides what a call returns instead of being made; 0 lets it be made. */
  interface Faults {
    int error(int call, String function);
  }

  private final Arena arena = Arena.ofShared();
  private final Map<String, MemorySegment> stubs = new HashMap<>();
  private final Map<String, Map<String, PtxKernel>> modules = new HashMap<>();
  private final StandInMemory memory = new StandInMemory();
  private final List<String> calls = new ArrayList<>();
  private final List<String> misuses = new ArrayList<>();
  private final List<Thread> current = new ArrayList<>();
  private final List<PtxKernel> functions = new ArrayList<>();
  private Map<String, PtxKernel> module = Map.of();
  private Faults faults = (call, function) -> 0;
  private UnaryOperator<String> compiler = UnaryOperator.identity();
  private long totalBytes = 1L << 30;
  private long othersBytes;
  private long uploadedBytes;
  private boolean initialized;
  private boolean hasContext;

  /** The card of this driver; no time passes, so it is never too slow. */
  public Gpu gpu(GpuLimits limits) {
    return new Gpu(() -> this, limits, () -> 0);
  }

  /** Forgets the calls so far and counts them from 0. */
  synchronized void fail(Faults when) {
    calls.clear();
    faults = when;
  }

  /** Changes the text of kernels before they are read, as a faulty compiler would. */
  synchronized void miscompile(UnaryOperator<String> change) {
    compiler = change;
  }

  /** Makes it a card of 1 MiB, of which other programs hold a part. */
  synchronized void othersTake(long bytes) {
    totalBytes = 1 << 20;
    othersBytes = bytes;
  }

  synchronized List<String> calls() {
    return List.copyOf(calls);
  }

  synchronized long usedBytes() {
    return memory.usedBytes();
  }

  synchronized long uploadedBytes() {
    return uploadedBytes;
  }

  @Override
  public synchronized Optional<MemorySegment> find(String name) {
    return SIGNATURES.containsKey(name)
        ? Optional.of(stubs.computeIfAbsent(name, this::stub))
        : Optional.empty();
  }

  private MemorySegment stub(String name) {
    MemoryLayout[] parameters =
        SIGNATURES
            .get(name)
            .chars()
            .mapToObj(c -> c == 'p' ? ADDRESS : c == 'i' ? JAVA_INT : JAVA_LONG)
            .toArray(MemoryLayout[]::new);
    FunctionDescriptor descriptor = FunctionDescriptor.of(JAVA_INT, parameters);
    try {
      MethodType type = MethodType.methodType(int.class, String.class, Object[].class);
      MethodHandle target =
          MethodHandles.lookup()
              .bind(this, "enter", type)
              .bindTo(name)
              .asCollector(Object[].class, parameters.length)
              .asType(descriptor.toMethodType());
      return Linker.nativeLinker().upcallStub(target, descriptor, arena);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  /** Every function; nothing may be thrown into native code. */
  synchronized int enter(String function, Object[] arguments) {
    try {
      if (function.equals("cuGetErrorName")) {
        String name = ERRORS.get((Integer) arguments[0]);
        out(arguments[1])
            .set(ADDRESS, 0, name == null ? MemorySegment.NULL : arena.allocateFrom(name));
        return name == null ? 1 : 0;
      }
      int error = faults.error(calls.size(), function);
      calls.add(function);
      // As a real one, it reports an earlier fault and destroys the context all the same.
      return error == 0 || function.equals("cuCtxDestroy_v2")
          ? error | global(function, arguments)
          : error;
    } catch (Throwable e) {
      misuses.add(function + ": " + e);
      return 1;
    }
  }

  private int global(String function, Object[] arguments) {
    require(initialized || function.equals("cuInit"), "cuInit comes first");
    switch (function) {
      case "cuInit" -> initialized = arguments[0].equals(0);
      case "cuDeviceGet" -> out(arguments[0]).set(JAVA_INT, 0, 0);
      case "cuDeviceGetName" ->
          ((MemorySegment) arguments[0]).reinterpret((int) arguments[1]).setString(0, "Stand-in");
      case "cuCtxCreate_v2" -> {
        require(!hasContext && arguments[2].equals(0), "one context, on device 0");
        hasContext = true;
        current.add(Thread.currentThread());
        out(arguments[0]).set(JAVA_LONG, 0, CONTEXT);
      }
      case "cuCtxPushCurrent_v2" -> {
        require(hasContext && address(arguments[0]) == CONTEXT, "a context that exists");
        current.add(Thread.currentThread());
      }
      case "cuCtxPopCurrent_v2" -> {
        require(current.remove(Thread.currentThread()), "a current context");
        out(arguments[0]).set(JAVA_LONG, 0, CONTEXT);
      }
      case "cuCtxDestroy_v2" -> {
        require(hasContext && address(arguments[0]) == CONTEXT, "a context that exists");
        hasContext = false;
        current.removeIf(Thread.currentThread()::equals);
        memory.freeAll();
        functions.clear();
      }
      default -> {
        require(hasContext && current.contains(Thread.currentThread()), "a current context");
        return inContext(function, arguments);
      }
    }
    return 0;
  }

  private int inContext(String function, Object[] arguments) {
    switch (function) {
      case "cuModuleLoadData" -> {
        module = modules.computeIfAbsent(compiler.apply(text(arguments[1])), PtxKernel::parse);
        out(arguments[0]).set(JAVA_LONG, 0, MODULE);
      }
      case "cuModuleGetFunction" -> {
        require(
            address(arguments[1]) == MODULE && module.containsKey(text(arguments[2])), "an entry");
        out(arguments[0]).set(JAVA_LONG, 0, FUNCTIONS + functions.size());
        functions.add(module.get(text(arguments[2])));
      }
      case "cuMemGetInfo_v2" -> {
        out(arguments[0]).set(JAVA_LONG, 0, totalBytes - othersBytes - memory.usedBytes());
        out(arguments[1]).set(JAVA_LONG, 0, totalBytes);
      }
      case "cuMemAlloc_v2" -> {
        long bytes = (long) arguments[1];
        require(bytes > 0, "some bytes");
        if (bytes > totalBytes - othersBytes - memory.usedBytes()) {
          return OUT_OF_MEMORY;
        }
        out(arguments[0]).set(JAVA_LONG, 0, memory.allocate(bytes));
      }
      case "cuMemFree_v2" -> memory.free((long) arguments[0]);
      case "cuMemcpyHtoD_v2" -> {
        MemorySegment host = ((MemorySegment) arguments[1]).reinterpret((long) arguments[2]);
        for (long at = 0; at < host.byteSize(); at += Integer.BYTES) {
          memory.store((long) arguments[0] + at, host.get(JAVA_INT, at));
        }
        uploadedBytes += host.byteSize();
      }
      case "cuMemcpyDtoH_v2" -> {
        MemorySegment host = ((MemorySegment) arguments[0]).reinterpret((long) arguments[2]);
        for (long at = 0; at < host.byteSize(); at += Integer.BYTES) {
          host.set(JAVA_INT, at, memory.load((long) arguments[1] + at));
        }
      }
      case "cuLaunchKernel" -> launch(arguments);
      default -> require(function.equals("cuCtxSynchronize"), "a known function");
    }
    return 0;
  }

  private void launch(Object[] arguments) {
    int blocks = (int) arguments[1];
    int width = (int) arguments[4];
    List<Object> others =
        List.of(arguments[2], arguments[3], arguments[5], arguments[6], arguments[7]);
    require(blocks > 0 && width > 0 && width <= 1024, "a grid that a card takes");
    require(others.equals(List.of(1, 1, 1, 1, 0)), "one dimension, no shared memory");
    require(address(arguments[8]) == 0 && address(arguments[10]) == 0, "no stream, no extras");
    functions
        .get((int) (address(arguments[0]) - FUNCTIONS))
        .launch(blocks, width, (MemorySegment) arguments[9], memory);
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw new IllegalStateException("expected: " + what);
    }
  }

  private static MemorySegment out(Object pointer) {
    return ((MemorySegment) pointer).reinterpret(Long.BYTES);
  }

  private static long address(Object pointer) {
    return ((MemorySegment) pointer).address();
  }

  private static String text(Object pointer) {
    return ((MemorySegment) pointer).reinterpret(Integer.MAX_VALUE).getString(0);
  }

  /** Fails when the driver was misused, or anything is still held. */
  synchronized void assertAllIsGivenBack() {
    assertEquals(List.of(), misuses);
    assertEquals(false, hasContext, "whether a context is left");
    assertEquals(List.of(), current, "threads with a current context");
  }

  @Override
  public void close() {
    assertAllIsGivenBack();
    arena.close();
  }
}

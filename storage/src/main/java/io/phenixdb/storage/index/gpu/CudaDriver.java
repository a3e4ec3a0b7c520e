package io.phenixdb.storage.index.gpu;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The functions of the CUDA driver API that are used, as {@code cuda.h} declares them for 64 bits:
 * handles are pointers, a device is an {@code int}, addresses on the card and sizes are 64 bits
 * wide, and each returns 0 or the number of an error. Thread-safe.
 */
final class CudaDriver {
  private static final int OUT_OF_MEMORY = 2;

  /** A function, with its symbol and parameters. */
  enum Call {
    INIT("cuInit", JAVA_INT),
    ERROR_NAME("cuGetErrorName", JAVA_INT, ADDRESS),
    DEVICE("cuDeviceGet", ADDRESS, JAVA_INT),
    DEVICE_NAME("cuDeviceGetName", ADDRESS, JAVA_INT, JAVA_INT),
    CREATE_CONTEXT("cuCtxCreate_v2", ADDRESS, JAVA_INT, JAVA_INT),
    DESTROY_CONTEXT("cuCtxDestroy_v2", ADDRESS),
    PUSH_CONTEXT("cuCtxPushCurrent_v2", ADDRESS),
    POP_CONTEXT("cuCtxPopCurrent_v2", ADDRESS),
    SYNCHRONIZE("cuCtxSynchronize"),
    LOAD_MODULE("cuModuleLoadData", ADDRESS, ADDRESS),
    FUNCTION("cuModuleGetFunction", ADDRESS, ADDRESS, ADDRESS),
    MEMORY_INFO("cuMemGetInfo_v2", ADDRESS, ADDRESS),
    ALLOCATE("cuMemAlloc_v2", ADDRESS, JAVA_LONG),
    FREE("cuMemFree_v2", JAVA_LONG),
    UPLOAD("cuMemcpyHtoD_v2", JAVA_LONG, ADDRESS, JAVA_LONG),
    DOWNLOAD("cuMemcpyDtoH_v2", ADDRESS, JAVA_LONG, JAVA_LONG),
    /** Function; grid and block in x, y and z; shared bytes; stream; parameters; extras. */
    LAUNCH(
        "cuLaunchKernel",
        ADDRESS,
        JAVA_INT,
        JAVA_INT,
        JAVA_INT,
        JAVA_INT,
        JAVA_INT,
        JAVA_INT,
        JAVA_INT,
        ADDRESS,
        ADDRESS,
        ADDRESS);

    private final String symbol;

    @SuppressWarnings("ImmutableEnumChecker") // A descriptor is immutable.
    private final FunctionDescriptor descriptor;

    Call(String symbol, MemoryLayout... parameters) {
      this.symbol = symbol;
      this.descriptor = FunctionDescriptor.of(JAVA_INT, parameters);
    }
  }

  private final Map<Call, MethodHandle> handles = new EnumMap<>(Call.class);

  /**
   * Binds the functions of a library.
   *
   * @throws GpuException when it lacks one
   */
  @SuppressWarnings("restricted")
  CudaDriver(SymbolLookup library) {
    for (Call call : Call.values()) {
      MemorySegment address =
          library
              .find(call.symbol)
              .orElseThrow(() -> new GpuException("the driver has no " + call.symbol));
      handles.put(call, Linker.nativeLinker().downcallHandle(address, call.descriptor));
    }
  }

  /**
   * The library that NVIDIA's driver installs. It is never unloaded, since it starts threads.
   *
   * @throws GpuException when there is none, or the JVM would warn of looking for it
   */
  static SymbolLookup systemLibrary() {
    boolean windows = System.getProperty("os.name", "").startsWith("Windows");
    return library(windows ? "nvcuda.dll" : "libcuda.so.1");
  }

  /** As {@link #systemLibrary}, by name. */
  @SuppressWarnings("restricted")
  static SymbolLookup library(String name) {
    if (!CudaDriver.class.getModule().isNativeAccessEnabled()) {
      throw new GpuException("the JVM was started without --enable-native-access");
    }
    try {
      return SymbolLookup.libraryLookup(name, Arena.global());
    } catch (IllegalArgumentException e) {
      throw new GpuException("there is no " + name, e);
    }
  }

  /**
   * Calls a function.
   *
   * @throws GpuException with the name of the error that it returns
   */
  void call(Call call, Object... arguments) {
    int result = invoke(call, arguments);
    if (result != 0) {
      // A card that has no room for a context or for the kernels is not asked again.
      boolean passing = result == OUT_OF_MEMORY && call == Call.ALLOCATE;
      throw new GpuException(call.symbol + ": " + errorName(result), passing);
    }
  }

  private int invoke(Call call, Object... arguments) {
    try {
      return (int)
          Objects.requireNonNull(handles.get(call)).invokeWithArguments(List.of(arguments));
    } catch (Throwable e) {
      throw new GpuException(call.symbol + " cannot be called: " + e, e);
    }
  }

  @SuppressWarnings("restricted")
  private String errorName(int error) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment out = arena.allocate(ADDRESS);
      boolean known = invoke(Call.ERROR_NAME, error, out) == 0;
      MemorySegment name = out.get(ADDRESS, 0);
      return known && name.address() != 0
          ? name.reinterpret(Integer.MAX_VALUE).getString(0)
          : "error " + error;
    }
  }
}

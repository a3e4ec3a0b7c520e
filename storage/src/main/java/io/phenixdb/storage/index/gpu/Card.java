package io.phenixdb.storage.index.gpu;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.phenixdb.storage.index.gpu.CudaDriver.Call;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A private context on the first GPU, with the kernels loaded. A fault in it does not affect other
 * users of the GPU in this process, and closing it frees all its memory.
 *
 * <p>One thread at a time, any thread: the context is current for the length of one call, since a
 * virtual thread may be on another carrier at the next. Methods throw {@link GpuException}; the
 * fault of a kernel shows in a later call, at the latest when its results are fetched.
 */
final class Card implements AutoCloseable {
  /** CU_CTX_SCHED_BLOCKING_SYNC: a thread that waits for the card leaves its core to others. */
  private static final int BLOCKING = 4;

  private static final int BLOCK_THREADS = 256;
  private static final int NAME_BYTES = 256;
  private static final long TRANSFER_BYTES = 1 << 20;

  /** An entry of {@code kernels.ptx}. */
  enum Kernel {
    PLACE,
    MEASURE,
    LEAST,
    CHILDREN,
    DESCEND
  }

  private final CudaDriver driver;
  private final String name;
  private final MemorySegment context;
  private final Map<Kernel, MemorySegment> kernels = new EnumMap<>(Kernel.class);

  private Card(CudaDriver driver, String name, MemorySegment context) {
    this.driver = driver;
    this.name = name;
    this.context = context;
  }

  /** Opens the card; the driver compiles the kernels. The caller closes it. */
  static Card open(CudaDriver driver) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment out = arena.allocate(ADDRESS);
      driver.call(Call.INIT, 0);
      driver.call(Call.DEVICE, out, 0);
      int device = out.get(JAVA_INT, 0);
      MemorySegment text = arena.allocate(NAME_BYTES + 1);
      driver.call(Call.DEVICE_NAME, text, NAME_BYTES, device);
      String name = text.getString(0);
      driver.call(Call.CREATE_CONTEXT, out, BLOCKING, device);
      Card card = new Card(driver, name, out.get(ADDRESS, 0));
      try {
        driver.call(Call.POP_CONTEXT, out); // A new context is current.
        card.loadKernels(arena);
        return card;
      } catch (RuntimeException | Error e) {
        card.close();
        throw e;
      }
    }
  }

  private void loadKernels(Arena arena) {
    MemorySegment out = arena.allocate(ADDRESS);
    call(Call.LOAD_MODULE, out, arena.allocateFrom(source()));
    MemorySegment module = out.get(ADDRESS, 0);
    for (Kernel kernel : Kernel.values()) {
      call(Call.FUNCTION, out, module, arena.allocateFrom(kernel.name().toLowerCase(Locale.ROOT)));
      kernels.put(kernel, out.get(ADDRESS, 0));
    }
  }

  private static String source() {
    try (InputStream in = Card.class.getResourceAsStream("kernels.ptx")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new GpuException("the kernels cannot be read", e);
    }
  }

  private void call(Call call, Object... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment popped = arena.allocate(ADDRESS);
      driver.call(Call.PUSH_CONTEXT, context);
      try {
        driver.call(call, arguments);
      } finally {
        driver.call(Call.POP_CONTEXT, popped);
      }
    }
  }

  /** What its maker calls it. */
  String name() {
    return name;
  }

  /**
   * Bytes that can be allocated so that a quarter of the card's memory stays free; may be negative.
   */
  long spareBytes() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment free = arena.allocate(JAVA_LONG);
      MemorySegment total = arena.allocate(JAVA_LONG);
      call(Call.MEMORY_INFO, free, total);
      return free.get(JAVA_LONG, 0) - total.get(JAVA_LONG, 0) / 4;
    }
  }

  /** The address of new memory, whose content is anything. */
  long allocate(long bytes) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment out = arena.allocate(JAVA_LONG);
      call(Call.ALLOCATE, out, bytes);
      return out.get(JAVA_LONG, 0);
    }
  }

  /** Frees memory once the kernels that may use it have ended. */
  void free(long address) {
    call(Call.SYNCHRONIZE);
    call(Call.FREE, address);
  }

  /** Copies the first words of an array to the card. */
  void upload(long address, MemorySegment array, long words) {
    long bytes = words * Integer.BYTES;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(Math.min(bytes, TRANSFER_BYTES), Long.BYTES);
      for (long done = 0; done < bytes; done += TRANSFER_BYTES) {
        long length = Math.min(TRANSFER_BYTES, bytes - done);
        MemorySegment.copy(array, done, buffer, 0, length);
        call(Call.UPLOAD, address + done, buffer, length);
      }
    }
  }

  /** Fills the first words of an array, once the kernels before have ended. */
  void download(long address, MemorySegment array, long words) {
    long bytes = words * Integer.BYTES;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(Math.min(bytes, TRANSFER_BYTES), Long.BYTES);
      for (long done = 0; done < bytes; done += TRANSFER_BYTES) {
        long length = Math.min(TRANSFER_BYTES, bytes - done);
        call(Call.DOWNLOAD, buffer, address + done, length);
        MemorySegment.copy(buffer, 0, array, done, length);
      }
    }
  }

  /**
   * Starts a kernel behind those before it.
   *
   * @param threads at least 1; the kernel's first parameter
   * @param others its other parameters; a float by its bits
   */
  void launch(Kernel kernel, int threads, long... others) {
    try (Arena arena = Arena.ofConfined()) {
      // CUDA's hosts are little-endian: a parameter of four bytes is the beginning of its eight.
      MemorySegment pointers = arena.allocate(ADDRESS, others.length + 1L);
      for (int i = 0; i <= others.length; i++) {
        pointers.setAtIndex(
            ADDRESS, i, arena.allocateFrom(JAVA_LONG, i == 0 ? threads : others[i - 1]));
      }
      MemorySegment function = Objects.requireNonNull(kernels.get(kernel));
      int blocks = Math.ceilDiv(threads, BLOCK_THREADS);
      MemorySegment none = MemorySegment.NULL;
      call(Call.LAUNCH, function, blocks, 1, 1, BLOCK_THREADS, 1, 1, 0, none, pointers, none);
    }
  }

  /** Destroys the context, and with it the kernels and all memory. */
  @Override
  public void close() {
    driver.call(Call.DESTROY_CONTEXT, context);
  }
}

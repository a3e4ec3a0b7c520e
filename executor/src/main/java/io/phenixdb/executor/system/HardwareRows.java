package io.phenixdb.executor.system;

import io.phenixdb.storage.kernel.VectorKernels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The rows of {@code sys.hardware}. A value that the operating system does not tell is NULL.
 *
 * @param sysfs where Linux describes the machine and the container
 */
record HardwareRows(Path sysfs) {

  void hardware(SystemRows.Reading reading, RowSink sink) {
    Runtime runtime = Runtime.getRuntime();
    sink.add(
        "cores",
        Integer.toString(runtime.availableProcessors()),
        "a statement of this session uses up to " + reading.execution().parallelism() + " threads");
    sink.add(
        "heap_bytes",
        Long.toString(runtime.maxMemory()),
        "an operator of this session spills beyond "
            + reading.execution().workMemoryBytes()
            + " bytes");
    sink.add(
        "vector_kernels", VectorKernels.best().description(), "distances are computed with them");
    sink.add("numa_nodes", read("devices/system/node/online"), null);
    sink.add("container_cpu_limit", read("fs/cgroup/cpu.max"), null);
    sink.add("container_memory_limit", read("fs/cgroup/memory.max"), null);
  }

  private @Nullable String read(String file) {
    try {
      return Files.readString(sysfs.resolve(file)).strip();
    } catch (IOException absent) {
      return null;
    }
  }
}

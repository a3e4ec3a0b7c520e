package io.phenixdb.storage.index.gpu;

import org.junit.jupiter.api.Assumptions;

/** The machine's own card; left out where NVIDIA's driver is missing or finds none. */
class RealCardTest extends GpuConformance {
  @Override
  Gpu open() {
    try {
      new CudaDriver(CudaDriver.systemLibrary()).call(CudaDriver.Call.INIT, 0);
    } catch (GpuException e) {
      Assumptions.abort(e.getMessage());
    }
    return new Gpu(CudaDriver::systemLibrary, StandInDriver.EAGER, () -> 0);
  }
}

package io.phenixdb.storage.index.gpu;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The binding and the kernels' text, on a driver that interprets them. */
@Tag("long")
class StandInCardTest extends GpuConformance {
  private final StandInDriver driver = new StandInDriver();

  @Override
  Gpu open() {
    return driver.gpu(StandInDriver.EAGER);
  }

  @AfterEach
  void allIsGivenBack() {
    driver.close();
  }
}

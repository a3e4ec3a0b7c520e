package io.phenixdb.torture.shard;

/**
 * The machines that are simulated.
 *
 * @param cores of one machine
 * @param oneMachine whether all nodes and clients share one machine; else clients have enough of
 *     their own
 * @param hopMicros the delay of a message in one direction
 * @param fetchMicros the wait for a row that is not in memory, at every access
 */
record Hardware(double cores, boolean oneMachine, double hopMicros, double fetchMicros) {
  static final Hardware DATA_CENTRE = new Hardware(16, false, 250, 200);

  /** The machine of the calibration, whose rows are all in memory. */
  static Hardware local(double usableCores) {
    return new Hardware(usableCores, true, 0, 0);
  }
}

package io.phenixdb.executor.monitor.hardware;

import java.io.IOException;
import java.util.BitSet;

/** The calls of Linux that pin threads and lock memory. Each throws if the system refuses it. */
interface SystemCalls {
  /** Lets the thread with an id of the operating system run on some cores only. */
  void setAffinity(int threadId, BitSet cores) throws IOException;

  /** Keeps the pages of a range in memory once they are used. */
  void lock(long address, long bytes) throws IOException;

  /** Ends all locks of the process. */
  void unlockAll() throws IOException;
}

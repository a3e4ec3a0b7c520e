package io.phenixdb.executor.monitor.hardware;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Linux's lists of cores and nodes, such as {@code 0-3,8}. Stateless. */
final class CpuList {
  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

  private CpuList() {}

  static BitSet parse(String list) {
    BitSet members = new BitSet();
    Matcher range = RANGE.matcher(list);
    while (range.find()) {
      int first = Integer.parseInt(range.group(1));
      int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
      members.set(first, Math.max(first, last + 1));
    }
    return members;
  }
}

package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.Page;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;

/**
 * How the codes of a leaf are divided into {@link Page}s of whole blocks. An insert or a removal
 * copies one or two pages, and the others can stay in the index file.
 */
final class CodePages {
  static final Page[] NONE = {};

  private static final int TARGET_BYTES = 12 << 10;

  private CodePages() {}

  /** The blocks of a full page, for codes of this many bytes. */
  static int blocks(int groups) {
    return Math.max(1, TARGET_BYTES / (groups * VectorKernels.BLOCK));
  }

  /** The codes of a full page. */
  static int codes(int groups) {
    return blocks(groups) * VectorKernels.BLOCK;
  }

  /** The codes from a page on, cut off or padded to a length. */
  static byte[] join(Page[] pages, int first, int lengthBytes) {
    byte[] joined = new byte[lengthBytes];
    for (int page = first, at = 0; page < pages.length && at < lengthBytes; page++) {
      int count = Math.min(pages[page].lengthBytes(), lengthBytes - at);
      pages[page].copy(0, joined, at, count);
      at += count;
    }
    return joined;
  }

  /** The first {@code kept} pages, followed by new ones with these codes. */
  static Page[] split(Page[] pages, int kept, byte[] codes, int groups) {
    int pageBytes = codes(groups) * groups;
    Page[] all = Arrays.copyOf(pages, kept + Math.ceilDiv(codes.length, pageBytes));
    for (int page = kept, at = 0; page < all.length; page++, at += pageBytes) {
      all[page] =
          new Page(
              codes.length <= pageBytes
                  ? codes
                  : Arrays.copyOfRange(codes, at, Math.min(codes.length, at + pageBytes)));
    }
    return all;
  }

  /** The pages after the last code has replaced the one at a position. */
  static Page[] without(Page[] pages, int groups, int position, int last) {
    int perPage = codes(groups);
    Page[] changed = pages.clone();
    byte[] source = join(pages, last / perPage, pages[last / perPage].lengthBytes());
    byte[] target = join(pages, position / perPage, pages[position / perPage].lengthBytes());
    move(source, last % perPage, target, position % perPage, groups);
    changed[position / perPage] = new Page(target);
    return last % VectorKernels.BLOCK != 0
        ? changed
        : split(
            changed,
            last / perPage,
            join(changed, last / perPage, last % perPage * groups),
            groups);
  }

  /** Copies a code between positions in runs of blocks. */
  static void move(byte[] source, int from, byte[] target, int to, int groups) {
    int sourceAt = start(from, groups);
    int targetAt = start(to, groups);
    for (int at = 0; at < groups * VectorKernels.BLOCK; at += VectorKernels.BLOCK) {
      target[targetAt + at] = source[sourceAt + at];
    }
  }

  private static int start(int position, int groups) {
    return (position >> 6) * groups * VectorKernels.BLOCK
        + VectorKernels.blockPosition(position & 63);
  }

  /** Reads the pages of this many codes, a multiple of 64. */
  static Page[] read(StructureReader in, int capacity, int groups) {
    int perPage = codes(groups);
    Page[] pages = new Page[Math.ceilDiv(capacity, perPage)];
    Arrays.setAll(
        pages, page -> in.readPage(Math.min(perPage, capacity - page * perPage) * groups, true));
    return pages;
  }

  /** The same for version 1 of the file format, which has the codes within its frames. */
  static Page[] readInline(StructureReader in, int capacity, int groups) {
    byte[] codes = new byte[capacity * groups];
    in.readBytes(codes, codes.length);
    return split(NONE, 0, codes, groups);
  }
}

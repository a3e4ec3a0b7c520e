package io.phenixdb.planner.catalog.file;

import java.util.List;

/**
 * The files that a statement reads, with their options.
 *
 * @param names of files, or patterns such as {@code data/*.csv}
 * @param format its name, or empty when the files' names tell it
 * @param types what the options COLUMNS and TYPES say; a column without a name is that of its place
 */
public record FileRequest(
    List<String> names, String format, FileOptions options, List<FileColumn> types) {
  public FileRequest {
    names = List.copyOf(names);
    types = List.copyOf(types);
  }

  /** The same without an option. */
  public FileRequest without(FileOption option) {
    return new FileRequest(names, format, options.without(option), types);
  }
}

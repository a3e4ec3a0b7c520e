package io.phenixdb.executor.file.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.file.SeekableByteArrayInput;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;

/** Finds the data files of a table as readers of Iceberg do, with Avro's own library. */
final class IcebergFiles {
  private static final ObjectMapper JSON = new ObjectMapper();

  private IcebergFiles() {}

  /** The names of the data files that the newest metadata lead to. */
  static List<String> current(FaultyStore store, String location, String folder)
      throws IOException {
    Set<String> names = store.sizes().keySet();
    String hint = folder + "/metadata/version-hint.text";
    long version =
        names.contains(hint)
            ? Long.parseLong(new String(store.read(hint), StandardCharsets.UTF_8))
            : 0;
    while (names.contains(metadata(folder, version + 1))) {
      version++;
    }
    if (version == 0) {
      return List.of();
    }
    JsonNode table = JSON.readTree(store.read(metadata(folder, version)));
    if (table.get("snapshots").isEmpty()) {
      return List.of();
    }
    List<String> files = new ArrayList<>();
    String list = table.get("snapshots").get(0).get("manifest-list").asText();
    for (GenericRecord manifest : records(store.read(relative(list, location)))) {
      byte[] bytes = store.read(relative(manifest.get("manifest_path").toString(), location));
      if (bytes.length != (Long) manifest.get("manifest_length")) {
        throw new IOException("the list tells another length of the manifest");
      }
      for (GenericRecord entry : records(bytes)) {
        GenericRecord file = (GenericRecord) entry.get("data_file");
        files.add(relative(file.get("file_path").toString(), location));
      }
    }
    return files;
  }

  private static String metadata(String folder, long version) {
    return folder + "/metadata/v" + version + ".metadata.json";
  }

  private static String relative(String address, String location) throws IOException {
    if (!address.startsWith(location + "/")) {
      throw new IOException(address + " is not below " + location);
    }
    return address.substring(location.length() + 1);
  }

  private static List<GenericRecord> records(byte[] avro) throws IOException {
    List<GenericRecord> records = new ArrayList<>();
    try (DataFileReader<GenericRecord> reader =
        new DataFileReader<>(new SeekableByteArrayInput(avro), new GenericDatumReader<>())) {
      reader.forEach(records::add);
    }
    return records;
  }
}

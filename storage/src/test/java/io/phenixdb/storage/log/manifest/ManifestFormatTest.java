package io.phenixdb.storage.log.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.log.manifest.Manifest.SegmentFiles;
import io.phenixdb.storage.log.manifest.Manifest.TableFiles;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MANIFEST.json as docs/formats/manifest.md says. */
class ManifestFormatTest {
  private static final Path PAGE = Path.of("..", "docs", "formats", "manifest.md");
  private static final Pattern MEMBER = Pattern.compile("\\| `(\\w+)` \\| .*");

  @TempDir Path folder;

  private static List<String> components(Class<?> type) {
    return Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  /** Each table's member names, in the order of the page. */
  private static List<List<String>> memberTables() throws IOException {
    List<List<String>> tables = new ArrayList<>();
    boolean within = false;
    for (String line : Files.readAllLines(PAGE)) {
      Matcher matcher = MEMBER.matcher(line);
      if (line.startsWith("|---")) {
        tables.add(new ArrayList<>());
        within = true;
      } else if (within && matcher.matches()) {
        tables.getLast().add(matcher.group(1));
      } else {
        within &= line.startsWith("|");
      }
    }
    return tables;
  }

  @Test
  void theMembersAreThoseOfThePageAndTheChecksumIsAsItSays() throws IOException {
    Manifest manifest =
        new Manifest(
            3,
            new LogPosition(2, 40),
            99,
            7,
            CatalogVersion.empty().contents(),
            List.of(new SequenceAdvance(5, 6, false)),
            List.of(
                new TableFiles(
                    1,
                    4096,
                    List.of(new SegmentFiles(8, Tier.WARM, "a.seg", 10, 11, "a.ends", 12)),
                    null)),
            "0123456789abcdef0123456789abcdef",
            List.of(new IndexFile(13, "a.vix", 14, 15)),
            false);
    ManifestFile.write(new LocalDisk(), folder, manifest);
    String text = Files.readString(folder.resolve("MANIFEST.json"));
    Map<?, ?> json = (Map<?, ?>) JsonText.read(text, "test");
    assertEquals(memberTables().get(0), List.copyOf(json.keySet()));
    Map<?, ?> body = (Map<?, ?>) json.get("manifest");
    assertEquals(memberTables().get(1), List.copyOf(body.keySet()));
    assertEquals(components(Manifest.class), List.copyOf(body.keySet()));

    // The text of the member, brought to the left margin: two spaces a level, a final newline.
    int start = text.indexOf("\"manifest\": ") + "\"manifest\": ".length();
    String member = text.substring(start, text.lastIndexOf('}')).stripTrailing();
    String moved = member.replace("\n  ", "\n") + "\n";
    CRC32C crc = new CRC32C();
    crc.update(moved.getBytes(StandardCharsets.UTF_8));
    assertEquals(crc.getValue(), json.get("crc32c"));

    String page = Files.readString(PAGE);
    for (Class<?> type : List.of(TableFiles.class, SegmentFiles.class, IndexFile.class)) {
      components(type).forEach(name -> assertTrue(page.contains("`" + name + "`"), name));
    }
  }

  @Test
  void evenAnEmptyCatalogHasTheVersionOfThePage() throws IOException {
    assertTrue(
        Files.readString(PAGE)
            .contains(
                "The latest format version is " + writtenVersion(CatalogVersion.empty()) + "."));
  }

  private static TableDefinition table(
      @Nullable SystemVersioning versioning, @Nullable ValidTime validTime) {
    return table(versioning, validTime, null, null);
  }

  private static TableDefinition table(
      @Nullable SystemVersioning versioning,
      @Nullable ValidTime validTime,
      @Nullable ContinuousAggregate continuous,
      @Nullable Partitioning partitioning) {
    return new TableDefinition(
        1,
        new QualifiedName("main", "t"),
        List.of(column(1, "a"), column(2, "b"), column(3, "c")),
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        versioning,
        validTime,
        continuous,
        partitioning,
        null,
        null,
        false);
  }

  @Test
  void aTableWithHistoryIsReadAsItWas() throws IOException {
    TableDefinition table =
        table(
            new SystemVersioning(
                9, 2, 3, List.of(new TieringDefinition.Step(null, 12, 0)), SystemVersioning.ALWAYS),
            null);
    CatalogVersion catalog = CatalogVersion.empty().apply(new CatalogChange.CreateTable(table), 1);
    writtenVersion(catalog);
    CatalogVersion read = CatalogVersion.of(ManifestFile.read(new LocalDisk(), folder).catalog());
    assertEquals(table, read.table(1));
    assertEquals("$history_of_t", read.table(9).name().name());
    assertEquals(2, read.table(9).tiering().column());
  }

  @Test
  void aTableWithAPeriodIsReadAsItWas() throws IOException {
    TableDefinition table =
        table(null, new ValidTime("p", 2, 3, List.of(new ValidTime.Key("k", List.of(1)))));
    CatalogVersion catalog = CatalogVersion.empty().apply(new CatalogChange.CreateTable(table), 1);
    writtenVersion(catalog);
    CatalogVersion read = CatalogVersion.of(ManifestFile.read(new LocalDisk(), folder).catalog());
    assertEquals(table, read.table(1));
  }

  @Test
  void continuousAggregatesAndPartitionsAreReadAsTheyWere() throws IOException {
    ContinuousAggregate continuous =
        new ContinuousAggregate(
            9,
            1,
            List.of(new ContinuousAggregate.Source(7, 0, 60, 0)),
            List.of(new ContinuousAggregate.AdditiveColumn("a", null)),
            5,
            new ContinuousAggregate.Age(1, 0),
            false,
            ContinuousAggregate.Merging.DIRECT);
    Partitioning partitioning =
        new Partitioning(
            List.of(1),
            false,
            null,
            List.of(new Partitioning.Partition(8, List.of("MINVALUE"), List.of("MAXVALUE"))),
            false,
            List.of());
    for (TableDefinition table :
        List.of(table(null, null, continuous, null), table(null, null, null, partitioning))) {
      writtenVersion(CatalogVersion.empty().apply(new CatalogChange.CreateTable(table), 1));
      assertEquals(
          table, CatalogVersion.of(ManifestFile.read(new LocalDisk(), folder).catalog()).table(1));
    }
  }

  private static ColumnDefinition column(int id, String name) {
    return new ColumnDefinition(
        id, name, DataType.TIMESTAMP_TZ, false, null, IdentityKind.NONE, 0, null);
  }

  private Object writtenVersion(CatalogVersion catalog) throws IOException {
    Manifest manifest =
        new Manifest(
            1,
            new LogPosition(1, 1),
            1,
            9,
            catalog.contents(),
            List.of(),
            List.of(),
            null,
            List.of(),
            false);
    ManifestFile.write(new LocalDisk(), folder, manifest);
    assertEquals(manifest, ManifestFile.read(new LocalDisk(), folder));
    String text = Files.readString(folder.resolve("MANIFEST.json"));
    return ((Map<?, ?>) JsonText.read(text, "test")).get("formatVersion");
  }
}

package io.phenixdb.benchmarks.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CranfieldTest {
  @TempDir Path folder;

  @Test
  void rankingsAreJudgedByTheOrderOfTheQuestionsAndTheirGrades() throws IOException {
    Files.writeString(
        folder.resolve("cran.all.1400"),
        ".I 1\r\n.T\r\nwings\r\n.A\r\nann\r\n.B\r\nj. 1\r\n.W\r\nlift\r\nand drag\r\n.I 2\r\n.W\r\nheat\r\n");
    Files.writeString(folder.resolve("cran.qry"), ".I 001\n.W\nlift\n.I 004\n.W\nheat\n");
    Files.writeString(folder.resolve("cranqrel"), "1 1 1\n1 2 4 \n\n2 2 2\n2 1 -1\n");
    Cranfield collection = Cranfield.read(folder);
    assertEquals(
        List.of("wings ", "lift and drag ", "ann j. 1 "), collection.documents().getFirst());
    assertEquals(1, collection.ndcg(List.of(List.of(0, 1), List.of(1))), 1e-9);
    // (1 + 4 / log2(3)) / (4 + 1 / log2(3)) for the first question, and 0 for the second.
    assertEquals(0.7609 / 2, collection.ndcg(List.of(List.of(1, 0), List.of(0))), 1e-4);
  }
}

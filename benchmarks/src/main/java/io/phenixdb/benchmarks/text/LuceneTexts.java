package io.phenixdb.benchmarks.text;

import io.phenixdb.storage.index.text.EnglishWords;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.jspecify.annotations.Nullable;

/** Lucene's index of the same words with their positions. */
final class LuceneTexts implements TextSystem {
  private final Path folder;
  private final Directory directory;
  private final TextAnalyzer words = TextLanguage.ENGLISH.analyzer();
  private List<String> texts = List.of();
  private @Nullable DirectoryReader reader;

  LuceneTexts(Path folder) throws IOException {
    this.folder = folder;
    this.directory = FSDirectory.open(folder);
  }

  @Override
  public String name() {
    return "Lucene";
  }

  @Override
  public void take(List<String> given) {
    texts = given;
  }

  @Override
  public void index() throws IOException {
    IndexWriterConfig config = new IndexWriterConfig(new EnglishWords()).setRAMBufferSizeMB(256);
    try (IndexWriter writer = new IndexWriter(directory, config)) {
      for (int i = 0; i < texts.size(); i++) {
        Document document = new Document();
        document.add(new TextField("text", texts.get(i), Field.Store.NO));
        document.add(new StoredField("id", i));
        writer.addDocument(document);
      }
    }
    reader = DirectoryReader.open(directory);
  }

  @Override
  public List<Integer> best(String question) throws IOException {
    DirectoryReader open = reader;
    if (open == null) {
      return List.of();
    }
    Set<String> distinct = new LinkedHashSet<>();
    words.analyze(question, (word, position, start, end) -> distinct.add(word));
    BooleanQuery.Builder query = new BooleanQuery.Builder();
    for (String word : distinct) {
      query.add(new TermQuery(new Term("text", word)), BooleanClause.Occur.SHOULD);
    }
    List<Integer> found = new ArrayList<>();
    StoredFields stored = open.storedFields();
    for (ScoreDoc hit : new IndexSearcher(open).search(query.build(), 10).scoreDocs) {
      found.add(stored.document(hit.doc).getField("id").numericValue().intValue());
    }
    return found;
  }

  @Override
  public long indexBytes() throws IOException {
    long bytes = 0;
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    if (reader != null) {
      reader.close();
    }
    directory.close();
  }
}

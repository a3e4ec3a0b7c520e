package io.phenixdb.benchmarks.text;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.index.text.EnglishWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TopScoreDocCollectorManager;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.jspecify.annotations.Nullable;

/** Lucene's index, searched by a disjunction of boosted terms. */
final class LuceneFields implements FieldSystem {
  private static final int BEST = 10;

  private final Directory directory;
  private final String name;
  private final Analyzer analyzer;
  private @Nullable IndexSearcher searcher;

  /** An index of the words that PhenixDB finds. */
  static LuceneFields withSameWords(Path folder) throws IOException {
    return new LuceneFields(folder, "Lucene", new EnglishWords());
  }

  /** An index with Lucene's own stemmer and stop words. */
  static LuceneFields withOwnWords(Path folder) throws IOException {
    return new LuceneFields(folder, "its analyzer", new EnglishAnalyzer());
  }

  private LuceneFields(Path folder, String name, Analyzer analyzer) throws IOException {
    this.name = name;
    this.analyzer = analyzer;
    this.directory = FSDirectory.open(folder);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void index(List<List<String>> documents) throws IOException {
    IndexWriterConfig config = new IndexWriterConfig(analyzer).setRAMBufferSizeMB(256);
    try (IndexWriter writer = new IndexWriter(directory, config)) {
      for (int i = 0; i < documents.size(); i++) {
        Document document = new Document();
        for (int field = 0; field < FIELDS.size(); field++) {
          document.add(
              new TextField(FIELDS.get(field), documents.get(i).get(field), Field.Store.NO));
        }
        document.add(new NumericDocValuesField("id", i));
        writer.addDocument(document);
      }
    }
    searcher = new IndexSearcher(DirectoryReader.open(directory));
  }

  @Override
  public List<Integer> best(String question) throws IOException {
    Set<String> distinct = new LinkedHashSet<>();
    try (TokenStream words = analyzer.tokenStream("", question)) {
      CharTermAttribute word = words.addAttribute(CharTermAttribute.class);
      words.reset();
      while (words.incrementToken()) {
        distinct.add(word.toString());
      }
      words.end();
    }
    BooleanQuery.Builder query = new BooleanQuery.Builder();
    for (String word : distinct) {
      for (int field = 0; field < FIELDS.size(); field++) {
        query.add(
            new BoostQuery(
                new TermQuery(new Term(FIELDS.get(field), word)), WEIGHTS.get(field).floatValue()),
            BooleanClause.Occur.SHOULD);
      }
    }
    // Without a count of the hits, it prunes from the start.
    IndexSearcher open = requireNonNull(searcher);
    List<Integer> found = new ArrayList<>();
    for (ScoreDoc hit :
        open.search(query.build(), new TopScoreDocCollectorManager(BEST, BEST)).scoreDocs) {
      found.add(id(hit.doc, open.getIndexReader().leaves()));
    }
    return found;
  }

  private static int id(int document, List<LeafReaderContext> leaves) throws IOException {
    LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(document, leaves));
    NumericDocValues ids = DocValues.getNumeric(leaf.reader(), "id");
    if (!ids.advanceExact(document - leaf.docBase)) {
      throw new IllegalStateException("document " + document + " has no id");
    }
    return (int) ids.longValue();
  }

  @Override
  public void close() throws IOException {
    if (searcher != null) {
      searcher.getIndexReader().close();
    }
    directory.close();
  }
}

package io.phenixdb.spring.data;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.repository.Lock;
import org.springframework.data.repository.ListCrudRepository;
import org.springframework.data.repository.ListPagingAndSortingRepository;

interface Papers
    extends ListCrudRepository<Paper, Long>, ListPagingAndSortingRepository<Paper, Long> {
  List<Paper> findByTitleContainingIgnoreCaseOrderByIdDesc(String part);

  Page<Paper> findByOpen(boolean open, Pageable page);

  List<Paper> findByStateIn(List<Paper.State> states, Limit limit);

  long countByPublishedIsNull();

  boolean existsByTitle(String title);

  Stream<Paper> findByPriceBetween(int from, int to);

  Slice<Paper> findByIdGreaterThan(long id, Pageable page);

  @Lock(LockMode.PESSIMISTIC_WRITE)
  Optional<Paper> findByTitle(String title);

  @Query("SELECT title FROM paper ORDER BY embedding <=> :query LIMIT :count")
  List<String> nearest(float[] query, int count);

  @Modifying
  @Query("UPDATE paper SET price = price * :factor WHERE open")
  int raise(java.math.BigDecimal factor);
}
